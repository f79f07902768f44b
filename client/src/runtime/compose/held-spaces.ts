/** The app's directory of spaces: the engine's, with offered and idle conversations. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { SpaceCore } from "../app-core/space-core.ts";
import {
  OpenSpaces,
  type OpenSpacesOptions,
  type StoredRecords,
} from "../../engine/spaces/open-spaces.ts";
import type { LiveSpace } from "./space.ts";
import type { Deferral, Offer } from "../../engine/devices/judge-offer.ts";
import type { ListedConversation } from "../conversations/conversations.ts";
import type { IdleConversations } from "../conversations/idle-conversations.ts";
import type { Device } from "../app-core/device.ts";

export interface HeldSpacesOptions extends OpenSpacesOptions<LiveSpace> {
  readonly device: Device;
  readonly newSpace: (core: SpaceCore, listed?: ListedConversation) => LiveSpace;
}

export class HeldSpaces extends OpenSpaces<LiveSpace> {
  /** Whether conversations may stay unopened. Headless programs open all of them. */
  allowsIdle = false;
  declare idle: IdleConversations | undefined;
  readonly #options: HeldSpacesOptions;

  constructor(options: HeldSpacesOptions) {
    super(options, (tag, record) => SpaceCore.open(options.device, tag, record, options.me));
    this.#options = options;
  }

  protected override async findIdle(records: StoredRecords): Promise<void> {
    const { IdleConversations: Idle } = await import("./leader.ts");
    const settings = this.personal.get();
    if (settings === undefined || this.isClosed || !this.allowsIdle) return;
    this.idle = new Idle({
      ...this.#options,
      settings,
      spaces: this.all,
      isOpen: (tag) => this.isOpen(tag),
      open: (core, listed) => this.addWoken(this.#options.newSpace(core, listed)),
    });
    await this.idle.begin(records);
  }

  async beforeDeleting(tag: SpaceTag): Promise<void> {
    await (await import("./leader.ts")).prepareDeletion(this, tag);
  }

  takeOffer(offer: Offer): Promise<Deferral | undefined> {
    return this.entry.takeOffer(offer);
  }
}
