/**
 * One connection to a relay or device. It handles the greeting, the short numbers that stand for
 * spaces and logs, and liveness, and routes each frame to its session. Transports (WebSocket, data
 * channel, tab channel) only move bytes.
 *
 *   opened ──greet──▶ greeted ──bye / silence / malformed──▶ ended
 *
 * Invariants:
 * 1. `greet` must be the first frame, and must come only once.
 * 2. A number must be announced before use, or the connection ends. Frames for a space that was
 *    refused or left are ignored instead.
 * 3. Before its first valid proof, an initiator is limited to `unprovenBytesMax` bytes,
 *    `unprovenHellosMax` hellos and `proofDeadlineMs`.
 * 4. After `ended`, nothing is sent or handled. `end` is idempotent.
 */
import { SparseMap, SparseSet } from "../bytes/sparse.ts";
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { Env } from "../env.ts";
import type { EpochId, ReplicaId } from "../id/id.ts";
import { decodeFrame, encodeFrame } from "../protocol/codec.ts";
import { type Code, codeOfFault, codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import { capabilities, type Frame, type Hello, type Party } from "../protocol/messages.ts";
import { type OutdatedSide, outdatedSide, protocolVersion } from "../protocol/version.ts";
import type { Session } from "./session.ts";

/** The transport, which must deliver frames reliably and in order. */
export interface Wire {
  send(frame: Uint8Array): void;
  /** Closes after sending the queued frames. `code` is also the WebSocket close code. */
  close(code: Code): void;
  /** Whether this side wants the relay's heartbeats (docs/protocol.md 8.1). */
  readonly hearsBeats?: boolean;
  /** On a relay: the peer is a program outside a browser, whose errors reach a developer. */
  readonly isFromProgram?: boolean;
}

export type Greet = Extract<Frame, { type: "greet" }>;

export interface ConnectionHost {
  /** Called when the peer's greeting arrives. Spaces can be requested from then on. */
  onGreeted(connection: Connection): void;
  /** Called when the peer requests a space. Respond with `accept` or `refuse`, now or later. */
  onHello(connection: Connection, hello: Hello): void;
  /** Called when the peer admits us to a space. Create the session with `open`. */
  onWelcome(connection: Connection, mySpace: number, welcome: Welcome): void;
  /** Called when the peer refuses a space or ends its session. */
  onLeave(connection: Connection, mySpace: number, leave: Leave): void;
  onDone(connection: Connection, request: number, code: Code | 0, detail: string): void;
  /** Receives key rotations that this side missed. Without it, they are a protocol error. */
  onRotation?(connection: Connection, mySpace: number, rotation: Uint8Array): void;
  /** Receives an unstored message for a space that refused the peer. False if unexpected. */
  onOutsideEphemeral?(
    connection: Connection,
    ephemeral: Extract<Frame, { type: "ephemeral" }>,
  ): boolean;
  /** The last callback. `end.by` says which side, or the transport, ended the connection. */
  onEnded(connection: Connection, end: Ending): void;
}

export type Welcome = Extract<Frame, { type: "welcome" }>;
export type Leave = Extract<Frame, { type: "leave" }>;

export interface Ending {
  readonly by: "us" | "them" | "wire";
  readonly code: Code;
  /** 0 means the default delay for the code (codes.ts). */
  readonly retryAfterMs: number;
  readonly detail: string;
  /** Set if the two sides speak different protocol versions. */
  readonly outdated?: OutdatedSide;
}

/** How long to wait after a version mismatch, in addition to the backoff. */
const outdatedRetryMs = 2_000;

/** This side's short number for a log, and its entries' default epoch (key generation). */
export interface LogNumber {
  readonly log: number;
  readonly epoch: EpochId;
}

/** This side's numbers for the logs of one space. A relay shares them across all connections. */
export interface LogNumbers {
  /**
   * Returns the number for this log and epoch. Once the log has used up its numbers, returns the
   * last one, and entries must state their epoch.
   */
  numberOf(replica: ReplicaId, epoch: EpochId): LogNumber;
}

/**
 * The limit on numbers per log. Authors choose epoch ids freely, so a new epoch for every entry
 * could otherwise exhaust the aliases of every connection.
 */
const numbersPerLog = 4;

/** @param next returns a number that is unused on all connections that share these numbers. */
export function newLogNumbers(next: () => number): LogNumbers {
  const numbers = new Map<ReplicaId, LogNumber[]>();
  return {
    numberOf(replica, epoch) {
      const own = numbers.get(replica) ?? [];
      const known = own.find((each) => each.epoch === epoch);
      if (known !== undefined) return known;
      const last = own[numbersPerLog - 1];
      if (last !== undefined) return last;
      const fresh = { log: next(), epoch };
      numbers.set(replica, [...own, fresh]);
      return fresh;
    },
  };
}

export function newCounter(): () => number {
  let next = 0;
  return () => next++;
}

export interface ConnectionOptions {
  readonly env: Env;
  readonly wire: Wire;
  readonly host: ConnectionHost;
  readonly party: Party;
  /**
   * Whether this side dialled a relay, which need not prove (by signature) that it has the space's
   * keys. Between devices it is false on both sides, and each sends a proof (`prove`).
   */
  readonly initiator: boolean;
  /** Whether this side's store survives a restart. That of a private window does not. */
  readonly durable: boolean;
  /** This side is a relay that sends heartbeats to a peer that wants them. */
  readonly offersHeartbeats?: boolean;
}

/** The log that one of the peer's log numbers stands for. */
interface Alias {
  readonly session: Session;
  readonly replica: ReplicaId;
  readonly epoch: EpochId;
  readonly publicKey: Uint8Array;
}

type State =
  | { readonly kind: "opened" }
  | { readonly kind: "greeted"; readonly greet: Greet }
  | { readonly kind: "ended"; readonly end: Ending };

export class Connection {
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly #options: ConnectionOptions;
  #state: State = { kind: "opened" };
  // These duplicate `#options` and `#state`, as a relay reads them for every message.
  /** Undefined once the connection has ended. */
  #wire: Wire | undefined;
  #sendsHeartbeats = false;
  /** One per space. This is an array because most connections have only a few. */
  readonly #sessions: Session[] = [];
  readonly #leftTheirSpaces = new SparseSet<number>();
  readonly #aliases = new SparseMap<number, Alias>();
  /** The log numbers of spaces that were just left. Frames still in flight for them are ignored. */
  readonly #ignoredLogs = new SparseSet<number>();
  readonly #announced = new SparseMap<number, { session: Session; replica: ReplicaId }>();
  #proven = false;
  #unprovenBytes = 0;
  #hellos = 0;
  /** The number of hellos that await a response. Each may become a session. */
  #pendingHellos = 0;
  readonly #openedAtMs: number;
  #receivedAtMs: number;
  #pingedAtMs: number | undefined;
  /** The next ping token. Token 0 is reserved for liveness checks. */
  #nextProbe = 1;
  readonly #probes = new SparseMap<number, () => void>();

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.#wire = options.wire;
    this.nonce = options.env.random.bytes(16);
    this.#openedAtMs = options.env.clock.now();
    this.#receivedAtMs = this.#openedAtMs;
    this.#write({
      type: "greet",
      version: protocolVersion,
      party: options.party,
      durable: options.durable,
      nonce: this.nonce,
      capabilities: options.wire.hearsBeats === true ? capabilities.beats : 0,
    });
  }

  get env(): Env {
    return this.#options.env;
  }

  /** The peer's greeting. Undefined before it arrives and after the connection ends. */
  get theirs(): Greet | undefined {
    return this.#state.kind === "greeted" ? this.#state.greet : undefined;
  }

  get ended(): boolean {
    return this.#state.kind === "ended";
  }

  get sendsHeartbeats(): boolean {
    return this.#sendsHeartbeats;
  }

  get sessions(): IterableIterator<Session> {
    return this.#sessions.values();
  }

  // Called by the owner

  /** Requests a space under the number `hello.space`. */
  hello(hello: Hello): void {
    this.#write(hello);
  }

  /** Admits the peer to the space that it numbered `hello.space`. */
  accept(hello: Hello, session: Session, certificate: number, present: readonly ReplicaId[]): void {
    if (this.ended) return;
    this.#proven = true;
    this.#pendingHellos--;
    this.#closeSessionsUsing(session.mySpace, hello.space);
    this.#write({
      type: "welcome",
      yourSpace: hello.space,
      mySpace: session.mySpace,
      certificate,
      present,
    });
    this.#register(session, hello.space);
  }

  /** Accepts the peer's hello and replies with our own, which then awaits a welcome. */
  prove(own: Hello): void {
    this.#proven = true;
    this.#pendingHellos--;
    this.#write(own);
  }

  /** @param isProven whether the peer proved other keys of the space, which lifts the limits. */
  refuse(
    hello: Hello,
    code: Code,
    retryAfterMs: number,
    detail: string,
    isProven: boolean = false,
  ): void {
    if (isProven) this.#proven = true;
    // Only attempts without a valid proof count against the initiator.
    if (code !== codes.unproven) this.#hellos--;
    // A device with many spaces requests the next one, and must not hit the byte limit.
    if (code === codes.unavailable || code === codes.unknownSpace) this.#unprovenBytes = 0;
    this.#pendingHellos--;
    // A peer with keys of another epoch may send frames for the space before it sees this refusal.
    this.#leftTheirSpaces.add(hello.space);
    this.#write({ type: "leave", yourSpace: hello.space, code, retryAfterMs, detail });
  }

  /** Opens a session after the peer's `welcome`. */
  open(session: Session, theirSpace: number): void {
    if (this.ended) return;
    this.#closeSessionsUsing(session.mySpace, theirSpace);
    this.#register(session, theirSpace);
  }

  /** Ends the session of one space. The connection and its other sessions continue. */
  leave(session: Session, code: Code, retryAfterMs: number, detail: string): void {
    if (!this.#sessions.includes(session)) return;
    this.#write({ type: "leave", yourSpace: session.theirSpace, code, retryAfterMs, detail });
    this.#drop(session);
    session.closed();
  }

  /** Sends `bye` with the reason, and closes the connection. */
  end(code: Code, detail: string, retryAfterMs = 0): void {
    this.#sayBye({ by: "us", code, retryAfterMs, detail });
  }

  // Called by sessions

  send(frame: Frame): void {
    this.#write(frame);
  }

  /** Sends a frame that was encoded once for many connections. */
  sendEncoded(frame: Uint8Array): void {
    this.#wire?.send(frame);
  }

  /**
   * Calls `done` when the peer has read everything sent so far, unless the connection ends first.
   * Returns a function that cancels the wait.
   */
  whenRead(done: () => void): () => void {
    const token = this.#nextProbe++;
    if (!this.ended) this.#probes.set(token, done);
    this.#write({ type: "ping", token });
    return () => this.#probes.delete(token);
  }

  /** The number of pending `whenRead` calls. */
  get probes(): number {
    return this.#probes.size;
  }

  /** Returns this side's number for a log, and announces it to the peer if necessary. */
  announce(
    session: Session,
    replica: ReplicaId,
    epochOfBatch: EpochId,
    publicKey: Uint8Array,
  ): LogNumber {
    const number = session.logNumbers.numberOf(replica, epochOfBatch);
    const { log, epoch } = number;
    if (this.#announced.get(log)?.session !== session) {
      this.#announced.set(log, { session, replica });
      this.#write({ type: "alias", log, space: session.mySpace, replica, epoch, publicKey });
    }
    return number;
  }

  // Called by the transport

  receive(bytes: Uint8Array): void {
    if (this.ended) return;
    this.#receivedAtMs = this.env.clock.now();
    this.#pingedAtMs = undefined;
    if (bytes.length > limits.frameBytesMax) {
      this.end(
        codes.tooLarge,
        `frame of ${bytes.length} bytes, ${limits.frameBytesMax} are the most`,
      );
      return;
    }
    if (!this.#proven && !this.#options.initiator) {
      this.#unprovenBytes += bytes.length;
      if (this.#unprovenBytes > limits.unprovenBytesMax) {
        this.end(codes.unproven, "too many bytes before a valid proof of access");
        return;
      }
    }
    const frame = decodeFrame(bytes);
    if (isMalformed(frame)) this.end(codeOfFault(frame.fault), frame.message);
    else this.#handle(frame);
  }

  /** Called when the transport fails or the peer closes it without `bye`. */
  wireClosed(code: number, detail: string): void {
    const known = Object.values(codes).find((each) => each === code) ?? codes.goingAway;
    this.#finish({ by: "wire", code: known, retryAfterMs: 0, detail });
  }

  get heardAtMs(): number {
    return this.#receivedAtMs;
  }

  /** When `tick` must next be called, in ms on the clock of `env`. */
  wakeAtMs(): number {
    if (this.ended) return Number.POSITIVE_INFINITY;
    let wake = (this.#pingedAtMs ?? this.#receivedAtMs) + limits.pingAfterMs;
    wake = Math.min(wake, this.#receivedAtMs + limits.deadAfterMs);
    if (!this.#proven && !this.#options.initiator) {
      wake = Math.min(wake, this.#openedAtMs + limits.proofDeadlineMs);
    }
    for (const session of this.sessions) wake = Math.min(wake, session.wakeAtMs());
    return wake;
  }

  tick(): void {
    if (this.ended) return;
    const now = this.env.clock.now();
    if (
      !this.#proven &&
      !this.#options.initiator &&
      now >= this.#openedAtMs + limits.proofDeadlineMs
    ) {
      this.end(codes.deadline, "no valid proof of access in time");
      return;
    }
    if (now >= this.#receivedAtMs + limits.deadAfterMs) {
      this.end(codes.deadline, `silent for ${limits.deadAfterMs / 1000} s`);
      return;
    }
    if (now >= (this.#pingedAtMs ?? this.#receivedAtMs) + limits.pingAfterMs) {
      this.#pingedAtMs = now;
      this.#write({ type: "ping", token: 0 });
    }
    for (const session of [...this.sessions]) session.tick(now);
  }

  #handle(frame: Frame): void {
    if (frame.type === "greet") return this.#greeted(frame);
    if (this.#state.kind !== "greeted") {
      this.end(codes.outOfTurn, `${frame.type} before greet`);
      return;
    }
    const { host } = this.#options;
    switch (frame.type) {
      case "hello":
        return this.#hello(frame);
      case "welcome":
        return host.onWelcome(this, frame.yourSpace, frame);
      case "leave":
        return this.#left(frame);
      case "bye": {
        const { code, retryAfterMs, detail } = frame;
        this.#options.wire.close(codes.closed);
        return this.#finish({ by: "them", code, retryAfterMs, detail });
      }
      case "ping":
        return this.#write({ type: "pong", token: frame.token });
      case "pong":
        return this.#onPong(frame.token);
      case "done":
        return host.onDone(this, frame.request, frame.code, frame.detail);
      case "rotation":
        if (host.onRotation === undefined) return this.end(codes.outOfTurn, "nobody asked");
        return host.onRotation(this, frame.yourSpace, frame.rotation);
      case "alias":
        return this.#alias(frame);
      case "entry":
      case "entries": {
        const alias = this.#aliases.get(frame.log);
        if (alias === undefined) {
          if (this.#ignoredLogs.has(frame.log)) return;
          return this.end(codes.outOfTurn, "log number never announced");
        }
        return alias.session.onEntries(alias.replica, alias.epoch, alias.publicKey, frame);
      }
      case "stored":
        for (const { yourLog, seq } of frame.logs) {
          const announced = this.#announced.get(yourLog);
          if (announced === undefined)
            return this.end(codes.outOfTurn, "log number never announced");
          announced.session.onStored(announced.replica, seq);
        }
        return;
      default: {
        const session = this.#byTheirSpace(frame.space);
        if (session !== undefined) return session.onFrame(frame);
        if (frame.type === "ephemeral" && host.onOutsideEphemeral?.(this, frame) === true) return;
        if (this.#leftTheirSpaces.has(frame.space)) return;
        return this.end(codes.outOfTurn, "space number never announced");
      }
    }
  }

  #greeted(greet: Greet): void {
    if (this.#state.kind !== "opened") return this.end(codes.outOfTurn, "second greet");
    const outdated = outdatedSide(greet.version);
    if (outdated !== undefined) return this.#refuseVersion(greet.version, outdated);
    // A reflected nonce would let a hostile peer answer a challenge with our own proof.
    if (equalBytes(greet.nonce, this.nonce)) return this.end(codes.malformed, "nonce is ours");
    // The transport owns the frame's buffer, so retained bytes must be copied.
    this.#state = { kind: "greeted", greet: { ...greet, nonce: greet.nonce.slice() } };
    this.#sendsHeartbeats =
      this.#options.offersHeartbeats === true && (greet.capabilities & capabilities.beats) !== 0;
    this.#options.host.onGreeted(this);
  }

  #refuseVersion(theirs: number, outdated: OutdatedSide): void {
    const remedy =
      outdated === "remote" ? `Update Skein where version ${theirs} runs; its data is kept.` : "";
    const detail =
      `This ${this.#options.party} speaks protocol version ${protocolVersion}, not ${theirs}. ${remedy}`.trim();
    // Version 1 reads the greeting's format as our lowest version, and so waits for this `bye`.
    // It treats 4406 without a delay as final. Its programs then fail with the detail, but
    // its app would tell the user that they have lost access.
    const retryAfterMs = this.#options.wire.isFromProgram === true ? 0 : outdatedRetryMs;
    this.#sayBye({ by: "us", code: codes.noCommonVersion, retryAfterMs, detail, outdated });
  }

  #sayBye(end: Ending): void {
    if (this.ended) return;
    const { code, retryAfterMs, detail } = end;
    this.#write({ type: "bye", code, retryAfterMs, detail });
    this.#options.wire.close(code);
    this.#finish(end);
  }

  #hello(hello: Hello): void {
    this.#hellos++;
    if (!this.#proven && this.#hellos > limits.unprovenHellosMax) {
      return this.end(codes.unproven, "too many attempts without a valid proof of access");
    }
    if (this.#byTheirSpace(hello.space) !== undefined)
      return this.end(codes.outOfTurn, "space number in use");
    this.#pendingHellos++;
    if (this.#sessions.length + this.#pendingHellos > limits.spacesMax) {
      return this.refuse(hello, codes.tooLarge, 0, `${limits.spacesMax} spaces are the most`);
    }
    if (this.#leftTheirSpaces.size >= limits.aliasesMax) {
      return this.end(codes.tooLarge, "too many spaces, one after the other");
    }
    this.#options.host.onHello(this, hello);
  }

  #left(leave: Leave): void {
    const session = this.#byMySpace(leave.yourSpace);
    if (session !== undefined) {
      this.#drop(session);
      session.closed();
    }
    this.#options.host.onLeave(this, leave.yourSpace, leave);
  }

  #alias(frame: Extract<Frame, { type: "alias" }>): void {
    const session = this.#byTheirSpace(frame.space);
    if (this.#aliases.size + this.#ignoredLogs.size >= limits.aliasesMax) {
      return this.end(codes.tooLarge, "too many logs");
    }
    if (session === undefined) {
      if (!this.#leftTheirSpaces.has(frame.space)) {
        return this.end(codes.outOfTurn, "space number never announced");
      }
      this.#ignoredLogs.add(frame.log);
      return;
    }
    this.#ignoredLogs.delete(frame.log);
    if (this.#aliases.has(frame.log)) {
      return this.end(codes.outOfTurn, "log number announced twice");
    }
    if (!session.isReplicaKey(frame.replica, frame.publicKey)) {
      return this.end(codes.entryRefused, "replica id is not that of its key");
    }
    const { replica, epoch, publicKey } = frame;
    this.#aliases.set(frame.log, { session, replica, epoch, publicKey: publicKey.slice() });
    session.theirLogNumbers.set(replica, frame.log);
  }

  /** Finds a session by the peer's number for its space. */
  #byTheirSpace(space: number): Session | undefined {
    return this.#sessions.find(({ theirSpace }) => theirSpace === space);
  }

  #byMySpace(space: number): Session | undefined {
    return this.#sessions.find(({ mySpace }) => mySpace === space);
  }

  /** Closes any session that uses either number, since reusing one abandons its previous use. */
  #closeSessionsUsing(mySpace: number, theirSpace: number): void {
    for (const before of [this.#byMySpace(mySpace), this.#byTheirSpace(theirSpace)]) {
      if (before !== undefined) this.leave(before, codes.closed, 0, "opened again");
    }
  }

  #register(session: Session, theirSpace: number): void {
    session.theirSpace = theirSpace;
    this.#leftTheirSpaces.delete(theirSpace);
    this.#sessions.push(session);
    session.start();
  }

  #drop(session: Session): void {
    this.#sessions.splice(this.#sessions.indexOf(session), 1);
    // Ignore the frames still in flight for the session, and drop the aliases that refer to it.
    this.#leftTheirSpaces.add(session.theirSpace);
    for (const [log, alias] of this.#aliases.rows) {
      if (alias.session !== session) continue;
      this.#aliases.delete(log);
      this.#ignoredLogs.add(log);
    }
  }

  #write(frame: Frame): void {
    this.#wire?.send(encodeFrame(frame));
  }

  /** Handles a pong. Unknown tokens are ignored. */
  #onPong(token: number): void {
    const done = this.#probes.get(token);
    this.#probes.delete(token);
    done?.();
  }

  #finish(end: Ending): void {
    if (this.ended) return;
    this.#state = { kind: "ended", end };
    this.#wire = undefined;
    for (const session of this.#sessions.splice(0)) session.closed();
    this.#aliases.clear();
    this.#announced.clear();
    this.#probes.clear();
    this.#options.host.onEnded(this, end);
  }
}
