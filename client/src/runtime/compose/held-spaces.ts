/** Combines opening, entering and leaving spaces into the directory that a tab's services use. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceKind } from "@skein/shared/space/membership-operation.ts";
import type { Parting } from "@skein/shared/space/parting.ts";
import type { OwnIdentity } from "../core/identity.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { OpenSpaces, type OpenSpacesOptions } from "../spaces/open-spaces.ts";
import type { Admit, Entrance } from "../spaces/space-entry.ts";
import type { LiveSpace } from "./space.ts";
import type { Deferral, Offer } from "../devices/judge-offer.ts";

/** @public */
export { loadBeginnings } from "../spaces/space-entry.ts";

export type HeldSpacesOptions = OpenSpacesOptions<LiveSpace>;

export class HeldSpaces extends OpenSpaces<LiveSpace> {
  constructor(options: HeldSpacesOptions) {
    super(options, () => import("./leader.ts"));
  }

  join(tag: SpaceTag, entrance: Entrance, identity: OwnIdentity): Promise<boolean> {
    return this.entry.join(tag, entrance, identity);
  }

  foundPersonal(identity: OwnIdentity): Promise<void> {
    return this.entry.foundPersonal(identity);
  }

  found(
    kind: SpaceKind,
    name: string,
    identity: OwnIdentity,
    more?: Partial<SpaceRecord>,
    admit?: Admit,
  ): Promise<SpaceCore> {
    return this.entry.found(kind, name, identity, more, admit);
  }

  async enterHandedOver(tag: SpaceTag, entrance: Entrance): Promise<void> {
    await this.takeOffer({ tag, entrance, readmission: undefined });
  }

  takeOffer(offer: Offer): Promise<Deferral | undefined> {
    return this.entry.takeOffer(offer);
  }

  enterOwn(tag: SpaceTag, entrance: Entrance): Promise<void> {
    return this.entry.enterOwn(tag, entrance);
  }

  part(tag: SpaceTag, event: Exclude<Parting, "over">): Promise<void> {
    return this.exit.part(tag, event);
  }
}
