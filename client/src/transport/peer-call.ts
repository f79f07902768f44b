/**
 * One WebRTC connection to one device, from the first signal to its end. Session descriptions are
 * sent as signals. Once the data channel opens, a `PeerLink` sends its frames over it as a stream.
 *
 *   setting up ──open──▶ proving ──both proven──▶ linked ──ended──▶ over
 *                                     path lost ◀──▶ path found
 *
 * Invariants:
 * 1. In every round, the channel's certificate is the one that was signalled.
 * 2. The send queue is bounded. A peer that does not read is disconnected.
 * 3. After `over`, nothing is signalled, sent or reported.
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
  /** The rate limit for frames from that device. */
  framesOf(peer: ReplicaId): Allowance;
  /** Whether signals can reach the peer by a working route other than this connection. */
  hasOtherWay(call: PeerCall): boolean;
  /** Called with a signal to send to the peer as an ephemeral message. */
  onSignal(call: PeerCall, signal: Signal): void;
  onOpen(call: PeerCall, session: Session): void;
  /** The last callback. */
  onEnded(call: PeerCall, end: Ending): void;
  /** Called when `wakeAtMs` may have changed. */
  onChanged(): void;
}

export interface PeerCallOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly effects: Effects;
  readonly access: SpaceAccess;
  readonly standing: Standing | undefined;
  /** Undefined for a manually exchanged offer, until its answer arrives. */
  readonly peer: ReplicaId | undefined;
  readonly attempt: Uint8Array;
  readonly hasOffered: boolean;
  /** Whether users exchange the signals manually, which needs long timeouts. */
  readonly isByHand: boolean;
  readonly durable: boolean;
  readonly newSocket: NewPeerSocket;
  readonly servers: readonly string[];
  readonly host: PeerCallHost;
}

/** Timeouts from the first signal: until both sides are authenticated, and until a reply. */
const setUpWithinMs = 20_000;
const answerWithinMs = 8_000;
const manualSetUpWithinMs = 15 * 60_000;
/** How long to look for a new path after one is lost. Sync continues through other connections. */
const findWithinMs = 20_000;
const findAgainMs = 6_000;
/** How long to keep retrying the old path when no signal can reach the peer. */
const waitWithinMs = 60_000;
const retryPathMs = 2_000;
/** An offer of a new path counts as lost after this long without an answer. */
const offerTimeoutMs = 3_000;
/** The data channel's buffer is filled up to this size. */
const highWaterBytes = 262_144;
/** More than all flow control windows together, so only a stalled peer reaches it. */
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
  #localFingerprint: Uint8Array | undefined;
  #remoteFingerprint: Uint8Array | undefined;
  #link: PeerLink | undefined;
  #lostAtMs: number | undefined;
  /** Since when signals have been able to reach the peer, while the path is lost. */
  #canSignalSinceMs: number | undefined;
  #offeredAtMs = Number.NEGATIVE_INFINITY;
  #retryAtMs = Number.POSITIVE_INFINITY;
  #flushing = false;
  #isEnded = false;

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
        onMessage: (message) => this.#receive(message),
        onDrained: () => this.#flush(),
        onCandidates: (candidates) => this.#signal({ kind: "candidates", attempt, candidates }),
        onWay: (way) => this.#onPathChange(way),
        onClosed: (reason) => this.#onSocketClosed(reason),
      },
    );
    if (options.hasOffered) this.#offer();
  }

  get peer(): ReplicaId | undefined {
    return this.#peer;
  }

  /** Whether the peer's session description has arrived. */
  get isAnswered(): boolean {
    return this.#remoteFingerprint !== undefined;
  }

  get session(): Session | undefined {
    return this.#link?.session;
  }

  /** Whether write access has changed, so that this link would omit entries that now count. */
  isOutdated({ mode, certificates, replica }: SpaceAccess): boolean {
    const { session } = this;
    if (session === undefined) return false;
    const { access } = this.#options;
    // The peer may not know this device's member, and then judges it by its outdated access keys.
    const hasStaleKeys =
      certificates.length > access.certificates.length &&
      mode === "write" &&
      session.storedTo(replica) === 0;
    return mode !== access.mode || hasStaleKeys || (session.hasPassedOver && session.isSource);
  }

  /** Handles a signal of this connection attempt. */
  hear(from: ReplicaId, signal: Signal): void {
    if (this.#isEnded) return;
    this.#peer ??= from;
    if (this.#peer !== from) return;
    const { hasOffered, effects } = this.#options;
    if (signal.kind === "call" && hasOffered) return this.renew();
    if (signal.kind === "candidates") return this.#socket.add(signal.candidates);
    if (signal.kind === "refusal") {
      return this.end(codes.unavailable, "it has enough neighbours", busyForMs);
    }
    if (signal.kind === "offer" && !hasOffered && signal.round > this.#round) {
      if (!this.#checkFingerprint(signal.description)) return;
      this.#round = signal.round;
      const { round, attempt } = signal;
      effects.start(
        this.#socket.answer(signal.description),
        (own) => {
          this.#localFingerprint = own.fingerprint;
          this.#signal({ kind: "answer", attempt, round, description: own });
        },
        (error) => this.#failed(error),
      );
    }
    const isAnswer = signal.kind === "answer" && hasOffered && signal.round === this.#round;
    if (!isAnswer || this.#answered === signal.round || !this.#checkFingerprint(signal.description))
      return;
    this.#answered = signal.round;
    effects.start(
      this.#socket.accept(signal.description),
      () => {},
      (error) => this.#failed(error),
    );
  }

  /** Negotiates a new path for the channel, after the old one was lost or the network changed. */
  renew(): void {
    if (this.#isEnded || this.#link === undefined || !this.#options.host.hasOtherWay(this)) return;
    if (!this.#options.hasOffered) return this.#signal({ kind: "call", attempt: this.attempt });
    const isOfferPending = this.#options.env.clock.now() < this.#offeredAtMs + offerTimeoutMs;
    if (this.#answered === this.#round || !isOfferPending) this.#offer();
  }

  wakeAtMs(): number {
    if (this.#isEnded) return Number.POSITIVE_INFINITY;
    const lostUntilMs = Math.min(this.#lostUntilMs, this.#retryAtMs);
    if (this.session === undefined) return Math.min(lostUntilMs, this.#setUpByMs);
    return Math.min(lostUntilMs, this.#link?.wakeAtMs() ?? Number.POSITIVE_INFINITY);
  }

  tick(): void {
    const now = this.#options.env.clock.now();
    this.#link?.tick();
    if (this.#isEnded) return;
    if (this.session === undefined && now >= this.#setUpByMs) {
      this.end(codes.deadline, "no direct way was found in time");
    } else if (now >= this.#lostUntilMs) this.end(codes.goingAway, "the direct way was lost");
    else if (now >= this.#retryAtMs) this.#retryPath();
  }

  end(code: Code, detail: string, retryAfterMs = 0): void {
    if (this.#isEnded) return;
    if (this.#link === undefined) this.#finish({ by: "us", code, detail, retryAfterMs });
    else this.#link.connection.end(code, detail, retryAfterMs);
  }

  get #setUpByMs(): number {
    if (this.#options.isByHand) return this.#beganAtMs + manualSetUpWithinMs;
    return this.#beganAtMs + (this.isAnswered ? setUpWithinMs : answerWithinMs);
  }

  get #lostUntilMs(): number {
    if (this.#lostAtMs === undefined) return Number.POSITIVE_INFINITY;
    const sinceMs = this.#canSignalSinceMs;
    return sinceMs === undefined ? this.#lostAtMs + waitWithinMs : sinceMs + findWithinMs;
  }

  /** While the path is lost, retries it and renegotiates if signals can reach the peer. */
  #retryPath(): void {
    const { env, host } = this.#options;
    const now = env.clock.now();
    const canSignal = host.hasOtherWay(this);
    this.#canSignalSinceMs = canSignal ? (this.#canSignalSinceMs ?? now) : undefined;
    this.#retryAtMs = now + (canSignal ? findAgainMs : retryPathMs);
    this.#socket.knock();
    if (canSignal) this.renew();
  }

  #offer(): void {
    const round = ++this.#round;
    this.#offeredAtMs = this.#options.env.clock.now();
    this.#options.effects.start(
      this.#socket.offer(),
      (own) => {
        this.#localFingerprint = own.fingerprint;
        this.#signal({ kind: "offer", attempt: this.attempt, round, description: own });
      },
      (error) => this.#failed(error),
    );
  }

  /** Pins the peer's certificate fingerprint. Ends the call if it changes within an attempt. */
  #checkFingerprint({ fingerprint }: Description): boolean {
    this.#remoteFingerprint ??= fingerprint;
    if (equalBytes(this.#remoteFingerprint, fingerprint)) return true;
    this.end(codes.unproven, "another certificate than before");
    return false;
  }

  #signal(signal: Signal): void {
    if (!this.#isEnded) this.#options.host.onSignal(this, signal);
  }

  #opened(): void {
    const { env, suite, effects, access, standing, hasOffered, durable, host } = this.#options;
    const [ours, theirs, peer] = [this.#localFingerprint, this.#remoteFingerprint, this.#peer];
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
      wire: { send: (frame) => this.#send(frame), close: () => this.#flushAndClose() },
      host: {
        onOpen: (_link, session) => host.onOpen(this, session),
        onEnded: (_link, end) => this.#finish(end),
      },
    });
    host.onChanged();
  }

  #receive(message: Uint8Array): void {
    const link = this.#link;
    if (link === undefined || this.#isEnded) return;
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
      // End it asynchronously, because the sending step would continue on a closed connection.
      queueMicrotask(() => this.end(codes.slowReader, "it does not read what it is sent"));
    }
    if (this.#flushing) return;
    this.#flushing = true;
    // Frames sent in the same step are batched into shared messages.
    queueMicrotask(() => {
      this.#flushing = false;
      this.#flush();
    });
  }

  #flush(): void {
    while (!this.#isEnded && this.#socket.waitingBytes < highWaterBytes) {
      const message = this.#cutter.take();
      if (message === undefined) return;
      this.#socket.send(message);
    }
  }

  /** Sends the closing frame if the buffer has room, then closes the socket. */
  #flushAndClose(): void {
    this.#flush();
    this.#socket.close();
  }

  #onPathChange(way: "found" | "lost"): void {
    if (way === "found") {
      this.#lostAtMs = undefined;
      this.#canSignalSinceMs = undefined;
      this.#retryAtMs = Number.POSITIVE_INFINITY;
    }
    // In a manual exchange, connectivity checks fail until the answer has been entered.
    else if (this.#link !== undefined || !this.#options.isByHand) {
      this.#lostAtMs ??= this.#options.env.clock.now();
      this.#retryPath();
    }
    this.#options.host.onChanged();
  }

  #failed(error: unknown): void {
    this.end(codes.unavailable, `the browser refused: ${String(error)}`);
  }

  #onSocketClosed(reason: string): void {
    if (this.#link !== undefined) this.#link.connection.wireClosed(codes.goingAway, reason);
    else {
      this.#finish({ by: "wire", code: codes.goingAway, detail: reason, retryAfterMs: 0 });
    }
  }

  #finish(end: Ending): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#socket.close();
    this.#options.host.onEnded(this, end);
  }
}

const busyForMs = 60_000;
