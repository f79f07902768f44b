/**
 * With which devices of one space this one is connected directly. Up to eight devices: everybody with
 * everybody; beyond that a few by chance, and others in the place of who is lost. Of two devices the one with
 * the smaller replica id offers; the other one calls, if no offer comes.
 *
 *   per device:  idle ──wanted──▶ call under way ──proven──▶ linked ──ended──▶ waiting ──due──▶ idle
 *
 * Invariants:
 *  1. Of each device there is at most one link and one call under way.
 *  2. A link is replaced only by one that has proven itself: no signal, however old, ends one that works.
 *  3. What one device does wrong ends its own calls, and keeps it out for a minute; it is kept in `dropped`
 *     with the reason.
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
import { PeerCall } from "./peer-call.ts";
import type { NewPeerSocket } from "./peer-socket.ts";

/** What the mesh needs of a space. */
export interface PeerSpace {
  access: SpaceAccess;
  readonly standing?: Standing;
  /** Whether that device may be connected with: somebody unknown may become a member, who has gone is none. */
  isWelcome?(replica: ReplicaId): boolean;
  /** Whose device it is; undefined where it is not known, and then it is somebody else's than all others. */
  memberOf?(replica: ReplicaId): MemberId | undefined;
  /** Replicas of other devices that are there now. */
  present(): readonly ReplicaId[];
  /** Whether a relay is there to pass whispers on. */
  hasRelay(): boolean;
  /** Seals it for that replica, and sends it over whatever there is. */
  whisper(to: ReplicaId, signal: Signal): void;
  /** Connected directly. */
  onOpen(session: Session): void;
}

export interface PeerMeshOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly effects: Effects;
  readonly space: PeerSpace;
  readonly durable: boolean;
  readonly newSocket: NewPeerSocket;
  /** Addresses of ICE servers; mostly none. */
  readonly servers: () => readonly string[];
  readonly onChanged: () => void;
  /** Whether this device can do with one connection more, whatever space it is for. */
  readonly hasRoom?: () => boolean;
}

export interface DroppedPeer {
  readonly replica: ReplicaId;
  readonly atMs: number;
  readonly code: Code;
  readonly detail: string;
}

/** So many others, and everybody is connected with everybody. */
const allMax = 7;
const neighboursWanted = 5;
/** Who is asked by more says no. */
const neighboursMax = 12;
/** Of one member's devices no more count as neighbours, so that nobody cuts others off by having many. */
const countedOfMember = 2;
/** The last places are for those who count. */
const uncountedMax = neighboursMax - (neighboursWanted - countedOfMember);
/** The smaller id offers by itself, unless it does not know that we are here, or has enough others. */
const callAfterMs = 1_000;
const offeredWithinMs = 8_000;
/** New connections with one device: each costs something to set up. */
const betweenOffersMs = 500;
/** In the place of one that is outdated; each time it takes twice as long. */
const betweenRenewalsMs = 2_000;
/** Of each device: where it says that it can be reached, packets are sent, whoever is there. */
const addresses = { atOnce: 64, perSecond: 1 };
const droppedMax = 16;
/** A neighbour that was silent for longer may be cut off as well. */
const heardWithinMs = 5_000;
/** Who did something wrong comes back no sooner, whatever it says: each connection costs something. */
const keptOutMs = 60_000;

interface Neighbour {
  readonly replica: ReplicaId;
  readonly retry: Retry;
  readonly addresses: Allowance;
  readonly frames: Allowance;
  keptOutUntilMs: number;
  /** Since when we want it, and have called it. */
  wantedAtMs: number | undefined;
  calledAtMs: number | undefined;
  beganAtMs: number;
  /** Tries to replace its link, and when the next one may be. */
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
  /** What people carry codes for: one at a time. */
  #byHand: PeerCall | undefined;
  #dropped: readonly DroppedPeer[] = [];
  #closed = false;

  constructor(options: PeerMeshOptions) {
    this.#options = options;
    this.#self = options.space.access.replica;
  }

  /** Why others were let go of, newest last. */
  get dropped(): readonly DroppedPeer[] {
    return this.#dropped;
  }

  /** Directly connected, by the device that each leads to. */
  *links(): Generator<readonly [ReplicaId, Session]> {
    for (const [replica, { link }] of this.#neighbours) {
      if (link?.session !== undefined) yield [replica, link.session];
    }
  }

  /** Connections that there are, or are to be. */
  get size(): number {
    let count = 0;
    for (const { call, link } of this.#neighbours.values()) {
      if (call !== undefined || link !== undefined) count++;
    }
    return count;
  }

  hear(from: ReplicaId, said: Signal): void {
    if (this.#closed || from === this.#self) return;
    const neighbour = this.#neighbour(from);
    const signal = withinAllowance(said, neighbour.addresses);
    const known = [neighbour.call, neighbour.link].find(
      (each) => each !== undefined && equalBytes(each.attempt, signal.attempt),
    );
    if (known !== undefined) known.hear(from, signal);
    else if (signal.kind === "refusal") this.#refused(neighbour);
    else if (signal.kind === "offer" && this.#self > from) this.#answer(neighbour, signal);
    else if (signal.kind === "call" && this.#self < from) this.#called(neighbour, signal);
    this.#options.onChanged();
  }

  /** An offer to whoever gets it, for a person to carry; it stands until the next one. */
  offerByHand(): Promise<Signal> {
    return this.#carry(undefined, this.#newAttempt());
  }

  /** The answer to an offer that a person brought. */
  answerByHand(from: ReplicaId, offer: Signal): Promise<Signal> {
    const answer = this.#carry(from, offer.attempt);
    this.#byHand?.hear(from, offer);
    return answer;
  }

  /** An answer that a person brought. False if it belongs to no offer that stands. */
  acceptByHand(from: ReplicaId, answer: Signal): boolean {
    const call = this.#byHand;
    if (call === undefined || !equalBytes(call.attempt, answer.attempt)) return false;
    call.hear(from, answer);
    return true;
  }

  #carry(peer: ReplicaId | undefined, attempt: Uint8Array): Promise<Signal> {
    this.#byHand?.end(codes.closed, "another code was made");
    return new Promise((done, failed) => {
      this.#byHand = this.#newCall({
        peer,
        attempt,
        hasOffered: peer === undefined,
        isByHand: true,
        onSignal: (call, signal) => {
          if (signal.kind === "offer" || signal.kind === "answer") done(signal);
          // Once it is open there is a way for whispers.
          if (call.session !== undefined && call.peer !== undefined) {
            this.#options.space.whisper(call.peer, signal);
          }
        },
        onEnded: (end) => failed(new Error(end.detail)),
      });
    });
  }

  /** Another network, or one again: ways that were are none any more, perhaps. */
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
    let wakeAtMs = this.#byHand?.wakeAtMs() ?? Number.POSITIVE_INFINITY;
    for (const neighbour of this.#neighbours.values()) {
      const { call, link, retry, wantedAtMs, calledAtMs } = neighbour;
      wakeAtMs = Math.min(wakeAtMs, this.#replaceAtMs(neighbour));
      const callMs = call?.wakeAtMs() ?? Number.POSITIVE_INFINITY;
      wakeAtMs = Math.min(wakeAtMs, callMs, link?.wakeAtMs() ?? Number.POSITIVE_INFINITY);
      if (wantedAtMs === undefined || call !== undefined || link !== undefined) continue;
      if (calledAtMs !== undefined) wakeAtMs = Math.min(wakeAtMs, calledAtMs + offeredWithinMs);
      // It is looked at again when a connection ends.
      else if (!this.#hasRoom) continue;
      else if (retry.state.kind === "waiting") wakeAtMs = Math.min(wakeAtMs, retry.state.untilMs);
      else if (retry.due) wakeAtMs = Math.min(wakeAtMs, wantedAtMs + callAfterMs);
    }
    return wakeAtMs;
  }

  tick(): void {
    this.#byHand?.tick();
    for (const { call, link } of [...this.#neighbours.values()]) {
      call?.tick();
      link?.tick();
    }
    this.look();
  }

  /** Who is present may have changed: looks for neighbours, if there are too few. */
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
    const wanted = new Set(present.length <= allMax ? present : this.#someOf(present));
    for (const [replica, neighbour] of [...this.#neighbours]) {
      if (wanted.has(replica)) continue;
      neighbour.wantedAtMs = undefined;
      neighbour.calledAtMs = undefined;
      const isIdle = neighbour.call === undefined && neighbour.link === undefined;
      // Who was sent away for good is remembered for as long as this device is on.
      if (isIdle && neighbour.retry.state.kind === "ready") this.#neighbours.delete(replica);
    }
    for (const replica of wanted) this.#want(this.#neighbour(replica), now);
  }

  close(code: Code, detail: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#byHand?.end(code, detail);
    for (const { call, link } of [...this.#neighbours.values()]) {
      call?.end(code, detail);
      link?.end(code, detail);
    }
    this.#neighbours.clear();
  }

  /** Those we have or are getting, and others by chance in the place of who cannot be had. */
  #someOf(present: readonly ReplicaId[]): ReplicaId[] {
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
      // Where one person has all devices there is nobody else.
      const isEnough = counting.length === 0 && wanted.length >= neighboursWanted;
      const choice = counting.length > 0 ? counting : others;
      const next = choice[Math.floor(random.fraction() * choice.length)];
      if (next === undefined || isEnough) break;
      wanted.push(next);
      others.splice(others.indexOf(next), 1);
    }
    return wanted;
  }

  /** Whether it is a neighbour that counts, beside these. */
  #counts(replica: ReplicaId, beside: readonly ReplicaId[]): boolean {
    const { space } = this.#options;
    const member = space.memberOf?.(replica);
    if (member === undefined) return true;
    const itsOthers = beside.filter((other) => space.memberOf?.(other) === member);
    return itsOthers.length < countedOfMember;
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
    this.#options.space.whisper(replica, { kind: "call", attempt: this.#newAttempt() });
  }

  #replaceAtMs({ call, link, renewAtMs }: Neighbour): number {
    const isDue = call === undefined && link?.isOutdated(this.#options.space.access) === true;
    return isDue ? renewAtMs : Number.POSITIVE_INFINITY;
  }

  /** The old link stands until the new one does: it may be the only way for their signals. */
  #replace(neighbour: Neighbour, now: number): void {
    const { replica } = neighbour;
    const attempt = this.#newAttempt();
    neighbour.renewAtMs = now + betweenRenewalsMs * 2 ** Math.min(neighbour.renewals++, 8);
    if (this.#self < replica) this.#begin(neighbour, attempt, true);
    else this.#options.space.whisper(replica, { kind: "call", attempt });
  }

  #newAttempt(): Uint8Array {
    return this.#options.env.random.bytes(attemptBytes);
  }

  /** The last of them counts: whoever offers anew has forgotten the one before. */
  #answer(neighbour: Neighbour, offer: Extract<Signal, { round: number }>): void {
    const { replica } = neighbour;
    if (!this.#hasRoomFor(neighbour)) {
      return this.#options.space.whisper(replica, { kind: "refusal", attempt: offer.attempt });
    }
    if (offer.round > 0) {
      // A new way for a connection that has ended here: another certificate in it would pass for a forgery.
      if (neighbour.link !== undefined || neighbour.call !== undefined) return;
      return this.#options.space.whisper(replica, { kind: "call", attempt: this.#newAttempt() });
    }
    if (this.#begin(neighbour, offer.attempt, false)) neighbour.call?.hear(replica, offer);
  }

  #called(neighbour: Neighbour, { attempt }: Signal): void {
    // It may have come back since, and has not heard of that offer.
    if (neighbour.call?.isAnswered === true) return;
    if (this.#hasRoomFor(neighbour)) this.#begin(neighbour, this.#newAttempt(), true);
    else this.#options.space.whisper(neighbour.replica, { kind: "refusal", attempt });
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

  /** False if it is too soon after the last one. */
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
      ...{ peer, attempt, hasOffered, isByHand: false },
      onSignal: (_call, signal) => this.#options.space.whisper(peer, signal),
      onEnded: () => {},
    });
    return true;
  }

  #newCall({ peer, attempt, hasOffered, isByHand, onSignal, onEnded }: NewCall): PeerCall {
    const { env, suite, effects, space, durable, newSocket, servers, onChanged } = this.#options;
    return new PeerCall({
      ...{
        env,
        suite,
        effects,
        access: space.access,
        standing: space.standing,
        durable,
        newSocket,
        servers: servers(),
      },
      ...{ peer, attempt, hasOffered, isByHand },
      host: {
        framesOf: (other) => this.#neighbour(other).frames,
        hasOtherWay: ({ peer: other }) => other !== undefined && this.#canTell(other),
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

  /** By a relay, or by somebody in common who can be heard: a cut mostly takes all ways at once. */
  #canTell(peer: ReplicaId): boolean {
    const { space, env } = this.#options;
    const sinceMs = env.clock.now() - heardWithinMs;
    const isHeard = ([replica, { connection }]: readonly [ReplicaId, Session]): boolean =>
      replica !== peer && connection.heardAtMs > sinceMs;
    return space.hasRelay() || [...this.links()].some(isHeard);
  }

  #refused({ retry, replica, calledAtMs }: Neighbour): void {
    if (calledAtMs === undefined) return;
    const neighbour = this.#neighbour(replica);
    neighbour.calledAtMs = undefined;
    retry.ended({ code: codes.unavailable, retryAfterMs: 60_000, detail: "it has enough others" });
  }

  #linked(call: PeerCall, session: Session): void {
    if (call.peer === undefined) throw new Error("a session with nobody");
    const neighbour = this.#neighbour(call.peer);
    const before = neighbour.link;
    neighbour.link = call;
    neighbour.renewals = 0;
    if (this.#byHand === call) this.#byHand = undefined;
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
    if (this.#byHand === call) this.#byHand = undefined;
    if (call.peer === undefined) return;
    const neighbour = this.#neighbour(call.peer);
    const atMs = this.#options.env.clock.now();
    if (end.by === "us" && returnAfter[code] !== "soon") {
      neighbour.keptOutUntilMs = atMs + keptOutMs;
    }
    if (code !== codes.closed) {
      const dropped = { replica: neighbour.replica, atMs, code, detail };
      this.#dropped = [...this.#dropped, dropped].slice(-droppedMax);
    }
    const isCurrent = neighbour.link === call || neighbour.call === call;
    if (neighbour.link === call) neighbour.link = undefined;
    if (neighbour.call === call) neighbour.call = undefined;
    if (this.#closed || !isCurrent) return;
    // An attempt that failed beside a link that works is no reason to wait.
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
        ...{ wantedAtMs: undefined, calledAtMs: undefined, call: undefined, link: undefined },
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
  const few = (all: readonly Candidate[]) => all.slice(0, allowance.take(all.length));
  if (signal.kind === "candidates") return { ...signal, candidates: few(signal.candidates) };
  if (signal.kind !== "offer" && signal.kind !== "answer") return signal;
  const { description } = signal;
  return { ...signal, description: { ...description, candidates: few(description.candidates) } };
}
