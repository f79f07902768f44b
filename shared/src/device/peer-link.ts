/**
 * A direct connection between two devices for one space (docs/protocol.md section 8.5). Each proves
 * to the other what it would prove to a relay: that it has a key of the newest access certificate,
 * and the expected replica key. Then an ordinary sync session runs.
 *
 *     offerer:   greeted ──hello──▶ asked ──their hello is valid, welcome──▶ open
 *     answerer:  greeted ──their hello is valid, hello──▶ proving ──welcome──▶ open
 *
 * Invariants:
 * 1. Before the peer is authenticated, only the space's tag and certificates are sent. A relay
 *    knows those too, and only members get through signalling.
 * 2. Any failure ends this connection with a code, and affects nothing else.
 * 3. Entries are accepted only from a peer that a relay would accept them from, or that is known to
 *    have write access. Old keys can open a connection, and demoted or removed members still have
 *    them.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Env } from "../env.ts";
import type { ReplicaId } from "../id/id.ts";
import { parseAccessCertificate } from "../protocol/access-certificate.ts";
import {
  accessLabels,
  accessProofMessage,
  certificateHash,
  checkHello,
  type HelloVerdict,
  isHelloRefusal,
  type KnownCertificate,
  replicaProofMessage,
  shownCertificates,
  type Transcript,
} from "../protocol/access.ts";
import { codes } from "../protocol/codes.ts";
import { limits } from "../protocol/limits.ts";
import type { Hello, Mode } from "../protocol/messages.ts";
import { Allowance } from "../sync/allowance.ts";
import {
  Connection,
  type ConnectionHost,
  type Ending,
  type Leave,
  newCounter,
  newLogNumbers,
  type Welcome,
  type Wire,
} from "../sync/connection.ts";
import type { Effects } from "../sync/effects.ts";
import { Session } from "../sync/session.ts";
import type { SpaceAccess } from "./link.ts";

export interface PeerLinkHost {
  /** Called when both sides are authenticated and the session is running. */
  onOpen(link: PeerLink, session: Session): void;
  /** The last callback for this link. */
  onEnded(link: PeerLink, end: Ending): void;
}

/** This device's current view of permissions, which may change during the connection. */
export interface Standing {
  /** Undefined if unknown. The peer's keys then decide. */
  mayWrite(replica: ReplicaId): boolean | undefined;
  newestCertificate(): Uint8Array | undefined;
}

/** The result of verifying the peer's hello. */
interface Proven {
  readonly mode: Mode;
  /** Our newest certificate that the peer's chain continues, and the one whose key the peer has. */
  readonly certificates: readonly Uint8Array[];
}

export interface PeerLinkOptions {
  readonly env: Env;
  readonly suite: Suite;
  readonly wire: Wire;
  readonly access: SpaceAccess;
  /** If absent, any peer that proves a write key may send entries. */
  readonly standing?: Standing | undefined;
  /** The replica that the peer must authenticate as. */
  readonly peer: ReplicaId;
  /** Whether this side made the WebRTC offer. That side sends the first hello. */
  readonly hasOffered: boolean;
  /** Identifies this data channel on both sides, so a proof cannot be replayed on another. */
  readonly channel: string;
  readonly durable: boolean;
  /** The frame rate limit, shared by successive connections to that device. */
  readonly frames: Allowance;
  readonly effects: Effects;
  readonly host: PeerLinkHost;
}

/** A connection carries one space. */
const spaceNumber = 0;
/** The frame rate limit per device. It is far above what a session needs, even to catch up. */
export const newFrameAllowance = (env: Env): Allowance =>
  new Allowance(env, { atOnce: 20_000, perSecond: 1_000 });

export class PeerLink implements ConnectionHost {
  readonly connection: Connection;
  readonly #options: PeerLinkOptions;
  readonly #openedAtMs: number;
  #hasHello = false;
  /** The peer's verified proof, set once this side has replied with its own. */
  #awaitsWelcomeOf: Proven | undefined;
  #session: Session | undefined;

  constructor(options: PeerLinkOptions) {
    this.#options = options;
    const { env, wire, durable } = options;
    this.#openedAtMs = env.clock.now();
    this.connection = new Connection({
      env,
      wire,
      host: this,
      party: "device",
      initiator: false,
      durable,
    });
  }

  /** Undefined until both sides are authenticated, and after the session closes. */
  get session(): Session | undefined {
    return this.#session?.isClosed === false ? this.#session : undefined;
  }

  receive(frame: Uint8Array): void {
    if (this.#options.frames.take() > 0) this.connection.receive(frame);
    else this.connection.end(codes.tooFast, "a flood of frames");
  }

  wakeAtMs(): number {
    const deadline = this.#session === undefined ? this.#deadlineMs : Number.POSITIVE_INFINITY;
    return Math.min(this.connection.wakeAtMs(), this.connection.ended ? Infinity : deadline);
  }

  tick(): void {
    this.connection.tick();
    const isLate = this.#options.env.clock.now() >= this.#deadlineMs;
    if (this.#session === undefined && isLate) {
      this.connection.end(codes.deadline, "no proof and no welcome in time");
    }
    const left = this.#session?.left;
    if (left !== undefined) this.connection.end(left.code, left.detail, left.retryAfterMs);
  }

  /** Twice the usual deadline, because both devices compute signatures and may be busy. */
  get #deadlineMs(): number {
    return this.#openedAtMs + 2 * limits.proofDeadlineMs;
  }

  // ConnectionHost

  onGreeted(connection: Connection): void {
    if (connection.theirs?.party !== "device") {
      return connection.end(codes.forbidden, "a relay does not call");
    }
    if (this.#options.hasOffered) {
      this.#options.effects.start(this.#signHello(), (hello) => connection.hello(hello));
    }
  }

  onHello(connection: Connection, hello: Hello): void {
    const { suite, access, effects } = this.#options;
    if (this.#hasHello || hello.tag !== access.tag) {
      return connection.end(codes.outOfTurn, "one space, and one hello");
    }
    // Copy it, because the transport reuses the frame's buffer.
    const kept = copyOf(hello);
    this.#hasHello = true;
    const known = commonCertificate(suite, access.certificates, kept.certificates);
    const checking = checkHello(suite, { ...this.#transcript("theirs"), hello: kept, known });
    effects.start(checking, (verdict) => this.#onHelloChecked(kept, known, verdict));
  }

  onWelcome(connection: Connection, _mySpace: number, welcome: Welcome): void {
    // This also rejects a welcome that arrives while the peer's hello is still being verified.
    const proven = this.#awaitsWelcomeOf;
    if (proven === undefined || this.#session !== undefined) {
      return connection.end(codes.outOfTurn, "a welcome that nobody asked for");
    }
    const session = this.#newSession(proven);
    connection.open(session, welcome.mySpace);
    this.#opened(session);
  }

  onLeave(connection: Connection, _mySpace: number, { code, retryAfterMs, detail }: Leave): void {
    connection.end(code, detail, retryAfterMs);
  }

  /** `done` replies to requests that only relays receive, so it is a protocol error here. */
  onDone(connection: Connection): void {
    connection.end(codes.outOfTurn, "an answer to no question");
  }

  onEnded(_connection: Connection, end: Ending): void {
    this.#options.host.onEnded(this, end);
  }

  #onHelloChecked(hello: Hello, known: KnownCertificate, verdict: HelloVerdict): void {
    const { peer, effects, hasOffered } = this.#options;
    const { connection } = this;
    if (connection.ended) return;
    if (isHelloRefusal(verdict)) return connection.end(verdict.code, verdict.words);
    if (verdict.replicas.length !== 1 || verdict.replicas[0]?.id !== peer) {
      return connection.end(codes.unproven, "it is another device than was expected");
    }
    const proven = { mode: verdict.mode, certificates: [known.bytes, verdict.certificate.bytes] };
    if (!hasOffered) {
      return effects.start(this.#signHello(), (own) => {
        this.#awaitsWelcomeOf = proven;
        connection.prove(own);
      });
    }
    const session = this.#newSession(proven);
    connection.accept(hello, session, verdict.certificate.n, []);
    this.#opened(session);
  }

  #opened(session: Session): void {
    this.#session = session;
    this.#options.host.onOpen(this, session);
  }

  #newSession({ mode: theirMode, certificates }: Proven): Session {
    const { access, peer, standing } = this.#options;
    const hasNewest = (newest: Uint8Array | undefined) =>
      newest !== undefined && certificates.some((each) => equalBytes(each, newest));
    const session = new Session({
      connection: this.connection,
      owner: access.exchange,
      tag: access.tag,
      mySpace: spaceNumber,
      mode: theirMode,
      proven: new Set([peer]),
      pushes: access.mode === "write" ? access.exchange.ownLogs : new Set(),
      mayAppend: theirMode === "write",
      isHeeded: () =>
        !standing || (standing.mayWrite(peer) ?? hasNewest(standing.newestCertificate())),
      logNumbers: newLogNumbers(newCounter()),
      tellsNews: true,
    });
    access.exchange.join(session);
    return session;
  }

  /** Each side signs the other's nonce first, so a proof cannot be reflected back. */
  #transcript(prover: "ours" | "theirs"): Transcript {
    const { access, channel } = this.#options;
    const theirs = this.connection.theirs?.nonce;
    if (theirs === undefined) throw new Error("a proof cannot precede the greeting");
    const ours = this.connection.nonce;
    return {
      origin: channel,
      responderNonce: prover === "ours" ? theirs : ours,
      initiatorNonce: prover === "ours" ? ours : theirs,
      space: access.tag,
    };
  }

  async #signHello(): Promise<Hello> {
    const { suite, access } = this.#options;
    const { accessKey, replicaKey, mode, tag } = access;
    const certificates = shownCertificates(access.certificates);
    const transcript = this.#transcript("ours");
    const [proof, replicaProof] = await Promise.all([
      suite.sign(accessKey, accessLabels.access, accessProofMessage(transcript, mode)),
      suite.sign(replicaKey, accessLabels.replica, replicaProofMessage(transcript)),
    ]);
    const replicas = [{ publicKey: access.replicaPublicKey, proof: replicaProof }];
    return { type: "hello", space: spaceNumber, tag, mode, certificates, proof, replicas };
  }
}

/**
 * Our newest certificate that the peer's chain continues, or else our newest. Keys may have rotated
 * at a relay that only one side has reached. Former members are excluded by identity instead.
 */
function commonCertificate(
  suite: Suite,
  ours: readonly Uint8Array[],
  theirs: readonly Uint8Array[],
): KnownCertificate {
  const known = ours.map((bytes) => {
    const certificate = parseAccessCertificate(bytes);
    if (isMalformed(certificate)) throw new Error("a stored access certificate is malformed");
    return { n: certificate.n, bytes, hash: certificateHash(suite, certificate) };
  });
  const names = theirs.flatMap((bytes) => {
    const certificate = parseAccessCertificate(bytes);
    return isMalformed(certificate)
      ? []
      : [certificate.previous, certificateHash(suite, certificate)];
  });
  const common = known.findLast(({ hash }) => names.some((name) => equalBytes(name, hash)));
  const newest = common ?? known.at(-1);
  if (newest === undefined) throw new Error("the space has no access certificate");
  return newest;
}

const copyOf = (hello: Hello): Hello => ({
  ...hello,
  certificates: hello.certificates.map((each) => each.slice()),
  proof: hello.proof.slice(),
  replicas: hello.replicas.map(({ publicKey, proof }) => ({
    publicKey: publicKey.slice(),
    proof: proof.slice(),
  })),
});
