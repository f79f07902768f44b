/**
 * Chooses and maintains this device's direct connections in one space. Up to eight devices form a
 * full mesh. With more, each picks a few at random and replaces those that it loses. The device
 * with the smaller replica id sends the offer. If none arrives, the other one requests it with a
 * "call" signal.
 *
 *   per device:  idle ──wanted──▶ call under way ──proven──▶ linked ──ended──▶ waiting ──due──▶ idle
 *
 * Invariants:
 * 1. Each peer has at most one link and one call under way.
 * 2. A link is replaced only by an authenticated one, so a stale signal cannot end a working link.
 * 3. A misbehaving peer ends only its own calls and is blocked for a minute. `dropped` records the
 *    reason.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import { newFrameAllowance, type Standing } from "@skein/shared/device/peer-link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { type Code, codes, returnAfter } from "@skein/shared/protocol/codes.ts";
import { attemptBytes, type Candidate, type Signal } from "@skein/shared/protocol/signal.ts";
import type { Ending } from "@skein/shared/sync/connection.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import { Allowance } from "@skein/shared/sync/allowance.ts";
import { Retry } from "@skein/shared/sync/retry.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import { backoffMs } from "../platform/scheduler.ts";
import { PeerCall } from "./peer-call.ts";
import type { NewPeerSocket } from "./peer-socket.ts";

export interface PeerSpace {
  access: SpaceAccess;
  readonly standing?: Standing;
  /** Whether that device may connect. A removed one may not, but an unknown one could be new. */
  isWelcome?(replica: ReplicaId): boolean;
  /** The device's member. A device whose member is unknown counts as a separate member. */
  memberOf?(replica: ReplicaId): MemberId | undefined;
  /** The replicas of other devices that are online. */
  present(): readonly ReplicaId[];
  /** Whether a relay is connected to forward ephemeral messages. */
  hasRelay(): boolean;
  /** Encrypts a signal for that replica and sends it over any available connection. */
  sendEphemeral(to: ReplicaId, signal: Signal): void;
  /** Called when a direct session opens. */
  onOpen(session: Session): void;
}

export interface PeerMeshOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly effects: Effects;
  readonly space: PeerSpace;
  readonly durable: boolean;
  readonly newSocket: NewPeerSocket;
  /** The URLs of ICE servers. Usually empty. */
  readonly servers: () => readonly string[];
  readonly onChanged: () => void;
  /** Whether the device-wide limit allows another connection. */
  readonly hasRoom?: () => boolean;
}

export interface DroppedPeer {
  readonly replica: ReplicaId;
  readonly atMs: number;
  readonly code: Code;
  readonly detail: string;
}

/** With up to this many other devices, the mesh is fully connected. */
const fullMeshMax = 7;
const neighboursWanted = 5;
/** Further connection requests are refused. */
const neighboursMax = 12;
/** Only so many of one member's devices count as neighbours, so that nobody can isolate a peer. */
const countedPerMember = 2;
/** The remaining slots are reserved for neighbours that count. */
const uncountedMax = neighboursMax - (neighboursWanted - countedPerMember);
/** The wait for the smaller id's offer. A peer that is full or unaware of us sends none. */
const callAfterMs = 1_000;
const offeredWithinMs = 8_000;
/** The minimum interval between connection attempts with one peer, since each is costly. */
const betweenOffersMs = 500;
/** The first delay between attempts to replace an outdated link. It doubles each time. */
const betweenRenewalsMs = { first: 2_000, max: 512_000 };
/** Limits ICE candidates per peer, because packets are sent to any address that it names. */
const addresses = { atOnce: 64, perSecond: 1 };
const droppedMax = 16;
/** A neighbour that has been silent for longer may be unreachable too. */
const activeWithinMs = 5_000;
/** How long a peer is blocked, whatever it sends, after a code that forbids a prompt retry. */
const blockedMs = 60_000;

interface Neighbour {
  readonly replica: ReplicaId;
  readonly retry: Retry;
  readonly addresses: Allowance;
  readonly frames: Allowance;
  keptOutUntilMs: number;
  /** When this device first wanted the connection, and when it asked for an offer. */
  wantedAtMs: number | undefined;
  calledAtMs: number | undefined;
  beganAtMs: number;
  /** The number of attempts to replace its link, and the earliest time of the next. */
  renewals: number;
  renewAtMs: number;
  call: PeerCall | undefined;
  link: PeerCall | undefined;
}

interface NewCall {
  readonly peer: ReplicaId | undefined;
  readonly attempt: Uint8Array;
  readonly hasOffered: boolean;
  readonly isByHand: boolean;
  readonly onSignal: (call: PeerCall, signal: Signal) => void;
  readonly onEnded: (end: Ending) => void;
}

export class PeerMesh {
  readonly #options: PeerMeshOptions;
  readonly #self: ReplicaId;
  readonly #neighbours = new Map<ReplicaId, Neighbour>();
  /** The connection that is being set up with manually exchanged codes. There is at most one. */
  #manualCall: PeerCall | undefined;
  #dropped: readonly DroppedPeer[] = [];
  #closed = false;

  constructor(options: PeerMeshOptions) {
    this.#options = options;
    this.#self = options.space.access.replica;
  }

  /** Recently dropped peers and the reasons, newest last. */
  get dropped(): readonly DroppedPeer[] {
    return this.#dropped;
  }

  *links(): Generator<readonly [ReplicaId, Session]> {
    for (const [replica, { link }] of this.#neighbours) {
      if (link?.session !== undefined) yield [replica, link.session];
    }
  }

  /** The number of peers that are connected or connecting. */
  get size(): number {
    let count = 0;
    for (const { call, link } of this.#neighbours.values()) {
      if (call !== undefined || link !== undefined) count++;
    }
    return count;
  }

  hear(from: ReplicaId, received: Signal): void {
    if (this.#closed || from === this.#self) return;
    const neighbour = this.#neighbour(from);
    const signal = withinAllowance(received, neighbour.addresses);
    const known = [neighbour.call, neighbour.link].find(
      (each) => each !== undefined && equalBytes(each.attempt, signal.attempt),
    );
    if (known !== undefined) known.hear(from, signal);
    else if (signal.kind === "refusal") this.#refused(neighbour);
    else if (signal.kind === "offer" && this.#self > from) this.#answer(neighbour, signal);
    else if (signal.kind === "call" && this.#self < from) this.#called(neighbour, signal);
    this.#options.onChanged();
  }

  /** Creates an offer for the user to pass to any device. It is valid until the next one. */
  offerByHand(): Promise<Signal> {
    return this.#startManualCall(undefined, this.#newAttempt());
  }

  /** Answers an offer that the user entered. */
  answerByHand(from: ReplicaId, offer: Signal): Promise<Signal> {
    const answer = this.#startManualCall(from, offer.attempt);
    this.#manualCall?.hear(from, offer);
    return answer;
  }

  /** Accepts an answer that the user entered. Returns false if it matches no pending offer. */
  acceptByHand(from: ReplicaId, answer: Signal): boolean {
    const call = this.#manualCall;
    if (call === undefined || !equalBytes(call.attempt, answer.attempt)) return false;
    call.hear(from, answer);
    return true;
  }

  #startManualCall(peer: ReplicaId | undefined, attempt: Uint8Array): Promise<Signal> {
    this.#manualCall?.end(codes.closed, "another code was made");
    return new Promise((done, failed) => {
      this.#manualCall = this.#newCall({
        peer,
        attempt,
        hasOffered: peer === undefined,
        isByHand: true,
        onSignal: (call, signal) => {
          if (signal.kind === "offer" || signal.kind === "answer") done(signal);
          // Once the connection is open, signals can be sent as ephemeral messages.
          if (call.session !== undefined && call.peer !== undefined) {
            this.#options.space.sendEphemeral(call.peer, signal);
          }
        },
        onEnded: (end) => failed(new Error(end.detail)),
      });
    });
  }

  /** Called when the network changes or returns, since existing paths may no longer work. */
  renew(): void {
    for (const neighbour of this.#neighbours.values()) {
      neighbour.keptOutUntilMs = Number.NEGATIVE_INFINITY;
      neighbour.retry.reset();
      neighbour.link?.renew();
    }
    this.tick();
  }

  wakeAtMs(): number {
    if (this.#closed) return Number.POSITIVE_INFINITY;
    let wakeAtMs = this.#manualCall?.wakeAtMs() ?? Number.POSITIVE_INFINITY;
    for (const neighbour of this.#neighbours.values()) {
      const { call, link, retry, wantedAtMs, calledAtMs } = neighbour;
      wakeAtMs = Math.min(wakeAtMs, this.#replaceAtMs(neighbour));
      const callMs = call?.wakeAtMs() ?? Number.POSITIVE_INFINITY;
      wakeAtMs = Math.min(wakeAtMs, callMs, link?.wakeAtMs() ?? Number.POSITIVE_INFINITY);
      if (wantedAtMs === undefined || call !== undefined || link !== undefined) continue;
      if (calledAtMs !== undefined) wakeAtMs = Math.min(wakeAtMs, calledAtMs + offeredWithinMs);
      // This is checked again when a connection ends.
      else if (!this.#hasRoom) continue;
      else if (retry.state.kind === "waiting") wakeAtMs = Math.min(wakeAtMs, retry.state.untilMs);
      else if (retry.due) wakeAtMs = Math.min(wakeAtMs, wantedAtMs + callAfterMs);
    }
    return wakeAtMs;
  }

  tick(): void {
    this.#manualCall?.tick();
    for (const { call, link } of [...this.#neighbours.values()]) {
      call?.tick();
      link?.tick();
    }
    this.look();
  }

  /** Re-evaluates the neighbours and connects to more. Call it when presence may have changed. */
  look(): void {
    if (this.#closed) return;
    const present = this.#options.space.present().filter((replica) => replica !== this.#self);
    const now = this.#options.env.clock.now();
    for (const { replica, call, link } of [...this.#neighbours.values()]) {
      if (this.#options.space.isWelcome?.(replica) !== false) continue;
      call?.end(codes.unproven, "its person has gone");
      link?.end(codes.unproven, "its person has gone");
    }
    for (const neighbour of this.#neighbours.values()) {
      if (now >= this.#replaceAtMs(neighbour)) this.#replace(neighbour, now);
    }
    const wanted = new Set(present.length <= fullMeshMax ? present : this.#pickNeighbours(present));
    for (const [replica, neighbour] of [...this.#neighbours]) {
      if (wanted.has(replica)) continue;
      neighbour.wantedAtMs = undefined;
      neighbour.calledAtMs = undefined;
      const isIdle = neighbour.call === undefined && neighbour.link === undefined;
      // Keep peers with a retry state, so that a permanent refusal lasts until a restart.
      if (isIdle && neighbour.retry.state.kind === "ready") this.#neighbours.delete(replica);
    }
    for (const replica of wanted) this.#want(this.#neighbour(replica), now);
  }

  close(code: Code, detail: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#manualCall?.end(code, detail);
    for (const { call, link } of [...this.#neighbours.values()]) {
      call?.end(code, detail);
      link?.end(code, detail);
    }
    this.#neighbours.clear();
  }

  /** Picks neighbours for a partial mesh: the current and pending ones, plus random others. */
  #pickNeighbours(present: readonly ReplicaId[]): ReplicaId[] {
    const { random } = this.#options.env;
    const wanted = present.filter((replica) => {
      const neighbour = this.#neighbours.get(replica);
      if (neighbour === undefined) return false;
      const { call, link, wantedAtMs, retry } = neighbour;
      return call !== undefined || link !== undefined || (wantedAtMs !== undefined && retry.due);
    });
    const others = present.filter((replica) => {
      const retry = this.#neighbours.get(replica)?.retry;
      return !wanted.includes(replica) && (retry === undefined || retry.due);
    });
    while (this.#counted(wanted) < neighboursWanted) {
      const counting = others.filter((replica) => this.#counts(replica, wanted));
      // All remaining devices may belong to one member.
      const isEnough = counting.length === 0 && wanted.length >= neighboursWanted;
      const choice = counting.length > 0 ? counting : others;
      const next = choice[Math.floor(random.fraction() * choice.length)];
      if (next === undefined || isEnough) break;
      wanted.push(next);
      others.splice(others.indexOf(next), 1);
    }
    return wanted;
  }

  /** Whether `replica` counts as a neighbour, given its member's other devices in `chosen`. */
  #counts(replica: ReplicaId, chosen: readonly ReplicaId[]): boolean {
    const { space } = this.#options;
    const member = space.memberOf?.(replica);
    if (member === undefined) return true;
    const sameMember = chosen.filter((other) => space.memberOf?.(other) === member);
    return sameMember.length < countedPerMember;
  }

  #counted(replicas: readonly ReplicaId[]): number {
    return replicas.filter((each, at) => this.#counts(each, replicas.slice(0, at))).length;
  }

  #want(neighbour: Neighbour, now: number): void {
    const { replica, call, link, retry, calledAtMs } = neighbour;
    if (call !== undefined || link !== undefined) return;
    neighbour.wantedAtMs ??= now;
    if (calledAtMs !== undefined && now >= calledAtMs + offeredWithinMs) {
      neighbour.calledAtMs = undefined;
      retry.ended({ code: codes.deadline, retryAfterMs: 0, detail: "it made no offer" });
    }
    if (!retry.due || neighbour.calledAtMs !== undefined || !this.#hasRoom) return;
    if (this.#self < replica) {
      this.#begin(neighbour, this.#newAttempt(), true);
      return;
    }
    if (now < neighbour.wantedAtMs + callAfterMs) return;
    neighbour.calledAtMs = now;
    this.#options.space.sendEphemeral(replica, { kind: "call", attempt: this.#newAttempt() });
  }

  #replaceAtMs({ call, link, renewAtMs }: Neighbour): number {
    const isDue = call === undefined && link?.isOutdated(this.#options.space.access) === true;
    return isDue ? renewAtMs : Number.POSITIVE_INFINITY;
  }

  /** The old link stays until the new one is up, because it may be the only route for signals. */
  #replace(neighbour: Neighbour, now: number): void {
    const { replica } = neighbour;
    const attempt = this.#newAttempt();
    neighbour.renewAtMs = now + backoffMs(betweenRenewalsMs, neighbour.renewals++);
    if (this.#self < replica) this.#begin(neighbour, attempt, true);
    else this.#options.space.sendEphemeral(replica, { kind: "call", attempt });
  }

  #newAttempt(): Uint8Array {
    return this.#options.env.random.bytes(attemptBytes);
  }

  /** Handles an offer. The newest wins, because a peer that offers again has given up the last. */
  #answer(neighbour: Neighbour, offer: Extract<Signal, { round: number }>): void {
    const { replica } = neighbour;
    if (!this.#hasRoomFor(neighbour)) {
      return this.#options.space.sendEphemeral(replica, {
        kind: "refusal",
        attempt: offer.attempt,
      });
    }
    if (offer.round > 0) {
      // The offer renews a connection that has ended here. Answering with a new certificate would
      // look like a forgery.
      if (neighbour.link !== undefined || neighbour.call !== undefined) return;
      return this.#options.space.sendEphemeral(replica, {
        kind: "call",
        attempt: this.#newAttempt(),
      });
    }
    if (this.#begin(neighbour, offer.attempt, false)) neighbour.call?.hear(replica, offer);
  }

  #called(neighbour: Neighbour, { attempt }: Signal): void {
    // Replace an unanswered offer, because the peer may have reconnected and missed it.
    if (neighbour.call?.isAnswered === true) return;
    if (this.#hasRoomFor(neighbour)) this.#begin(neighbour, this.#newAttempt(), true);
    else this.#options.space.sendEphemeral(neighbour.replica, { kind: "refusal", attempt });
  }

  #hasRoomFor({ replica, link, keptOutUntilMs }: Neighbour): boolean {
    if (this.#options.env.clock.now() < keptOutUntilMs) return false;
    if (link !== undefined) return true;
    const others = [...this.#neighbours.values()].flatMap((each) =>
      each.replica !== replica && (each.call ?? each.link) !== undefined ? [each.replica] : [],
    );
    const max = this.#counts(replica, others) ? neighboursMax : uncountedMax;
    return others.length < max && this.#hasRoom;
  }

  get #hasRoom(): boolean {
    return this.#options.hasRoom?.() !== false;
  }

  /** Starts a connection attempt. Returns false if it is too soon after the last one. */
  #begin(neighbour: Neighbour, attempt: Uint8Array, hasOffered: boolean): boolean {
    const now = this.#options.env.clock.now();
    if (Math.abs(now - neighbour.beganAtMs) < betweenOffersMs) return false;
    neighbour.beganAtMs = now;
    neighbour.calledAtMs = undefined;
    const before = neighbour.call;
    neighbour.call = undefined;
    before?.end(codes.closed, "offered anew");
    const { replica: peer } = neighbour;
    neighbour.call = this.#newCall({
      peer,
      attempt,
      hasOffered,
      isByHand: false,
      onSignal: (_call, signal) => this.#options.space.sendEphemeral(peer, signal),
      onEnded: () => {},
    });
    return true;
  }

  #newCall({ peer, attempt, hasOffered, isByHand, onSignal, onEnded }: NewCall): PeerCall {
    const { env, suite, effects, space, durable, newSocket, servers, onChanged } = this.#options;
    return new PeerCall({
      env,
      suite,
      effects,
      access: space.access,
      standing: space.standing,
      durable,
      newSocket,
      servers: servers(),
      peer,
      attempt,
      hasOffered,
      isByHand,
      host: {
        framesOf: (other) => this.#neighbour(other).frames,
        hasOtherWay: ({ peer: other }) => other !== undefined && this.#canSignal(other),
        onSignal,
        onOpen: (call, session) => this.#linked(call, session),
        onEnded: (call, end) => {
          onEnded(end);
          this.#ended(call, end);
        },
        onChanged,
      },
    });
  }

  /**
   * Whether a relay or a recently active neighbour can forward signals. An outage usually cuts all
   * paths at once.
   */
  #canSignal(peer: ReplicaId): boolean {
    const { space, env } = this.#options;
    const sinceMs = env.clock.now() - activeWithinMs;
    const isActive = ([replica, { connection }]: readonly [ReplicaId, Session]): boolean =>
      replica !== peer && connection.heardAtMs > sinceMs;
    return space.hasRelay() || [...this.links()].some(isActive);
  }

  #refused({ retry, replica, calledAtMs }: Neighbour): void {
    if (calledAtMs === undefined) return;
    const neighbour = this.#neighbour(replica);
    neighbour.calledAtMs = undefined;
    retry.ended({ code: codes.unavailable, retryAfterMs: 60_000, detail: "it has enough others" });
  }

  #linked(call: PeerCall, session: Session): void {
    if (call.peer === undefined) throw new Error("a session opened without a known peer");
    const neighbour = this.#neighbour(call.peer);
    const before = neighbour.link;
    neighbour.link = call;
    neighbour.renewals = 0;
    if (this.#manualCall === call) this.#manualCall = undefined;
    const other = neighbour.call === call ? undefined : neighbour.call;
    neighbour.call = undefined;
    other?.end(codes.closed, "connected by another way");
    neighbour.retry.connected();
    before?.end(codes.closed, "connected anew");
    this.#options.space.onOpen(session);
    this.#options.onChanged();
  }

  #ended(call: PeerCall, end: Ending): void {
    const { code, detail } = end;
    if (this.#manualCall === call) this.#manualCall = undefined;
    if (call.peer === undefined) return;
    const neighbour = this.#neighbour(call.peer);
    const atMs = this.#options.env.clock.now();
    if (end.by === "us" && returnAfter[code] !== "soon") {
      neighbour.keptOutUntilMs = atMs + blockedMs;
    }
    if (code !== codes.closed) {
      const dropped = { replica: neighbour.replica, atMs, code, detail };
      this.#dropped = [...this.#dropped, dropped].slice(-droppedMax);
    }
    const isCurrent = neighbour.link === call || neighbour.call === call;
    if (neighbour.link === call) neighbour.link = undefined;
    if (neighbour.call === call) neighbour.call = undefined;
    if (this.#closed || !isCurrent) return;
    // Do not back off after a failed attempt while a link still works.
    if (neighbour.link === undefined) neighbour.retry.ended(end);
    this.#options.onChanged();
  }

  #neighbour(replica: ReplicaId): Neighbour {
    let neighbour = this.#neighbours.get(replica);
    if (neighbour === undefined) {
      neighbour = {
        replica,
        retry: new Retry(this.#options.env),
        addresses: new Allowance(this.#options.env, addresses),
        frames: newFrameAllowance(this.#options.env),
        keptOutUntilMs: Number.NEGATIVE_INFINITY,
        wantedAtMs: undefined,
        calledAtMs: undefined,
        call: undefined,
        link: undefined,
        beganAtMs: Number.NEGATIVE_INFINITY,
        renewals: 0,
        renewAtMs: Number.NEGATIVE_INFINITY,
      };
      this.#neighbours.set(replica, neighbour);
    }
    return neighbour;
  }
}

function withinAllowance(signal: Signal, allowance: Allowance): Signal {
  const limit = (all: readonly Candidate[]) => all.slice(0, allowance.take(all.length));
  if (signal.kind === "candidates") return { ...signal, candidates: limit(signal.candidates) };
  if (signal.kind !== "offer" && signal.kind !== "answer") return signal;
  const { description } = signal;
  return { ...signal, description: { ...description, candidates: limit(description.candidates) } };
}
