/**
 * A device's end of a connection to a relay: greets, proves access for each of its spaces, opens
 * their sessions, and asks again for spaces that the relay could not serve. One socket carries all
 * spaces of the device.
 *
 * Before one proof has held, a relay hears no more than a few hellos: until then they go one by one, and
 * spaces whose keys came unasked wait.
 *
 *   per space:  asking ──welcome──▶ open ──leave──▶ waiting ──due──▶ asking
 *                 └──leave for good──▶ refused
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
import { capabilities, type Frame, type Hello, type Mode } from "../protocol/messages.ts";
import type { BlobsAside } from "../sync/blob-line.ts";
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

/** What opens a space at a relay. */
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
  /** Where those keys open the space no more: said to whoever is there and can give others. */
  readonly plea?: Uint8Array;
  /** Its keys came unasked. They may be wrong, and a relay hangs up on who shows it too many of those first. */
  readonly isUnasked?: boolean;
}

export interface LinkHost {
  onGreeted(link: RelayLink): void;
  onEnded(link: RelayLink, end: Ending): void;
  /** A space was let in, refused or put off. */
  onSpaceState(tag: SpaceTag): void;
  /** Replicas that were at the relay when we came. */
  onPresent(session: Session, present: readonly ReplicaId[]): void;
  /** The space's keys are others now, and this is what was left for members (protocol/rotation.ts). */
  onRotation?(tag: SpaceTag, rotation: Uint8Array): void;
}

export interface LinkOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly wire: Wire;
  /** The relay's origin as it was connected to, with the scheme http or https. */
  readonly origin: string;
  readonly durable: boolean;
  readonly effects: Effects;
  /** How to ask the relay for blobs of a space beside the connection, if there is a way. */
  readonly blobsAside?: (access: SpaceAccess) => BlobsAside;
  readonly host: LinkHost;
}

export type Answer =
  | { readonly kind: "done" }
  | { readonly kind: "refused"; readonly code: Code; readonly detail: string };

type RequestFrame = Extract<Frame, { type: "invite" | "uninvite" | "truncate" }>;
type WithoutNumbers<F> = F extends RequestFrame ? Omit<F, "space" | "request"> : never;
/** What a relay answers by `done`, without the numbers that the link gives it. */
export type RelayRequest = WithoutNumbers<RequestFrame>;

interface LinkedSpace {
  access: SpaceAccess;
  /** Which of them the last hello has shown. */
  shown: SpaceAccess | undefined;
  readonly number: number;
  readonly numbers: LogNumbers;
  readonly blobsAside: BlobsAside | undefined;
  retry: Retry;
  /** Since when a hello is on its way or unanswered. */
  askedAtMs: number | undefined;
  session: Session | undefined;
}

const answerWithinMs = 10_000;
/** A relay that cannot say yes or no to a hello serves none of the spaces. */
const welcomeWithinMs = 30_000;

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
  /** The relay has let us into a space. */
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

  add(access: SpaceAccess): void {
    if (this.#spaces.has(access.tag)) return;
    const number = this.#nextSpace();
    const space: LinkedSpace = {
      access,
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
    this.#askDue();
  }

  remove(tag: SpaceTag): void {
    const space = this.#spaces.get(tag);
    if (space === undefined) return;
    this.#spaces.delete(tag);
    // What was asked is answered first: then the number is free.
    if (space.askedAtMs === undefined) this.#byNumber.delete(space.number);
    space.session?.leave(codes.closed, 0, "");
  }

  /** Other keys open the space. They are shown when the relay asks for them, or at once if it waits for some. */
  renew(access: SpaceAccess): void {
    const space = this.#spaces.get(access.tag);
    if (space === undefined) return;
    const { mode } = space.access;
    space.access = access;
    // What one may do there belongs to the session.
    if (space.session !== undefined && mode !== access.mode) {
      space.session.leave(codes.closed, 0, "");
      space.session = undefined;
    }
    if (space.session === undefined) space.retry = new Retry(this.#options.env);
    this.#askDue();
  }

  /** Puts an invite at the relay or takes it away, or orders it to let go of entries. */
  request(tag: SpaceTag, request: RelayRequest): Promise<Answer> {
    const session = this.#spaces.get(tag)?.session;
    if (session === undefined || session.isClosed) {
      return Promise.resolve({ kind: "refused", code: codes.unavailable, detail: "not connected" });
    }
    return new Promise((done) => {
      const number = this.#nextRequest++;
      const deadlineMs = this.#options.env.clock.now() + answerWithinMs;
      this.#requests.set(number, { tag, deadlineMs, done });
      this.connection.send({ ...request, space: session.mySpace, request: number });
    });
  }

  wakeAtMs(): number {
    let wake = Math.min(this.connection.wakeAtMs(), this.watches.wakeAtMs(), this.#pace.wakeAtMs());
    for (const { deadlineMs } of this.#requests.values()) wake = Math.min(wake, deadlineMs);
    for (const { askedAtMs } of this.#byNumber.values()) {
      if (askedAtMs !== undefined) wake = Math.min(wake, askedAtMs + welcomeWithinMs);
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
    this.#noticeLeft();
    for (const { askedAtMs } of this.#byNumber.values()) {
      if (askedAtMs === undefined || now < askedAtMs + welcomeWithinMs) continue;
      return this.connection.end(codes.deadline, "the relay did not answer a hello");
    }
    this.#askDue();
  }

  // ConnectionHost

  onGreeted(): void {
    this.#options.host.onGreeted(this);
    this.#askDue();
  }

  onHello(connection: Connection, hello: Hello): void {
    connection.refuse(hello, codes.forbidden, 0, "a relay asks for no space");
  }

  onWelcome(connection: Connection, mySpace: number, welcome: Welcome): void {
    if (this.watches.onWelcome(mySpace, welcome)) return this.#askDue();
    const space = this.#byNumber.get(mySpace);
    if (space?.askedAtMs === undefined) {
      return connection.end(codes.outOfTurn, "welcome to a space nobody asked for");
    }
    space.askedAtMs = undefined;
    this.#pace.answered();
    this.#proven = true;
    const { access } = space;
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
    if (this.#spaces.get(access.tag) === space) {
      space.session = session;
      space.retry.connected();
      this.#options.host.onPresent(session, welcome.present);
      this.#options.host.onSpaceState(access.tag);
    } else {
      this.#byNumber.delete(mySpace);
      session.leave(codes.closed, 0, "");
    }
    this.#askDue();
  }

  onLeave(_connection: Connection, mySpace: number, leave: Leave): void {
    if (this.watches.onLeave(mySpace, leave)) return this.#askDue();
    const space = this.#byNumber.get(mySpace);
    if (space === undefined) return;
    const wasIn = space.askedAtMs === undefined;
    if (wasIn) this.#giveUpOn(space.access.tag);
    else this.#pace.answered(leave);
    space.askedAtMs = undefined;
    space.session = undefined;
    const isCurrent = this.#spaces.get(space.access.tag) === space;
    const { access, shown } = space;
    if (isCurrent) {
      const keysChanged = leave.code === codes.unproven;
      // The new ones have come sooner than the relay's word that the old ones are over.
      if (keysChanged && shown !== access) space.retry = new Retry(this.#options.env);
      // Whoever asks once more is given what there is of them.
      else if (keysChanged && wasIn) space.retry.ended({ ...leave, code: codes.goingAway });
      else {
        space.retry.ended(leave);
        if (keysChanged) this.#plead(space);
      }
      this.#options.host.onSpaceState(access.tag);
    } else this.#byNumber.delete(mySpace);
    this.#askDue();
  }

  onRotation(_connection: Connection, mySpace: number, rotation: Uint8Array): void {
    const space = this.#byNumber.get(mySpace);
    // The frame's buffer is the transport's.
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

  /** Spaces that we left ourselves, since the relay sent what goes beyond a limit: asked again later. */
  #noticeLeft(): void {
    for (const space of this.#spaces.values()) {
      const left = space.session?.left;
      if (left === undefined) continue;
      space.session = undefined;
      space.retry.ended(left);
      this.#options.host.onSpaceState(space.access.tag);
    }
  }

  #askDue(): void {
    if (this.connection.theirs === undefined) return;
    const goesFirst = ({ access, retry }: LinkedSpace) =>
      access.isUnasked !== true && retry.state.kind !== "refused";
    const onlyFirst = !this.#proven && [...this.#spaces.values()].some(goesFirst);
    for (const space of this.#spaces.values()) {
      if (!this.#pace.mayAsk) return;
      if (space.session !== undefined || space.askedAtMs !== undefined || !space.retry.due)
        continue;
      if (onlyFirst && !goesFirst(space)) continue;
      const [anyAsked, sameAsked] = this.#unanswered(space.access.tag);
      if (anyAsked && !this.#proven) return;
      // The answer to an earlier hello for the space would be taken for the answer to this one.
      if (!sameAsked && !this.watches.isAsking(space.access.tag)) this.#ask(space);
    }
    this.watches.askDue();
  }

  #ask(space: LinkedSpace): void {
    space.askedAtMs = this.#options.env.clock.now();
    space.shown = space.access;
    this.#pace.asked();
    this.#options.effects.start(this.#signHello(space), (hello) => this.connection.hello(hello));
  }

  /** What was asked in a session that has ended is heard by nobody. */
  #giveUpOn(tag: SpaceTag): void {
    for (const [number, request] of this.#requests) {
      if (request.tag !== tag) continue;
      this.#requests.delete(number);
      request.done({ kind: "refused", code: codes.unavailable, detail: "the session has ended" });
    }
  }

  #plead({ number, access }: LinkedSpace): void {
    const { plea: whisper, replicaPublicKey: publicKey } = access;
    if (whisper === undefined || !this.connection.theyCan(capabilities.rotations)) return;
    this.connection.send({ type: "whisper", space: number, publicKey, whisper });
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
    if (responderNonce === undefined) throw new Error("a hello follows greet");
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
      // A relay that knows the space knows one of these.
      certificates: shownCertificates(access.certificates),
      proof,
      replicas: [{ publicKey: access.replicaPublicKey, proof: replicaProof }],
    };
  }
}
