/** The part of an open space that does not depend on its content: its name, members and invites. */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { derived, type Observable } from "../../platform/observable.ts";
import type { InviteLink, InviteOptions } from "../api/invites.ts";
import type { MemberRow, Ownership, RemovalOptions, Role } from "../api/members.ts";
import type { SpaceEnding } from "../api/space-kind.ts";
import type { EngineLink } from "../core/engine-link.ts";
import type { EngineCore } from "../core/engine-core.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { memberRows } from "../members/members.ts";
import { ownRole, waitingForFirst } from "../members/own-role.ts";
import { ownership } from "../members/ownership.ts";
import { Ending } from "./ending.ts";
import { spaceNameOf, storeName } from "./space-summary.ts";
import { SpaceConnections } from "../peers/space-connections.ts";
import { isWithdrawing } from "../invites/invite-rows.ts";

export class BaseSpace<Core extends EngineCore = EngineCore> {
  protected readonly network: SpaceConnections;
  readonly tag: SpaceTag;
  readonly core: Core;
  readonly within: SpaceTag | undefined;
  readonly name: Observable<string>;
  readonly members: Observable<readonly MemberRow[]>;
  readonly myRole: Observable<Role>;
  readonly ownership: Observable<Ownership>;
  readonly waitingForFirst: Observable<boolean>;
  readonly ending: Observable<SpaceEnding | undefined>;
  readonly #personal: Observable<PersonalSettings | undefined> | undefined;
  readonly #link: EngineLink;
  readonly #cleanups: readonly (() => void)[];

  constructor(
    core: Core,
    link: EngineLink,
    settingsByKey: Observable<ReadonlyMap<string, string> | undefined>,
    personal?: Observable<PersonalSettings | undefined>,
  ) {
    const { tag, device } = core;
    this.#link = link;
    this.core = core;
    this.#personal = personal;
    this.tag = tag;
    this.within = core.record.get().within;
    this.members = memberRows(core, link.status, device.platform.page.active, settingsByKey);
    this.myRole = ownRole(core);
    this.ownership = ownership(core, this.myRole);
    this.waitingForFirst = waitingForFirst(core);
    this.name = spaceNameOf(core);
    this.network = new SpaceConnections(core, link);
    core.isAlone = () => this.network.isAlone;
    const ending = new Ending(core);
    this.ending = ending.state;
    this.#cleanups = [
      core.catchUp.follow(link.status),
      storeName(core, this.name),
      () => ending.close(),
    ];
  }

  async removeMember(member: MemberId, options?: RemovalOptions): Promise<void> {
    const { removeMember } = await import("../keys/member-changes.ts");
    return removeMember(this.core, member, options);
  }

  get isEndingLinks(): Observable<boolean> {
    return derived([this.core.record], () => isWithdrawing(this.core));
  }

  async setRole(member: MemberId, role: Role): Promise<void> {
    const { setRole } = await import("../keys/member-changes.ts");
    return setRole(this.core, member, role);
  }

  async prepareToLeave(): Promise<void> {
    await this.core.ready;
    if (this.ownership.get().primary !== this.core.me) return;
    const { handOverToSenior } = await import("../keys/ownership-changes.ts");
    return handOverToSenior(this.core);
  }

  async createInvite(
    options: InviteOptions,
  ): Promise<InviteLink | { readonly kind: "failed"; readonly detail: string }> {
    // Bundlers omit the other exports only if each import is destructured directly.
    const { createInvite } = await import("../invites/invites.ts");
    const { awaitRevocations, revocationPending } = await import("../devices/await-revocations.ts");
    if (!(await awaitRevocations(this.core, this.#personal?.get())))
      return { kind: "failed", detail: revocationPending };
    return createInvite(this.core, this.#link, options);
  }

  /** The subclass closes `core`, after its own services. */
  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }
}
