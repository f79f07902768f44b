/** The call that this tab is in, from asking for the microphone to hanging up. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { sessionBytes } from "@skein/shared/protocol/call-signal.ts";
import type { Engine } from "../../engine/engine.ts";
import { participantsMax } from "../../model/calls/call-limits.ts";
import type { CallSession } from "../../model/calls/call-session.ts";
import type { CallMedia } from "../../platform/call-port.ts";
import type { CallEnd, CurrentCall } from "./api.ts";
import { mayPost } from "../chat/service-posts.ts";
import { CallConnections } from "./call-connections.ts";
import { isExcluded, supportsCalls } from "./call-policy.ts";
import type { ChannelCall } from "./channel-call.ts";

/** A channel may have a call that this tab has not heard of. Its participants reply within this time. */
const postAfterMs = 1_000;
/** A full disk must not prevent a call. */
const postWithinMs = 2_000;
/** A device whose conversation is idle needs a moment to load it and ring. */
const unreachedAfterMs = 5_000;
/** Reading the chat must not delay the connection. */
const markReadAfterMs = 2_000;

export interface JoinOptions {
  readonly video: boolean;
  readonly joinsOnly: boolean;
}

export class ActiveCall {
  channel: ChannelCall;
  readonly media: CallMedia;
  readonly connections: CallConnections;
  /** Undefined until the microphone is ready. */
  session: CallSession | undefined;
  readonly #tab: Engine;
  #line: string | undefined;
  #postAtMs = Infinity;
  #markReadAtMs = Infinity;
  #unreachedAtMs = Infinity;
  #connectedAtMs: number | undefined;
  #hidesAddress: boolean;
  #isClosed = false;

  constructor(tab: Engine, channel: ChannelCall, media: CallMedia, onChanged: () => void) {
    this.#tab = tab;
    this.channel = channel;
    this.media = media;
    this.#hidesAddress = tab.networkSettings.relayOnly.get();
    this.connections = new CallConnections({
      media,
      now: () => tab.device.env.clock.now(),
      settings: (round) => this.channel.servers.settings(this.#hidesAddress, round > 0),
      onMessage: (from, bytes) => this.channel.receiveDirect(from, bytes),
      onChanged,
    });
  }

  /** Captures the user's media and joins. Returns the reason if that is impossible. */
  async begin({ video, joinsOnly }: JoinOptions): Promise<CallEnd | undefined> {
    const { channel, media } = this;
    const servers = channel.servers.load();
    if (this.#hidesAddress && (await servers).turn === undefined)
      return channel.isReachable ? "relay failed" : "offline";
    const refusal = this.obstacle() ?? this.#refusal(joinsOnly);
    if (refusal !== undefined || this.#isClosed) return refusal;
    await media.setMuted(false);
    const { problem } = media.state.get();
    // Someone without a microphone can listen, but has no reason to call.
    if (problem !== undefined && this.#isEmpty) return problem;
    if (video && problem === undefined) await media.setVideo("camera");
    // The user may have taken a while over the browser's question.
    const lateRefusal = this.#refusal(joinsOnly);
    if (lateRefusal !== undefined || this.#isClosed) return lateRefusal;
    const { clock } = this.#tab.device.env;
    const isFirst = this.#isEmpty;
    // The message wakes the other devices and sends the push. No call should ring without one.
    const posting = channel.policy.isDirect && isFirst ? this.#post() : undefined;
    if (posting) await this.#tab.device.scheduler.within(postWithinMs, posting);
    const attendance = this.#isClosed ? undefined : this.#join(clock.now()).attendance;
    void posting?.then((line) => {
      if (line === undefined) return;
      if (attendance) attendance.addLine(line);
      else channel.record.report(line, { kind: "cancelled", seconds: 0 });
    });
    if (this.#isClosed) return undefined;
    this.#unreachedAtMs = clock.now() + unreachedAfterMs;
    if (isFirst && !channel.policy.isDirect) this.#postAtMs = clock.now() + postAfterMs;
    return undefined;
  }

  /** Why the call cannot go on, apart from the reasons that its session knows. */
  obstacle(): CallEnd | undefined {
    const { networkSettings: network } = this.#tab;
    if (isExcluded(this.channel.space.core)) return "removed";
    if (network.offline.get()) return "offline";
    return network.relayOnly.get() && this.channel.servers.turn === "none"
      ? "needs TURN"
      : undefined;
  }

  /** Passes the user's state to the session. Call this before the room's tick. */
  prepare(nowMs: number, duplicates: readonly ChannelCall[]): void {
    this.#yieldTo(duplicates, nowMs);
    const { session } = this;
    const { isMuted, video } = this.media.state.get();
    const hidesAddress = this.#tab.networkSettings.relayOnly.get();
    // The open connections use the user's own address.
    if (hidesAddress && !this.#hidesAddress) session?.links.clear();
    this.#hidesAddress = hidesAddress;
    if (session !== undefined) session.media = { isMuted, video };
  }

  /** Follows the session. Call this after the room's tick. */
  follow(nowMs: number): void {
    const { session } = this;
    if (session === undefined) return;
    const { attendance } = session;
    if (attendance.line !== undefined)
      this.channel.record.note(attendance.line, attendance.parting);
    if (attendance.line !== this.#line) this.#markReadAtMs = nowMs + markReadAfterMs;
    this.#line = attendance.line;
    this.connections.follow(session);
    const isConnected = [...session.links.values()].some(
      (link) => link.state(nowMs) === "connected",
    );
    if (isConnected) this.#connectedAtMs ??= nowMs;
    if (nowMs >= this.#markReadAtMs) {
      this.#markReadAtMs = Infinity;
      this.channel.markRead();
    }
    if (nowMs >= this.#postAtMs) {
      this.#postAtMs = Infinity;
      if (session.earlier.length === 0 && attendance.line === undefined)
        void this.#post().then((line) => line && attendance.addLine(line));
    }
  }

  view(nowMs: number): CurrentCall {
    const { channel, session } = this;
    const { policy } = channel;
    const isCalling = session?.isCaller === true && !session.wasAnswered;
    const isRinging = [...(session?.replies.values() ?? [])].includes("ringing");
    const silent = (isCalling ? policy.invited() : []).filter((id) => !session?.replies.has(id));
    const supports = (id: MemberId): boolean => supportsCalls(channel.space.core, id);
    const nameOf = (id: MemberId): string => channel.memberOf(id).name;
    return {
      ...channel.place,
      phase: !session ? "preparing" : !isCalling ? "joined" : isRinging ? "ringing" : "calling",
      sinceMs: this.#connectedAtMs,
      participants: (session?.admitted ?? []).map(({ key, member, status }) => ({
        ...channel.memberOf(member),
        key,
        isMuted: status.isMuted,
        video: status.video,
        link: policy.isBlocked(member)
          ? "blocked"
          : (session?.links.get(key)?.state(nowMs) ?? "connecting"),
      })),
      unsupported: silent.filter((id) => !supports(id)).map(nameOf),
      unreached: nowMs < this.#unreachedAtMs ? [] : silent.filter(supports).map(nameOf),
      hasRelay: channel.hasRelay,
      mayHaveTurn: channel.servers.turn !== "none",
    };
  }

  close(): void {
    this.#isClosed = true;
    this.connections.close();
    this.media.close();
    if (this.#markReadAtMs < Infinity) this.channel.markRead();
  }

  #join(nowMs: number): CallSession {
    const id = toHex(this.#tab.device.env.random.bytes(sessionBytes));
    this.session = this.channel.room.join(id, nowMs);
    return this.session;
  }

  /**
   * Members who start their conversation at the same time each call in their own duplicate of it.
   * Until somebody answers, a caller moves to a call that is under way or has a smaller tag.
   */
  #yieldTo(duplicates: readonly ChannelCall[], nowMs: number): void {
    const { channel, session } = this;
    if (session === undefined || session.wasAnswered || channel.hasCompany) return;
    const other = duplicates.find(
      (each) => each.hasCompany && (each.isUnderWay || each.place.space < channel.place.space),
    );
    if (other === undefined) return;
    channel.room.leave(nowMs, "merged");
    this.channel = other;
    this.#join(nowMs);
  }

  get #isEmpty(): boolean {
    const { room, policy, hasCompany } = this.channel;
    return policy.isDirect ? !hasCompany : room.participants.all.length === 0;
  }

  #refusal(joinsOnly: boolean): CallEnd | undefined {
    const { space, place, room, isReachable } = this.channel;
    if (!isReachable) return "offline";
    if (room.participants.all.length >= participantsMax) return "full";
    if (!this.#isEmpty) return undefined;
    if (joinsOnly) return "ended";
    return mayPost(space, place.channel) ? undefined : "not allowed";
  }

  #post(): Promise<string | undefined> {
    return this.channel.post(this.media.state.get().video !== "off");
  }
}
