/** Connects one channel's `CallRoom` to its space: it identifies senders and encrypts signals. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import {
  type CallContent,
  decodeCallSignal,
  encodeCallSignal,
} from "@skein/shared/protocol/call-signal.ts";
import { CallRoom } from "../../model/calls/call-room.ts";
import { type CallPolicy, companyOf, type OutgoingSignal } from "../../model/calls/call-session.ts";
import type { CallMember, CallPlace, LiveCall } from "./api.ts";
import { disambiguatedName } from "../../engine/api/members.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceStatus } from "../../engine/core/status.ts";
import type { Engine } from "../../engine/engine.ts";
import { callPolicy } from "./call-policy.ts";
import { CallRecord, markCallRead } from "./call-record.ts";
import { IceServers } from "./ice-servers.ts";

export class ChannelCall {
  readonly space: Space;
  readonly place: CallPlace;
  readonly policy: CallPolicy;
  readonly room: CallRoom;
  readonly servers: IceServers;
  readonly record: CallRecord;
  readonly #tab: Engine;
  #sending: Promise<unknown> = Promise.resolve();

  constructor(tab: Engine, space: Space, channel: DocumentId) {
    this.#tab = tab;
    this.space = space;
    this.place = { space: space.tag, channel };
    this.policy = callPolicy(tab, space, channel);
    this.record = new CallRecord(space, channel);
    this.room = new CallRoom(this.policy, (line, report) => this.record.report(line, report));
    this.servers = new IceServers(space.core);
  }

  /** This channel, and those of the duplicate conversations that are shown as one with it. */
  get chats(): readonly DocumentId[] {
    return (this.space.conversation.get()?.parts ?? [this.place]).map(({ channel }) => channel);
  }

  /** Whether another member is in the call, or is calling. */
  get hasCompany(): boolean {
    return companyOf(this.room.participants, this.policy).length > 0;
  }

  /** Whether two members are in the call without this tab. */
  get isUnderWay(): boolean {
    return new Set(this.room.participants.all.map(({ member }) => member)).size > 1;
  }

  /** Whether a relay or another device can carry signals. */
  get isReachable(): boolean {
    return (
      !this.#tab.networkSettings.offline.get() &&
      (this.hasRelay || this.#statuses.some(({ peers }) => peers.direct.length > 0))
    );
  }

  get hasRelay(): boolean {
    return this.#statuses.some(({ network }) => network.kind === "connected");
  }

  /** A conversation that has just opened has no status of its own yet, so its space's counts too. */
  get #statuses(): SpaceStatus[] {
    const { tag, within } = this.space;
    const { spaces } = this.#tab.link.status.get();
    return [tag, within ?? tag].flatMap((each) => spaces.get(each) ?? []);
  }

  receive(from: ReplicaId, content: CallContent): void {
    const { core } = this.space;
    const member = core.memberOf(from);
    if (member === undefined) return;
    this.room.receive({ replica: from, member }, content, core.device.env.clock.now());
  }

  /** Takes a signal that came over a participant's own connection. */
  receiveDirect(from: ReplicaId, code: Uint8Array): void {
    const signal = decodeCallSignal(code);
    if (!isMalformed(signal) && signal.channel === this.place.channel)
      this.receive(from, signal.content);
  }

  encode(content: CallContent): Uint8Array<ArrayBuffer> {
    return encodeCallSignal({ channel: this.place.channel, content });
  }

  send({ to, content }: OutgoingSignal): void {
    const { core, tag: space } = this.space;
    const { device, link } = this.#tab;
    const code = this.encode(content);
    if (to === undefined) device.tabs.post({ kind: "call", space, from: core.replica, code });
    const encrypting = core.encryptEphemeral(encodeEphemeralContent({ kind: "call", code }), to);
    // An offer that overtook its sender's status would be ignored, and cost a retry.
    this.#sending = Promise.all([encrypting, this.#sending])
      .then(([encrypted]) => link.wish({ kind: "whisper", space, sealed: encrypted }))
      .catch(device.onBug);
  }

  /** Posts the line of a new call, and resolves with its name. */
  post(hasVideo: boolean): Promise<string | undefined> {
    const { isDirect } = this.policy;
    return this.record.post({ hasVideo, invited: isDirect ? this.policy.invited().length : 0 });
  }

  /** Call this when the user answers or declines. */
  markRead(): void {
    const marking = markCallRead(this.space, this.place.channel);
    void this.#tab.device.troubles.attempt("calls", marking);
  }

  memberOf(member: MemberId): CallMember {
    const workspace = this.#tab.held.space(this.space.within ?? this.space.tag);
    const row = workspace?.members.get().find(({ id }) => id === member);
    return { member, name: row ? disambiguatedName(row) : this.space.core.nameOf(member) };
  }

  /** Undefined unless somebody whom the user has not blocked is in the call, and the user is online. */
  live(nowMs: number): LiveCall | undefined {
    const participants = this.room.participants.all.filter(
      ({ member }) => !this.policy.isBlocked(member),
    );
    // In a direct conversation, the user's own devices are no call to join.
    const isJoinable = participants.some(
      ({ member }) => !this.policy.isDirect || member !== this.policy.me,
    );
    if (!isJoinable || this.#tab.networkSettings.offline.get()) return undefined;
    const caller = this.room.caller(nowMs);
    const members = new Set(participants.map(({ member }) => member));
    return {
      ...this.place,
      members: Array.from(members, (member) => this.memberOf(member)),
      caller: caller && this.memberOf(caller.member),
      hasVideo: participants.some(({ status }) => status.video !== "off"),
    };
  }
}
