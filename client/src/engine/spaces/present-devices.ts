/** The other devices that are online in a space, and their roles. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Member } from "@skein/shared/space/membership.ts";
import { isRevokedLog } from "@skein/shared/space/membership-revocation.ts";
import type { LeaderPresence } from "../peers/leader-presence.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class PresentDevices {
  readonly #core: SpaceCore;
  readonly #presence: LeaderPresence;

  constructor(core: SpaceCore, presence: LeaderPresence) {
    this.#core = core;
    this.#presence = presence;
  }

  /** The other devices that are online. */
  present(): readonly ReplicaId[] {
    return this.#presence
      .facts()
      .flatMap(({ replica, presence }) => (presence === "offline" ? [] : [replica]));
  }

  /** Whether to connect to a device. False if it is revoked or its member has left. */
  isWelcome(replica: ReplicaId): boolean {
    return (
      this.memberAt(replica)?.hasLeft !== true &&
      !isRevokedLog(this.#core.membership.get(), replica)
    );
  }

  memberAt(replica: ReplicaId): Member | undefined {
    const member = this.#core.memberOf(replica);
    return member && this.#core.membership.get().members.get(member);
  }

  /**
   * The number of online owner devices with a lower replica id than this one, ignoring the members
   * in `excluded`.
   */
  ownersFirst(excluded: readonly MemberId[] = []): number {
    const core = this.#core;
    return this.present().filter((replica) => {
      const member = core.memberOf(replica);
      const isExcepted = member !== undefined && excluded.includes(member);
      return this.isOwners(replica) && !isExcepted && replica < core.replica;
    }).length;
  }

  isOwners(replica: ReplicaId): boolean {
    return this.memberAt(replica)?.role === "owner" && this.isWelcome(replica);
  }
}
