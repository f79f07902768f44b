/**
 * A device's end of a relay connection. It proves access to each space with a signed `hello` frame,
 * opens the sync sessions, and retries spaces that the relay could not serve. One socket carries
 * all spaces.
 *
 * A relay accepts only a few hellos before one succeeds. Until then they are sent one at a time,
 * and spaces whose keys another member sent unasked wait.
 *
 *     per space:  asking ──welcome──▶ open ──leave──▶ waiting ──due──▶ asking
 *                   └──permanent leave──▶ refused
 */
import type { SigningKey, Suite } from "../crypto/suite.ts";
import type { Env } from "../env.ts";
import type { ReplicaId, SpaceTag } from "../id/id.ts";
import {
  accessLabels,
  accessProofMessage,
  replicaProofMessage,
  shownCertificates,
  type Transcript,
} from "../protocol/access.ts";
import { type Code, codes } from "../protocol/codes.ts";
import type { Frame, Hello, Mode } from "../protocol/messages.ts";
import type { BlobsAside } from "../sync/blob-requests.ts";
import {
  Connection,
  type ConnectionHost,
  type Ending,
  type Leave,
  type LogNumbers,
  newCounter,
  newLogNumbers,
  type Welcome,
  type Wire,
} from "../sync/connection.ts";
import type { Effects } from "../sync/effects.ts";
import type { Exchange } from "../sync/exchange.ts";
import { Retry, type RetryState } from "../sync/retry.ts";
import { Session } from "../sync/session.ts";
import { HelloPace } from "./hello-pace.ts";
import { SpaceWatches } from "./space-watches.ts";

/** The credentials that open a space at a relay. */
export interface SpaceAccess {
  readonly tag: SpaceTag;
  readonly mode: Mode;
  /** Oldest first. */
  readonly certificates: readonly Uint8Array[];
  readonly accessKey: SigningKey;
  readonly replica: ReplicaId;
  readonly replicaPublicKey: Uint8Array;
  readonly replicaKey: SigningKey;
  readonly exchange: Exchange;
  /** A key request, sent to connected members if these keys no longer open the space. */
  readonly keyRequest?: Uint8Array;
  /** The keys were unsolicited and may be wrong. Too many failed first proofs end a connection. */
  readonly isUnasked?: boolean;
}

export interface LinkHost {
  onGreeted(link: RelayLink): void;
  onEnded(link: RelayLink, end: Ending): void;
  /** Called when a space is opened, refused or postponed. */
  onSpaceState(tag: SpaceTag): void;
  /** Reports the replicas that were connected to the relay when the session opened. */
  onPresent(session: Session, present: readonly ReplicaId[]): void;
  /** Called after a key change, with the message left for members (protocol/rotation.ts). */
  onRotation?(tag: SpaceTag, rotation: Uint8Array): void;
}

export interface LinkOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly wire: Wire;
  /** The origin that was used to connect to the relay, with the scheme http or https. */
  readonly origin: string;
  readonly durable: boolean;
  readonly effects: Effects;
  /** Optional access to a space's blobs outside this connection, over HTTP. */
  readonly blobsAside?: (access: SpaceAccess) => BlobsAside;
  readonly host: LinkHost;
}

export type Answer =
  | { readonly kind: "done" }
  | { readonly kind: "refused"; readonly code: Code; readonly detail: string };

type RequestFrame = Extract<Frame, { type: "invite" | "uninvite" | "command" }>;
type WithoutNumbers<F> = F extends RequestFrame ? Omit<F, "space" | "request"> : never;
/** A request that the relay confirms with `done`. The link adds the space and request numbers. */
export type RelayRequest = WithoutNumbers<RequestFrame>;

interface LinkedSpace {
  access: SpaceAccess;
  readonly wasRefused: boolean;
  /** The credentials that the last hello used. */
  shown: SpaceAccess | undefined;
  readonly number: number;
  readonly numbers: LogNumbers;
  readonly blobsAside: BlobsAside | undefined;
  retry: Retry;
  /** When the unanswered hello was started, if there is one. */
  askedAtMs: number | undefined;
  session: Session | undefined;
}

const requestTimeoutMs = 10_000;
/** A relay that does not answer a hello in this time is considered broken, and disconnected. */
const helloTimeoutMs = 30_000;

interface Request {
  readonly tag: SpaceTag;
  readonly deadlineMs: number;
  readonly done: (answer: Answer) => void;
}

export class RelayLink implements ConnectionHost {
  readonly connection: Connection;
  readonly watches: SpaceWatches;
  readonly #options: LinkOptions;
  readonly #pace: HelloPace;
  readonly #spaces = new Map<SpaceTag, LinkedSpace>();
  readonly #byNumber = new Map<number, LinkedSpace>();
  readonly #nextSpace = newCounter();
  readonly #nextLog = newCounter();
  readonly #requests = new Map<number, Request>();
  #nextRequest = 0;
  /** Whether the relay has accepted a proof on this connection. */
  #proven = false;

  constructor(options: LinkOptions) {
    this.#options = options;
    const { env, wire, durable } = options;
    this.connection = new Connection({
      env,
      wire,
      host: this,
      party: "device",
      initiator: true,
      durable,
    });
    this.#pace = new HelloPace(env.clock);
    this.watches = new SpaceWatches({
      ...options,
      connection: this.connection,
      pace: this.#pace,
      nextNumber: this.#nextSpace,
    });
  }

  session(tag: SpaceTag): Session | undefined {
    return this.#spaces.get(tag)?.session;
  }

  stateOf(tag: SpaceTag): RetryState | undefined {
    return this.#spaces.get(tag)?.retry.state;
  }

  /** @param wasRefused on an earlier connection. */
  add(access: SpaceAccess, wasRefused: boolean = false): void {
    if (this.#spaces.has(access.tag)) return;
    const number = this.#nextSpace();
    const space: LinkedSpace = {
      access,
      wasRefused,
      shown: undefined,
      number,
      numbers: newLogNumbers(this.#nextLog),
      blobsAside: this.#options.blobsAside?.(access),
      retry: new Retry(this.#options.env),
      askedAtMs: undefined,
      session: undefined,
    };
    this.#spaces.set(access.tag, space);
    this.#byNumber.set(number, space);
    this.#sendDueHellos();
  }

  remove(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space === undefined) return;
    this.#spaces.delete(tag);
    // With a hello pending, the number stays reserved until the reply arrives.
    if (space.askedAtMs === undefined) this.#byNumber.delete(space.number);
    space.session?.leave(codes.closed, 0, "");
  }

  /** Replaces a space's credentials. If no session is open, they are tried immediately. */
  renew(access: SpaceAccess): void {
    const space = this.#spaces.get(access.tag);
    if (space === undefined) return;
    const { mode } = space.access;
    space.access = access;
    // A session's mode is fixed, so a new mode needs a new session.
    if (space.session !== undefined && mode !== access.mode) {
      space.session.leave(codes.closed, 0, "");
      space.session = undefined;
    }
    if (space.session === undefined) space.retry = new Retry(this.#options.env);
    this.#sendDueHellos();
  }

  /** Asks the relay to store or delete an invite, or to prune entries. */
  request(tag: SpaceTag, request: RelayRequest): Promise<Answer> {
    const session = this.#spaces.get(tag)?.session;
    if (session === undefined || session.isClosed) {
      return Promise.resolve({ kind: "refused", code: codes.unavailable, detail: "not connected" });
    }
    return new Promise((done) => {
      const number = this.#nextRequest++;
      const deadlineMs = this.#options.env.clock.now() + requestTimeoutMs;
      this.#requests.set(number, { tag, deadlineMs, done });
      this.connection.send({ ...request, space: session.mySpace, request: number });
    });
  }

  wakeAtMs(): number {
    let wake = Math.min(this.connection.wakeAtMs(), this.watches.wakeAtMs(), this.#pace.wakeAtMs());
    for (const { deadlineMs } of this.#requests.values()) wake = Math.min(wake, deadlineMs);
    for (const { askedAtMs } of this.#byNumber.values()) {
      if (askedAtMs !== undefined) wake = Math.min(wake, askedAtMs + helloTimeoutMs);
    }
    for (const { retry, askedAtMs, session } of this.#spaces.values()) {
      if (session?.left !== undefined) return this.#options.env.clock.now();
      if (retry.state.kind === "waiting" && askedAtMs === undefined && this.#pace.mayAsk) {
        wake = Math.min(wake, retry.state.untilMs);
      }
    }
    return wake;
  }

  tick(): void {
    const now = this.#options.env.clock.now();
    for (const [number, { deadlineMs, done }] of this.#requests) {
      if (now < deadlineMs) continue;
      this.#requests.delete(number);
      done({ kind: "refused", code: codes.deadline, detail: "the relay did not answer in time" });
    }
    this.connection.tick();
    this.#pace.tick();
    this.watches.tick();
    this.#retryClosedSessions();
    for (const { askedAtMs } of this.#byNumber.values()) {
      if (askedAtMs === undefined || now < askedAtMs + helloTimeoutMs) continue;
      return this.connection.end(codes.deadline, "the relay did not answer a hello");
    }
    this.#sendDueHellos();
  }

  // ConnectionHost

  onGreeted(): void {
    this.#options.host.onGreeted(this);
    this.#sendDueHellos();
  }

  onHello(connection: Connection, hello: Hello): void {
    connection.refuse(hello, codes.forbidden, 0, "a relay asks for no space");
  }

  onWelcome(connection: Connection, mySpace: number, welcome: Welcome): void {
    if (this.watches.onWelcome(mySpace, welcome)) return this.#sendDueHellos();
    const space = this.#byNumber.get(mySpace);
    if (space?.askedAtMs === undefined) {
      return connection.end(codes.outOfTurn, "welcome to a space nobody asked for");
    }
    space.askedAtMs = undefined;
    this.#pace.answered();
    this.#proven = true;
    // The credentials may have been renewed since, and the relay has granted the hello's mode.
    const access = space.shown ?? space.access;
    const session = new Session({
      connection,
      owner: access.exchange,
      tag: access.tag,
      mySpace,
      mode: access.mode,
      proven: new Set(),
      pushes: access.mode === "write" ? access.exchange.ownLogs : new Set(),
      mayAppend: true,
      logNumbers: space.numbers,
      ...(space.blobsAside && { blobsAside: space.blobsAside }),
      tellsNews: true,
    });
    access.exchange.join(session);
    connection.open(session, welcome.mySpace);
    const isCurrent = this.#spaces.get(access.tag) === space;
    if (isCurrent && access.mode === space.access.mode) {
      space.session = session;
      space.retry.connected();
      this.#options.host.onPresent(session, welcome.present);
      this.#options.host.onSpaceState(access.tag);
    } else {
      if (!isCurrent) this.#byNumber.delete(mySpace);
      session.leave(codes.closed, 0, "");
    }
    this.#sendDueHellos();
  }

  onLeave(_connection: Connection, mySpace: number, leave: Leave): void {
    if (this.watches.onLeave(mySpace, leave)) return this.#sendDueHellos();
    const space = this.#byNumber.get(mySpace);
    if (space === undefined) return;
    const wasOpen = space.askedAtMs === undefined;
    if (wasOpen) this.#failRequests(space.access.tag);
    else this.#pace.answered(leave);
    space.askedAtMs = undefined;
    space.session = undefined;
    const isCurrent = this.#spaces.get(space.access.tag) === space;
    const { access, shown } = space;
    if (isCurrent) {
      const keysChanged = leave.code === codes.unproven;
      // New keys arrived before the relay rejected the old ones, so retry immediately.
      if (keysChanged && shown !== access) space.retry = new Retry(this.#options.env);
      // Retry with the old keys. The relay replies with the rotation message, if it has one.
      else if (keysChanged && wasOpen) space.retry.ended({ ...leave, code: codes.goingAway });
      else {
        space.retry.ended(leave);
        if (keysChanged) this.#sendKeyRequest(space);
      }
      this.#options.host.onSpaceState(access.tag);
    } else this.#byNumber.delete(mySpace);
    this.#sendDueHellos();
  }

  onRotation(_connection: Connection, mySpace: number, rotation: Uint8Array): void {
    const space = this.#byNumber.get(mySpace);
    // Copy it, because the transport reuses the frame's buffer.
    if (space !== undefined) this.#options.host.onRotation?.(space.access.tag, rotation.slice());
  }

  onDone(_connection: Connection, request: number, code: Code | 0, detail: string): void {
    const waiting = this.#requests.get(request);
    this.#requests.delete(request);
    waiting?.done(code === 0 ? { kind: "done" } : { kind: "refused", code, detail });
  }

  onEnded(_connection: Connection, end: Ending): void {
    for (const { done } of this.#requests.values()) {
      done({ kind: "refused", code: codes.unavailable, detail: "the connection was lost" });
    }
    this.#requests.clear();
    for (const space of this.#spaces.values()) space.session = undefined;
    this.#options.host.onEnded(this, end);
  }

  /** Schedules a retry for sessions that this device closed because the relay exceeded a limit. */
  #retryClosedSessions(): void {
    for (const space of this.#spaces.values()) {
      const left = space.session?.left;
      if (left === undefined) continue;
      space.session = undefined;
      space.retry.ended(left);
      this.#options.host.onSpaceState(space.access.tag);
    }
  }

  #sendDueHellos(): void {
    if (this.connection.theirs === undefined) return;
    const goesFirst = ({ access, wasRefused, retry }: LinkedSpace) =>
      access.isUnasked !== true && !wasRefused && retry.state.kind !== "refused";
    const onlyFirst = !this.#proven && [...this.#spaces.values()].some(goesFirst);
    for (const space of this.#spaces.values()) {
      if (!this.#pace.mayAsk) return;
      if (space.session !== undefined || space.askedAtMs !== undefined || !space.retry.due)
        continue;
      if (onlyFirst && !goesFirst(space)) continue;
      const [anyAsked, sameAsked] = this.#unanswered(space.access.tag);
      if (anyAsked && !this.#proven) return;
      // The reply to an earlier hello for the space would be mistaken for the reply to this one.
      if (!sameAsked && !this.watches.isAsking(space.access.tag)) this.#sendHello(space);
    }
    this.watches.askDue();
  }

  #sendHello(space: LinkedSpace): void {
    space.askedAtMs = this.#options.env.clock.now();
    space.shown = space.access;
    this.#pace.asked();
    this.#options.effects.start(this.#signHello(space), (hello) => this.connection.hello(hello));
  }

  /** Fails the pending requests of a session that has ended. */
  #failRequests(tag: SpaceTag): void {
    for (const [number, request] of this.#requests) {
      if (request.tag !== tag) continue;
      this.#requests.delete(number);
      request.done({ kind: "refused", code: codes.unavailable, detail: "the session has ended" });
    }
  }

  #sendKeyRequest({ number, access }: LinkedSpace): void {
    const { keyRequest: ephemeral, replicaPublicKey: publicKey } = access;
    if (ephemeral === undefined) return;
    this.connection.send({ type: "ephemeral", space: number, publicKey, ephemeral });
  }

  /** Whether any hello is unanswered, and whether one for that space is. */
  #unanswered(tag: SpaceTag): [any: boolean, same: boolean] {
    let any = false;
    for (const { askedAtMs, access } of this.#byNumber.values()) {
      if (askedAtMs === undefined) continue;
      if (access.tag === tag) return [true, true];
      any = true;
    }
    return [any, false];
  }

  async #signHello(space: LinkedSpace): Promise<Hello> {
    const { suite, origin } = this.#options;
    const { access } = space;
    const responderNonce = this.connection.theirs?.nonce;
    if (responderNonce === undefined) throw new Error("a hello cannot precede the greeting");
    const transcript: Transcript = {
      origin,
      responderNonce,
      initiatorNonce: this.connection.nonce,
      space: access.tag,
    };
    const [proof, replicaProof] = await Promise.all([
      suite.sign(
        access.accessKey,
        accessLabels.access,
        accessProofMessage(transcript, access.mode),
      ),
      suite.sign(access.replicaKey, accessLabels.replica, replicaProofMessage(transcript)),
    ]);
    return {
      type: "hello",
      space: space.number,
      tag: access.tag,
      mode: access.mode,
      // A relay that knows the space knows at least one of these certificates.
      certificates: shownCertificates(access.certificates),
      proof,
      replicas: [{ publicKey: access.replicaPublicKey, proof: replicaProof }],
    };
  }
}
