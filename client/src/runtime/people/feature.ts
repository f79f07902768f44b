/** What the app shows and changes about a space's members, beyond their list and roles. */
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type {
  DeviceTrace,
  FurtherDevice,
  MemberHistory,
  RemovedMember,
} from "../../engine/api/members.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Feature } from "../../engine/feature.ts";
import { removedMembers, removers } from "../../engine/members/members.ts";
import { reversibleMembers } from "../../engine/members/ownership.ts";
import {
  namesakesIn,
  safetyNumberOf,
  verifiedKey,
  verifiedValue,
} from "../../engine/members/safety.ts";
import type { Space } from "../../engine/space.ts";
import { loadMemberActions, loadRecoveryActions } from "../../engine/tab/load-actions.ts";
import type { RosterMember } from "../../model/chat/roster.ts";
import type { SpaceEvent } from "../../model/chat/space-events.ts";
import { Cell, derived, nested, type Observable, sameValue } from "../../platform/observable.ts";
import { deviceTrace } from "../moderation/device-trace.ts";
import { memberHistory } from "../moderation/member-history.ts";
import { MemberNotices } from "./member-notices.ts";
import { readSpaceEvents } from "./space-events.ts";
import { followSuccessors } from "./successors.ts";

const loadReplacement = () => import("./replace-member.ts");

declare module "../../engine/space.ts" {
  interface Space {
    readonly people: SpacePeople;
  }
}

class SpacePeople {
  /** Members that an owner removed, most recent first. */
  readonly removed: Observable<readonly RemovedMember[]>;
  /**
   * Names of the owners who could permanently remove the user if the user's keys were stolen.
   * Undefined if the user is no longer a member.
   */
  readonly removers: Observable<readonly string[] | undefined>;
  /** Members who could undo their removal by this user, with a modified app. */
  readonly reversible: Observable<readonly MemberId[]>;
  /** Members who added a device since the last `knowDevices` call, or since this device joined. */
  readonly furtherDevices: Observable<readonly FurtherDevice[]>;
  readonly hasRevokedDevices: Observable<boolean>;
  /** In a conversation: a participant was replaced, and nobody has added their successor. */
  readonly lacksSuccessor: Observable<boolean>;
  /** The user has left by choice, here or on another device. */
  readonly hasLeft: Observable<boolean>;
  /** Set once an owner has restored the user's access or vouched for them, until `acknowledgeReturn` on any device. */
  readonly isBack: Observable<boolean>;
  /** The members that the user has blocked, in any space. */
  readonly blocked: Observable<ReadonlyMap<MemberId, unknown>>;
  /** Whether read receipts are on in this space, for both sending and seeing them. */
  readonly sharesReads: Observable<boolean>;
  readonly #core: SpaceCore;
  readonly #engine: Engine;
  readonly #space: Space;
  readonly #notices: () => MemberNotices;

  constructor(space: Space) {
    const { core, engine } = space;
    this.#space = space;
    const { privacy } = core.device;
    this.#core = core;
    this.#engine = engine;
    this.removed = removedMembers(core);
    this.removers = removers(core);
    this.reversible = reversibleMembers(core);
    const notices = new Cell<MemberNotices | undefined>(undefined);
    this.#notices = () => {
      const made = notices.get() ?? new MemberNotices(space);
      notices.set(made);
      return made;
    };
    // The first paint does not wait for them.
    void core.device.shown.then(this.#notices);
    this.furtherDevices = derived(
      [nested(notices, (all) => all?.furtherDevices)],
      (members = []) => members,
      sameValue,
    );
    this.isBack = derived([nested(notices, (all) => all?.isBack)], Boolean);
    this.hasRevokedDevices = derived([core.membership], ({ revoked = [] }) => revoked.length > 0);
    this.lacksSuccessor = derived(
      [core.membership, core.registersVersion],
      ({ members }) =>
        space.within !== undefined &&
        [...members.keys()].some((id) => !members.has(core.personOf(id))),
    );
    this.hasLeft = derived(
      [space.link.status],
      ({ spaces }) => spaces.get(core.tag)?.hasLeft === true,
    );
    this.blocked = privacy.blocks;
    this.sharesReads = derived([privacy.sharing(core.tag)], (sharing) => sharing?.shares ?? true);
  }

  /** All current and former members, since former members' content remains. */
  authors(): readonly Omit<RosterMember, "hasLeft">[] {
    const core = this.#core;
    const ids = [...core.membership.get().members.keys()];
    return ids.map((id) => ({
      id,
      name: core.nameOf(id),
      isMe: core.personOf(id) === core.me,
      person: core.personOf(id),
    }));
  }

  /**
   * Owners only. Creates a single-use link for a member who has lost their keys. Once it is used, a
   * device of this user calls `replace`.
   */
  async inviteSuccessor(lost: MemberId): ReturnType<Space["createInvite"]> {
    const { inviteSuccessor } = await loadReplacement();
    return inviteSuccessor(this.#space, lost);
  }

  /** Owners only. Vouches that `successor` is the same person as `lost`, who loses access. */
  async replace(lost: MemberId, successor: MemberId): Promise<void> {
    const { replaceMember } = await loadReplacement();
    return replaceMember(this.#core, lost, successor);
  }

  /** Adds members to a conversation. They can read its full history. */
  async admit(members: readonly MemberId[]): Promise<void> {
    const { admit } = await loadMemberActions();
    return admit(this.#core, members);
  }

  /**
   * Hands the primary role to another owner. In a space without ranks, naming oneself asks for the
   * role, and naming an owner who has asked agrees to it. For `secret`, see `DeviceManager`.
   */
  async namePrimary(member: MemberId, secret?: string): Promise<void> {
    const { namePrimary } = await loadRecoveryActions();
    return namePrimary(this.#core, member, secret);
  }

  async restrictInvites(ownersOnly: boolean): Promise<void> {
    const { restrictInvites } = await loadRecoveryActions();
    return restrictInvites(this.#core, ownersOnly);
  }

  /** The history of joins, departures and devices. */
  history(): Promise<MemberHistory> {
    return memberHistory(this.#core);
  }

  /** The membership changes and renames that the first channel shows between its messages. */
  events(): Promise<readonly SpaceEvent[]> {
    return readSpaceEvents(this.#space);
  }

  deviceTrace(replica: ReplicaId): Promise<DeviceTrace> {
    return deviceTrace(this.#core, replica);
  }

  acknowledgeReturn(): Promise<void> {
    return this.#notices().acknowledgeReturn();
  }

  knowDevices(): Promise<void> {
    return this.#notices().knowDevices();
  }

  /**
   * Digits that match on the member's devices unless there is a man in the middle: 60 for one
   * member, or 30 for the whole member list. Undefined while the member's keys are unknown.
   */
  async safetyNumber(member: MemberId | undefined): Promise<string | undefined> {
    await this.#core.ready;
    return safetyNumberOf(this.#core, member);
  }

  /** Applies only to this user, on all their devices. */
  setVerified(member: MemberId, isVerified: boolean): Promise<void> {
    return this.#engine.setSetting(verifiedKey(member), isVerified ? verifiedValue : "");
  }

  /** Applies to all the user's devices, before any further receipt. Resolves once stored. */
  setSharesReads(shares: boolean): Promise<void> {
    return this.#core.device.privacy.set(this.#core.tag, shares);
  }
}

export const peopleFeature: Feature = {
  name: "people",
  core: (core) => ({ ...followSuccessors(core), namesakes: () => namesakesIn(core) }),
  space: (space) => ({ people: new SpacePeople(space) }),
};
