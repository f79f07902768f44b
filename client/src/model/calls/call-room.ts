/**
 * The call of one channel, as one tab sees it. It has no clock and no I/O: the owner passes signals
 * and the time in, and sends what `tick` returns. A channel has at most one call, so members who
 * call at the same time are in the same one.
 */
import type { CallContent, CallStatus, Refusal } from "@skein/shared/protocol/call-signal.ts";
import { Attendance, type Reporter, type Unanswered } from "./attendance.ts";
import { ringFreshMs, ringMs } from "./call-limits.ts";
import {
  type CallPolicy,
  CallSession,
  companyOf,
  isRefusal,
  type OutgoingSignal,
  type SessionEnd,
} from "./call-session.ts";
import { type Participant, participantKey, Participants, type Sender } from "./participants.ts";

/** A departure is announced again after these delays, because nobody acknowledges it. */
const departureRepeatsMs = [1_000, 3_000];

export interface RoomTick {
  readonly outgoing: readonly OutgoingSignal[];
  /** Set if the session has just ended by itself. */
  readonly end: SessionEnd | undefined;
}

export class CallRoom {
  readonly participants = new Participants();
  /** Set while this tab is in the call. */
  session: CallSession | undefined;
  readonly #policy: CallPolicy;
  readonly #report: Reporter;
  /** The callers for whom this tab has rung, until they are gone, each with the last report. */
  readonly #callers = new Map<Participant, string>();
  readonly #outgoing: OutgoingSignal[] = [];
  #departures: readonly { readonly session: string; readonly atMs: number }[] = [];

  constructor(policy: CallPolicy, report: Reporter) {
    this.#report = report;
    this.#policy = policy;
  }

  /** Whether the room can be discarded. */
  get isBlank(): boolean {
    return this.session === undefined && this.participants.isBlank && this.#departures.length === 0;
  }

  /** The participant for whom this device should ring. */
  caller(nowMs: number): Participant | undefined {
    return this.participants.all.find((each) => this.#ringsFor(each, nowMs));
  }

  /** @param id a new random session id. */
  join(id: string, nowMs: number): CallSession {
    this.leave(nowMs);
    this.#markAnswered();
    const attendance = new Attendance(this.#report);
    this.session = new CallSession(id, this.#policy, this.participants, attendance, nowMs);
    attendance.follow(companyOf(this.participants, this.#policy), nowMs);
    return this.session;
  }

  /** @param unanswered what to report if nobody has joined. */
  leave(nowMs: number, unanswered: Unanswered = "cancelled"): void {
    if (this.session === undefined) return;
    this.session.attendance.follow(companyOf(this.participants, this.#policy), nowMs);
    this.session.attendance.finish(unanswered);
    const session = this.session.id;
    this.session = undefined;
    this.#broadcast({ kind: "left", session });
    const repeats = departureRepeatsMs.map((afterMs) => ({ session, atMs: nowMs + afterMs }));
    this.#departures = [...this.#departures, ...repeats];
  }

  decline(kind: Refusal = "declined"): void {
    for (const participant of this.participants.all) {
      if (!participant.status.isRinging || participant.response !== undefined) continue;
      participant.response = kind;
      this.#callers.set(participant, "");
      this.#broadcast({ kind, session: participant.status.session });
    }
  }

  receive(sender: Sender, content: CallContent, nowMs: number): void {
    if (!this.#policy.isMember(sender.replica)) return;
    const key = participantKey(sender, content.session);
    switch (content.kind) {
      case "status":
        return this.#receiveStatus(sender, content, nowMs);
      case "left":
        return this.participants.remove(key, nowMs);
      case "link":
        if (content.to === this.session?.id) this.session.links.get(key)?.receive(content, nowMs);
        return;
      case "ringing":
      case "declined":
      case "unable":
        if (content.session === this.session?.id) this.session.reply(sender.member, content.kind);
        if (content.kind === "ringing" || sender.member !== this.#policy.me) return;
        for (const participant of this.participants.all)
          if (participant.status.session === content.session) participant.response ??= content.kind;
    }
  }

  /** Call this after every input, and every `callTickMs`. */
  tick(nowMs: number): RoomTick {
    for (const { key, replica } of this.participants.all)
      if (!this.#policy.isMember(replica)) this.participants.remove(key, nowMs);
    this.participants.expire(nowMs);
    const end = this.session?.tick(nowMs, this.#outgoing);
    if (end !== undefined) this.leave(nowMs, end === "full" ? "cancelled" : "no answer");
    this.#reportCallers(nowMs);
    for (const { session, atMs } of this.#departures)
      if (atMs <= nowMs) this.#broadcast({ kind: "left", session });
    this.#departures = this.#departures.filter(({ atMs }) => atMs > nowMs);
    return { outgoing: this.#outgoing.splice(0), end };
  }

  #receiveStatus(sender: Sender, status: CallStatus, nowMs: number): void {
    const participant = this.participants.update(sender, status, nowMs);
    if (participant === undefined) return;
    // A newcomer should not have to wait for the next regular status.
    if (participant.firstHeardMs === nowMs) this.session?.announce();
    if (this.session !== undefined || sender.member === this.#policy.me) this.#markAnswered();
    // Each status gets a reply, which repairs a lost one.
    const { session, isRinging } = status;
    if (isRinging && isRefusal(participant.response))
      this.#broadcast({ kind: participant.response, session });
    else if (this.#ringsFor(participant, nowMs))
      this.#outgoing.push({ to: sender.replica, content: { kind: "ringing", session } });
  }

  /** A device that does not ring reports nothing, so that the caller does not learn why. */
  #reportCallers(nowMs: number): void {
    const { all } = this.participants;
    for (const each of all)
      if (!this.#callers.has(each) && this.#ringsFor(each, nowMs)) this.#callers.set(each, "");
    for (const [caller, told] of this.#callers) {
      const { response, status } = caller;
      const isListed = all.includes(caller);
      if (!isListed) this.#callers.delete(caller);
      if (response === "answered" || (isListed && this.#ringsFor(caller, nowMs))) continue;
      const kind = response ?? "missed";
      if (status.line === undefined || told === `${kind} ${status.line}`) continue;
      if (isListed) this.#callers.set(caller, `${kind} ${status.line}`);
      this.#report(status.line, { kind, seconds: 0 });
    }
  }

  #ringsFor(participant: Participant, nowMs: number): boolean {
    const { member, status, response, firstHeardMs, heardAtMs } = participant;
    const policy = this.#policy;
    const isCalling =
      status.isRinging && nowMs < heardAtMs + ringFreshMs && nowMs < firstHeardMs + ringMs;
    const isWanted = policy.isDirect && member !== policy.me && !policy.isBlocked(member);
    return isCalling && isWanted && response === undefined && policy.mayRing();
  }

  #markAnswered(): void {
    for (const participant of this.participants.all) participant.response = "answered";
  }

  #broadcast(content: CallContent): void {
    this.#outgoing.push({ to: undefined, content });
  }
}
