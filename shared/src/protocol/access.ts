/**
 * Who may speak of a space at a relay (docs/protocol.md sections 3 and 7). An access certificate
 * names the keys; each is signed by the one before, and the space tag is the hash of the first, so a
 * relay that knows nothing but the tag can follow them. A hello proves, freshly for this connection
 * and this relay, that its sender holds a key of the newest certificate.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed, Malformed } from "../bytes/malformed.ts";
import type { Reader } from "../bytes/reader.ts";
import { Writer } from "../bytes/writer.ts";
import { bytesOfId, idBytes, type ReplicaId, spaceTag, type SpaceTag } from "../id/id.ts";
import { zeroHash } from "../log/chain.ts";
import { hashBytes, signatureBytes } from "../log/entry.ts";
import { publicKeyBytes, replicaIdOf } from "../log/replica-key.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { type Code, codes } from "./codes.ts";
import { limits } from "./limits.ts";
import type { Hello, Mode } from "./messages.ts";
import {
  accessCertificateVersion,
  accessCertificateBytes,
  accessSaltBytes,
  type AccessStatement,
  type AccessCertificate,
  parseAccessCertificate,
} from "./access-certificate.ts";

/** @public */
export {
  accessCertificateBytes,
  accessSaltBytes,
  type AccessStatement,
  type AccessCertificate,
  parseAccessCertificate,
} from "./access-certificate.ts";

/** What each side's `greet` contributes to a proof. */
export const accessNonceBytes = 16;

export const accessLabels = {
  space: "skein/space",
  /** Of a certificate's hash and of its signature. */
  certificate: "skein/access-certificate",
  access: "skein/access/1",
  replica: "skein/replica-proof/1",
} as const;

/** The byte of a mode in `hello` and in the proof of access. */
export const numberOfMode: Readonly<Record<Mode, number>> = { read: 1, write: 2 };

/** Throws `Malformed`, like every read inside a decoder. */
export function readMode(reader: Reader): Mode {
  const number = reader.u8();
  if (number === numberOfMode.read) return "read";
  if (number === numberOfMode.write) return "write";
  throw new Malformed(`mode ${number}`);
}

// Certificates

/** The 150 bytes that are hashed and signed. */
export const accessStatement = (statement: AccessStatement): Uint8Array<ArrayBuffer> =>
  writeStatement(new Writer(accessCertificateBytes - signatureBytes), statement).finish();

export const encodeAccessCertificate = (certificate: AccessCertificate): Uint8Array<ArrayBuffer> =>
  writeStatement(new Writer(accessCertificateBytes), certificate)
    .fixed(certificate.signature, signatureBytes)
    .finish();

export const certificateHash = (
  suite: VerifyingSuite,
  certificate: AccessStatement,
): Uint8Array<ArrayBuffer> => suite.hash(accessLabels.certificate, accessStatement(certificate));

/** The address of the space that certificate 0 founds. */
export const spaceTagOf = (suite: VerifyingSuite, first: AccessStatement): SpaceTag =>
  spaceTag(suite.hash(accessLabels.space, accessStatement(first)).subarray(0, idBytes.space));

/** Whether `certificate` is signed by the admin key of `previous`, or by its own for n = 0. */
const verifyCertificate = (
  suite: VerifyingSuite,
  certificate: AccessCertificate,
  previous: AccessStatement | undefined,
): Promise<boolean> =>
  suite.verify(
    (previous ?? certificate).adminKey,
    accessLabels.certificate,
    accessStatement(certificate),
    certificate.signature,
  );

/** Those that a hello shows: the newest, as far as they are held without a gap. */
export function shownCertificates(certificates: readonly Uint8Array[]): readonly Uint8Array[] {
  const shown: Uint8Array[] = [];
  let after = Number.NaN;
  for (const bytes of certificates.slice(-limits.certificatesMax).toReversed()) {
    const certificate = parseAccessCertificate(bytes);
    if (isMalformed(certificate) || (shown.length > 0 && certificate.n !== after - 1)) break;
    shown.unshift(bytes);
    after = certificate.n;
  }
  return shown;
}

export interface Refused {
  readonly kind: "refused";
  readonly code: Code;
  readonly words: string;
}

export type ChainVerdict =
  | { readonly kind: "valid"; readonly space: SpaceTag; readonly newest: AccessCertificate }
  | Refused;

/**
 * Judges the certificates of a space as somebody hands them on, from the first to the newest. Where there are
 * many those after the first may be left out: that the others belong to the same space is then the word of who
 * hands on the keys as well.
 */
export async function verifyCertificateChain(
  suite: VerifyingSuite,
  certificates: readonly Uint8Array[],
): Promise<ChainVerdict> {
  const [first, second] = certificates.map(parseAccessCertificate);
  const leavesOut = !isMalformed(first) && !isMalformed(second) && (second?.n ?? 0) > 1;
  const parts = leavesOut ? [certificates.slice(0, 1), certificates.slice(1)] : [certificates];
  let [space, newest]: [SpaceTag?, AccessCertificate?] = [];
  for (const part of parts) {
    const chain = readChain(suite, part);
    if ("kind" in chain) return chain;
    const [oldest, ...later] = chain.links;
    if (oldest === undefined || (space === undefined && oldest.certificate.n !== 0)) {
      return refuse.rootless;
    }
    const isHeld =
      space === undefined
        ? await signaturesHold(suite, chain.links, undefined)
        : await signaturesHold(suite, later, oldest.certificate);
    if (!isHeld) return refuse.forged;
    space ??= spaceTagOf(suite, oldest.certificate);
    newest = chain.newest.certificate;
  }
  return space && newest ? { kind: "valid", space, newest } : refuse.rootless;
}

// Proofs

export interface Transcript {
  /** What the initiator connected to, as an origin (scheme http or https). */
  readonly origin: string;
  readonly responderNonce: Uint8Array;
  readonly initiatorNonce: Uint8Array;
  readonly space: SpaceTag;
}

/** What the holder of the read or write key signs under `accessLabels.access`. */
export const accessProofMessage = (transcript: Transcript, mode: Mode): Uint8Array<ArrayBuffer> =>
  writeTranscript(transcript).u8(numberOfMode[mode]).finish();

/** What the holder of a replica key signs under `accessLabels.replica`. */
export const replicaProofMessage = (transcript: Transcript): Uint8Array<ArrayBuffer> =>
  writeTranscript(transcript).finish();

/** A certificate that was accepted once, as a responder keeps it. */
export interface KnownCertificate {
  readonly n: number;
  /** 214 bytes. */
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

export interface HelloContext {
  /** Where the responder was reached: one of its own origins, never what the initiator says. */
  readonly origin: string;
  readonly responderNonce: Uint8Array;
  readonly initiatorNonce: Uint8Array;
  /** Its bytes stay as they are until the verdict. */
  readonly hello: Hello;
  /** The newest certificate of the space that the responder has accepted. */
  readonly known?: KnownCertificate | undefined;
}

export interface AcceptedHello {
  readonly kind: "accepted";
  /** The newest shown, at least as new as the known one. */
  readonly certificate: KnownCertificate;
  /** It is newer than the known one: keep it. */
  readonly news: boolean;
  readonly mode: Mode;
  /** Those whose keys the initiator has proven. */
  readonly replicas: readonly { readonly id: ReplicaId; readonly publicKey: Uint8Array }[];
}

export type HelloVerdict = AcceptedHello | Refused;

/** Certificates that were shown and lead on from what is known, or are it. */
export interface AcceptedCertificates {
  readonly kind: "accepted";
  readonly certificate: KnownCertificate;
  /** It is newer than the known one. */
  readonly news: boolean;
}

export const isHelloRefusal = (verdict: HelloVerdict): verdict is Refused =>
  verdict.kind === "refused";

/**
 * Judges a hello. Cheap checks come first, signatures last and only those that are needed: one for
 * the access proof, one per replica, and one per certificate that the responder cannot know yet.
 * What is accepted is copied out of the frame. Costs at most 1 + certificatesMax + proofsMax
 * verifications.
 *
 * A certificate is believed if signatures lead to it from the known one, or, where none is known, from certificate
 * 0 of this very tag. Who shows a row that went another way before, as after two changes apart from each other, is
 * refused however long it is: whoever was removed by the one change may hold the keys of the other.
 */
export async function checkHello(
  suite: VerifyingSuite,
  context: HelloContext,
): Promise<HelloVerdict> {
  const { hello } = context;
  const chain = readChain(suite, hello.certificates);
  if ("kind" in chain) return chain;
  const { newest } = chain;
  const known = context.known && readKnown(suite, context.known.bytes);
  if (known && isBehind(newest, known)) return refuse.outdated;
  const trusted = trustedPart(suite, hello.tag, chain, known);
  if (trusted === undefined) return refuse.rootless;

  const { origin, responderNonce, initiatorNonce } = context;
  const transcript = { origin, responderNonce, initiatorNonce, space: hello.tag };
  const { readKey, writeKey } = newest.certificate;
  const proven = await suite.verify(
    hello.mode === "write" ? writeKey : readKey,
    accessLabels.access,
    accessProofMessage(transcript, hello.mode),
    hello.proof,
  );
  if (!proven) return refuse.unproven;
  if (!(await signaturesHold(suite, trusted.unproven, trusted.parent))) return refuse.forged;

  const replicas = await provenReplicas(suite, transcript, hello);
  if (replicas === undefined) return refuse.unprovenReplica;
  const { certificate, bytes, hash } = newest;
  // Of the known one only the kept bytes were ever verified, signature included.
  const isKnown = known !== undefined && equalBytes(known.hash, hash);
  return {
    kind: "accepted",
    certificate:
      isKnown && context.known ? context.known : { n: certificate.n, bytes: bytes.slice(), hash },
    news: !isKnown,
    mode: hello.mode,
    replicas,
  };
}

/** Judges certificates by themselves, by the rules of `checkHello`. */
export async function checkCertificates(
  suite: VerifyingSuite,
  tag: SpaceTag,
  certificates: readonly Uint8Array[],
  known: KnownCertificate,
): Promise<AcceptedCertificates | Refused> {
  const chain = readChain(suite, certificates);
  if ("kind" in chain) return chain;
  const before = readKnown(suite, known.bytes);
  if (isBehind(chain.newest, before)) return refuse.outdated;
  const trusted = trustedPart(suite, tag, chain, before);
  if (trusted === undefined) return refuse.rootless;
  if (!(await signaturesHold(suite, trusted.unproven, trusted.parent))) return refuse.forged;
  const { certificate, bytes, hash } = chain.newest;
  const news = !equalBytes(hash, before.hash);
  return {
    kind: "accepted",
    certificate: news ? { n: certificate.n, bytes: bytes.slice(), hash } : known,
    news,
  };
}

/** Who holds keys of a certificate that is no longer the newest. */
export interface EarlierHello {
  /** What they have shown, newest first. */
  readonly certificates: readonly KnownCertificate[];
  readonly replicas: AcceptedHello["replicas"];
}

/** Whether that may be somebody who holds earlier keys, or those of a change that others did not follow. */
export const mayBeEarlier = (refused: Refused): boolean =>
  refused === refuse.outdated || refused === refuse.rootless;

/**
 * Of a hello that was refused (`mayBeEarlier`): whether its sender once could enter. Undefined if not.
 * @param isKnown whether a certificate of that hash was ever accepted for the space.
 */
export async function checkEarlierHello(
  suite: VerifyingSuite,
  { hello, ...context }: HelloContext,
  isKnown: (hash: Uint8Array) => Promise<boolean>,
): Promise<EarlierHello | undefined> {
  const chain = readChain(suite, hello.certificates);
  if ("kind" in chain) return undefined;
  const { links, newest } = chain;
  const transcript = { ...context, space: hello.tag };
  const { readKey, writeKey } = newest.certificate;
  const key = hello.mode === "write" ? writeKey : readKey;
  const message = accessProofMessage(transcript, hello.mode);
  if (!(await suite.verify(key, accessLabels.access, message, hello.proof))) return undefined;
  const replicas = await provenReplicas(suite, transcript, hello);
  if (replicas === undefined) return undefined;

  const trusted = trustedPart(suite, hello.tag, chain, undefined);
  let at = links.length - 1;
  while (trusted === undefined && at >= 0 && !(await isKnown(links[at]?.hash ?? zeroHash))) at--;
  if (trusted === undefined && at < 0) return undefined;
  const unproven = trusted?.unproven ?? links.slice(at + 1);
  const parent = trusted === undefined ? links[at]?.certificate : undefined;
  if (!(await signaturesHold(suite, unproven, parent))) return undefined;
  const shown = links.map(({ certificate, bytes, hash }) => ({ n: certificate.n, bytes, hash }));
  return { certificates: shown.toReversed(), replicas };
}

async function provenReplicas(
  suite: VerifyingSuite,
  transcript: Transcript,
  hello: Hello,
): Promise<AcceptedHello["replicas"] | undefined> {
  const replicas: { id: ReplicaId; publicKey: Uint8Array }[] = [];
  const message = replicaProofMessage(transcript);
  for (const { publicKey, proof } of hello.replicas) {
    if (!(await suite.verify(publicKey, accessLabels.replica, message, proof))) return undefined;
    replicas.push({ id: replicaIdOf(suite, publicKey), publicKey: publicKey.slice() });
  }
  return replicas;
}

const refuse = {
  outdated: { kind: "refused", code: codes.unproven, words: "keys have changed" },
  unproven: { kind: "refused", code: codes.unproven, words: "the proof of access is wrong" },
  unprovenReplica: { kind: "refused", code: codes.unproven, words: "a replica proof is wrong" },
  rootless: {
    kind: "refused",
    code: codes.unproven,
    words: "the certificates do not lead to this space",
  },
  forged: { kind: "refused", code: codes.unproven, words: "a certificate is not signed rightly" },
  broken: {
    kind: "refused",
    code: codes.unproven,
    words: "the certificates do not follow one another",
  },
} as const satisfies Record<string, Refused>;

// Chains

interface Link {
  readonly certificate: AccessCertificate;
  readonly bytes: Uint8Array;
  readonly hash: Uint8Array;
}

interface Chain {
  /** Never empty; each names the hash of the one before. */
  readonly links: readonly Link[];
  readonly newest: Link;
}

/** Reads certificates that follow one another, in the suite's own format. No signature is checked. */
function readChain(suite: VerifyingSuite, certificates: readonly Uint8Array[]): Chain | Refused {
  const links: Link[] = [];
  let newest: Link | undefined;
  for (const bytes of certificates) {
    const certificate = parseAccessCertificate(bytes);
    if (isMalformed(certificate)) {
      const code = certificate.fault === "version" ? codes.noCommonVersion : codes.malformed;
      return { kind: "refused", code, words: certificate.message };
    }
    if (certificate.suite !== suite.id) {
      const words = `suite ${certificate.suite} is not spoken here`;
      return { kind: "refused", code: codes.noCommonVersion, words };
    }
    if (!follows(certificate, newest)) return refuse.broken;
    newest = { certificate, bytes, hash: certificateHash(suite, certificate) };
    links.push(newest);
  }
  return newest === undefined ? refuse.rootless : { links, newest };
}

/** Whether `certificate` names `before` as the one it follows; of the first shown any name will do. */
function follows({ n, previous }: AccessCertificate, before: Link | undefined): boolean {
  if (n === 0) return before === undefined && equalBytes(previous, zeroHash);
  if (before === undefined) return true;
  return n === before.certificate.n + 1 && equalBytes(previous, before.hash);
}

function readKnown(suite: VerifyingSuite, bytes: Uint8Array): Link {
  const chain = readChain(suite, [bytes]);
  // It was accepted once: if it cannot be read now, the store gave back something else.
  if ("kind" in chain) throw new Error(`the known access certificate: ${chain.words}`);
  return chain.newest;
}

/** It is not newer than the known one, and is not that one either. */
const isBehind = (newest: Link, known: Link): boolean =>
  newest.certificate.n < known.certificate.n ||
  (newest.certificate.n === known.certificate.n && !equalBytes(newest.hash, known.hash));

interface Trust {
  /** Links whose signatures must still be checked, oldest first. */
  readonly unproven: readonly Link[];
  /** The one before them; undefined if they begin with certificate 0. */
  readonly parent: AccessStatement | undefined;
}

/**
 * Where the chain meets something that needs no signature: the known certificate, or where none is known
 * certificate 0, of which the space tag is the hash. Undefined if it meets none, and is about another space, leaves
 * a gap, or went another way before.
 */
function trustedPart(
  suite: VerifyingSuite,
  tag: SpaceTag,
  { links }: Chain,
  known: Link | undefined,
): Trust | undefined {
  const oldest = links[0];
  if (oldest === undefined) return undefined;
  const founding = oldest.certificate.n === 0;
  // The tag is asked for even where the known certificate would do: no chain may mix two spaces.
  if (founding && spaceTagOf(suite, oldest.certificate) !== tag) return undefined;
  if (known !== undefined) {
    const at = links.findLastIndex(({ hash }) => equalBytes(hash, known.hash));
    if (at >= 0) return { unproven: links.slice(at + 1), parent: links[at]?.certificate };
    if (equalBytes(oldest.certificate.previous, known.hash)) {
      return oldest.certificate.n === known.certificate.n + 1
        ? { unproven: links, parent: known.certificate }
        : undefined;
    }
  }
  return founding && known === undefined ? { unproven: links, parent: undefined } : undefined;
}

async function signaturesHold(
  suite: VerifyingSuite,
  links: readonly Link[],
  parent: AccessStatement | undefined,
): Promise<boolean> {
  let before = parent;
  for (const { certificate } of links) {
    if (!(await verifyCertificate(suite, certificate, before))) return false;
    before = certificate;
  }
  return true;
}

function writeStatement(writer: Writer, statement: AccessStatement): Writer {
  return writer
    .u8(accessCertificateVersion)
    .u8(statement.suite)
    .u32(statement.n)
    .fixed(statement.previous, hashBytes)
    .fixed(statement.salt, accessSaltBytes)
    .fixed(statement.readKey, publicKeyBytes)
    .fixed(statement.writeKey, publicKeyBytes)
    .fixed(statement.adminKey, publicKeyBytes);
}

function writeTranscript(transcript: Transcript): Writer {
  return new Writer()
    .text(transcript.origin)
    .fixed(transcript.responderNonce, accessNonceBytes)
    .fixed(transcript.initiatorNonce, accessNonceBytes)
    .raw(bytesOfId(transcript.space));
}
