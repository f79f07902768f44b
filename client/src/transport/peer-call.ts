/**
 * One connection to one device, from the first signal to its end: descriptions go out as signals, frames go
 * through the channel as a stream, and a `PeerLink` speaks on it once it is open.
 *
 *   setting up ──open──▶ proving ──both proven──▶ linked ──ended──▶ over
 *                                      way lost ◀──▶ way found
 *
 * Invariants:
 *  1. The certificate seen in the channel is the one that was signalled, in every round.
 *  2. What waits to be sent is bounded; whoever does not read it is let go of.
 *  3. After `over` nothing is signalled, sent or told.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { SpaceAccess } from "@skein/shared/device/link.ts";
import { PeerLink, type Standing } from "@skein/shared/device/peer-link.ts";
import type { Env } from "@skein/shared/env.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { type Code, codeOfFault, codes } from "@skein/shared/protocol/codes.ts";
import type { Description, Signal } from "@skein/shared/protocol/signal.ts";
import { FrameCutter, FrameJoiner } from "@skein/shared/protocol/stream.ts";
import type { Allowance } from "@skein/shared/sync/allowance.ts";
import type { Ending } from "@skein/shared/sync/connection.ts";
import type { Effects } from "@skein/shared/sync/effects.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { NewPeerSocket, PeerSocket } from "./peer-socket.ts";

export interface PeerCallHost {
  /** How many frames that device may send. */
  framesOf(peer: ReplicaId): Allowance;
  /** Whether a signal has a way to the other device that is not this one, and not cut as well. */
  hasOtherWay(call: PeerCall): boolean;
  /** To be whispered to the other device. */
  onSignal(call: PeerCall, signal: Signal): void;
  onOpen(call: PeerCall, session: Session): void;
  /** Final. */
  onEnded(call: PeerCall, end: Ending): void;
  /** Something happened after which it may want to be called at another time. */
  onChanged(): void;
}

export interface PeerCallOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly effects: Effects;
  readonly access: SpaceAccess;
  readonly standing: Standing | undefined;
  /** Undefined while it is not known who answers: an offer that a person carries. */
  readonly peer: ReplicaId | undefined;
  readonly attempt: Uint8Array;
  readonly hasOffered: boolean;
  /** People carry the signals, and take their time. */
  readonly isByHand: boolean;
  readonly durable: boolean;
  readonly newSocket: NewPeerSocket;
  readonly servers: readonly string[];
  readonly host: PeerCallHost;
}

/** From the first signal until both have proven themselves; to hear anything at all takes less. */
const setUpWithinMs = 20_000;
const answerWithinMs = 8_000;
const byHandWithinMs = 15 * 60_000;
/** A way that is lost is looked for so long; the relay and others go on meanwhile. */
const findWithinMs = 20_000;
const findAgainMs = 6_000;
/** Where nobody can tell the other device of a new way, the old one is tried again and again. */
const waitWithinMs = 60_000;
const lookAgainMs = 2_000;
/** An offer of a new way that is not answered by then was lost. */
const offerStandsMs = 3_000;
/** The channel is kept so full. */
const highWaterBytes = 262_144;
/** More than all windows of a session together: nobody who reads leaves so much. */
const waitingBytesMax = 8 * 1024 * 1024;

export class PeerCall {
  readonly attempt: Uint8Array;
  readonly #options: PeerCallOptions;
  readonly #socket: PeerSocket;
  readonly #cutter = new FrameCutter();
  readonly #joiner = new FrameJoiner();
  readonly #beganAtMs: number;
  #peer: ReplicaId | undefined;
  #round = -1;
  #answered = -1;
  #ours: Uint8Array | undefined;
  #theirs: Uint8Array | undefined;
  #link: PeerLink | undefined;
  #lostAtMs: number | undefined;
  /** Since when somebody can tell the other device of a new way. */
  #canTellSinceMs: number | undefined;
  #offeredAtMs = Number.NEGATIVE_INFINITY;
  #lookAtMs = Number.POSITIVE_INFINITY;
  #flushing = false;
  #over = false;

  constructor(options: PeerCallOptions) {
    const { env, peer, attempt, newSocket, servers } = options;
    this.#options = options;
    this.#peer = peer;
    this.attempt = attempt;
    this.#beganAtMs = env.clock.now();
    this.#socket = newSocket(
      { servers, isWhole: options.isByHand },
      {
        onOpen: () => this.#opened(),
        onMessage: (message) => this.#heard(message),
        onDrained: () => this.#flush(),
        onCandidates: (candidates) => this.#signal({ kind: "candidates", attempt, candidates }),
        onWay: (way) => this.#wayIs(way),
        onClosed: (reason) => this.#broke(reason),
      },
    );
    if (options.hasOffered) this.#offer();
  }

  get peer(): ReplicaId | undefined {
    return this.#peer;
  }

  /** The other device has said how it is to be reached. */
  get isAnswered(): boolean {
    return this.#theirs !== undefined;
  }

  get session(): Session | undefined {
    return this.#link?.session;
  }

  /** Who may write has changed since, so that entries which would be taken now do not come by it. */
  isOutdated({ mode, certificates, replica }: SpaceAccess): boolean {
    const { session } = this;
    if (session === undefined) return false;
    const { access } = this.#options;
    // The other one may not know whose device this is, and go by its keys.
    const isUnheard =
      certificates.length > access.certificates.length &&
      mode === "write" &&
      session.storedTo(replica) === 0;
    return mode !== access.mode || isUnheard || (session.hasPassedOver && session.isSource);
  }

  /** Signals of this attempt. */
  hear(from: ReplicaId, signal: Signal): void {
    if (this.#over) return;
    this.#peer ??= from;
    if (this.#peer !== from) return;
    const { hasOffered, effects } = this.#options;
    if (signal.kind === "call" && hasOffered) return this.renew();
    if (signal.kind === "candidates") return this.#socket.add(signal.candidates);
    if (signal.kind === "refusal") {
      return this.end(codes.unavailable, "it has enough neighbours", busyForMs);
    }
    if (signal.kind === "offer" && !hasOffered && signal.round > this.#round) {
      if (!this.#knows(signal.description)) return;
      this.#round = signal.round;
      const { round, attempt } = signal;
      effects.start(
        this.#socket.answer(signal.description),
        (own) => {
          this.#ours = own.fingerprint;
          this.#signal({ kind: "answer", attempt, round, description: own });
        },
        (error) => this.#failed(error),
      );
    }
    const isAnswer = signal.kind === "answer" && hasOffered && signal.round === this.#round;
    if (!isAnswer || this.#answered === signal.round || !this.#knows(signal.description)) return;
    this.#answered = signal.round;
    effects.start(
      this.#socket.accept(signal.description),
      () => {},
      (error) => this.#failed(error),
    );
  }

  /** The way was lost, or this device has another network now: the channel is to get a new way. */
  renew(): void {
    if (this.#over || this.#link === undefined || !this.#options.host.hasOtherWay(this)) return;
    if (!this.#options.hasOffered) return this.#signal({ kind: "call", attempt: this.attempt });
    const isStanding = this.#options.env.clock.now() < this.#offeredAtMs + offerStandsMs;
    if (this.#answered === this.#round || !isStanding) this.#offer();
  }

  wakeAtMs(): number {
    if (this.#over) return Number.POSITIVE_INFINITY;
    const lostUntilMs = Math.min(this.#lostUntilMs, this.#lookAtMs);
    if (this.session === undefined) return Math.min(lostUntilMs, this.#setUpByMs);
    return Math.min(lostUntilMs, this.#link?.wakeAtMs() ?? Number.POSITIVE_INFINITY);
  }

  tick(): void {
    const now = this.#options.env.clock.now();
    this.#link?.tick();
    if (this.#over) return;
    if (this.session === undefined && now >= this.#setUpByMs) {
      this.end(codes.deadline, "no direct way was found in time");
    } else if (now >= this.#lostUntilMs) this.end(codes.goingAway, "the direct way was lost");
    else if (now >= this.#lookAtMs) this.#look();
  }

  end(code: Code, detail: string, retryAfterMs = 0): void {
    if (this.#over) return;
    if (this.#link === undefined) this.#finish({ by: "us", code, detail, retryAfterMs });
    else this.#link.connection.end(code, detail, retryAfterMs);
  }

  get #setUpByMs(): number {
    if (this.#options.isByHand) return this.#beganAtMs + byHandWithinMs;
    return this.#beganAtMs + (this.isAnswered ? setUpWithinMs : answerWithinMs);
  }

  get #lostUntilMs(): number {
    if (this.#lostAtMs === undefined) return Number.POSITIVE_INFINITY;
    const sinceMs = this.#canTellSinceMs;
    return sinceMs === undefined ? this.#lostAtMs + waitWithinMs : sinceMs + findWithinMs;
  }

  /** While the way is lost: somebody may be there by now who passes a signal on. */
  #look(): void {
    const { env, host } = this.#options;
    const now = env.clock.now();
    const canTell = host.hasOtherWay(this);
    this.#canTellSinceMs = canTell ? (this.#canTellSinceMs ?? now) : undefined;
    this.#lookAtMs = now + (canTell ? findAgainMs : lookAgainMs);
    this.#socket.knock();
    if (canTell) this.renew();
  }

  #offer(): void {
    const round = ++this.#round;
    this.#offeredAtMs = this.#options.env.clock.now();
    this.#options.effects.start(
      this.#socket.offer(),
      (own) => {
        this.#ours = own.fingerprint;
        this.#signal({ kind: "offer", attempt: this.attempt, round, description: own });
      },
      (error) => this.#failed(error),
    );
  }

  /** A certificate that changes within an attempt is nobody's we spoke with. */
  #knows({ fingerprint }: Description): boolean {
    this.#theirs ??= fingerprint;
    if (equalBytes(this.#theirs, fingerprint)) return true;
    this.end(codes.unproven, "another certificate than before");
    return false;
  }

  #signal(signal: Signal): void {
    if (!this.#over) this.#options.host.onSignal(this, signal);
  }

  #opened(): void {
    const { env, suite, effects, access, standing, hasOffered, durable, host } = this.#options;
    const [ours, theirs, peer] = [this.#ours, this.#theirs, this.#peer];
    if (ours === undefined || theirs === undefined || peer === undefined) {
      return this.end(codes.outOfTurn, "a channel without a description");
    }
    const ends = hasOffered ? [ours, theirs] : [theirs, ours];
    this.#link = new PeerLink({
      env,
      suite,
      effects,
      access,
      standing,
      peer,
      hasOffered,
      durable,
      frames: host.framesOf(peer),
      channel: `peer:${ends.map((each) => toHex(each)).join(":")}`,
      wire: { send: (frame) => this.#send(frame), close: () => this.#part() },
      host: {
        onOpen: (_link, session) => host.onOpen(this, session),
        onEnded: (_link, end) => this.#finish(end),
      },
    });
    host.onChanged();
  }

  #heard(message: Uint8Array): void {
    const link = this.#link;
    if (link === undefined || this.#over) return;
    const frames = this.#joiner.push(message);
    if (isMalformed(frames)) {
      return link.connection.end(codeOfFault(frames.fault), frames.message);
    }
    for (const frame of frames) link.receive(frame);
    this.#options.host.onChanged();
  }

  #send(frame: Uint8Array): void {
    this.#cutter.push(frame);
    if (this.#cutter.bytes > waitingBytesMax) {
      // Not within the step that sends: it goes on with a connection that has ended.
      queueMicrotask(() => this.end(codes.slowReader, "it does not read what it is sent"));
    }
    if (this.#flushing) return;
    this.#flushing = true;
    // What one step sends shares messages.
    queueMicrotask(() => {
      this.#flushing = false;
      this.#flush();
    });
  }

  #flush(): void {
    while (!this.#over && this.#socket.waitingBytes < highWaterBytes) {
      const message = this.#cutter.take();
      if (message === undefined) return;
      this.#socket.send(message);
    }
  }

  /** With a last word, if there is room for it. */
  #part(): void {
    this.#flush();
    this.#socket.close();
  }

  #wayIs(way: "found" | "lost"): void {
    if (way === "found") {
      this.#lostAtMs = undefined;
      this.#canTellSinceMs = undefined;
      this.#lookAtMs = Number.POSITIVE_INFINITY;
    }
    // Until the answer was carried back nobody is there, and checks of it fail.
    else if (this.#link !== undefined || !this.#options.isByHand) {
      this.#lostAtMs ??= this.#options.env.clock.now();
      this.#look();
    }
    this.#options.host.onChanged();
  }

  #failed(error: unknown): void {
    this.end(codes.unavailable, `the browser refused: ${String(error)}`);
  }

  #broke(reason: string): void {
    if (this.#link !== undefined) this.#link.connection.wireClosed(codes.goingAway, reason);
    else {
      this.#finish({ by: "wire", code: codes.goingAway, detail: reason, retryAfterMs: 0 });
    }
  }

  #finish(end: Ending): void {
    if (this.#over) return;
    this.#over = true;
    this.#socket.close();
    this.#options.host.onEnded(this, end);
  }
}

const busyForMs = 60_000;
