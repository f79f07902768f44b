/**
 * Key checkpoints, by which an owner lets snapshots and devices drop the grants of superseded keys
 * (docs/design/key-checkpoints.md).
 *
 * Invariants:
 * 1. Only `epoch` operations change, and every certificate and its authors stay.
 * 2. Retiring in steps gives the same operations as retiring once at the end.
 */
import { concatBytes, equalBytes, toHex } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import type { RawOperation, Stamp } from "../crdt/crdt.ts";
import type { Suite } from "../crypto/suite.ts";
import { signatureBytes } from "../log/entry.ts";
import type { VerifyingSuite } from "../log/suite.ts";
import { accessCertificateBytes, parseAccessCertificate } from "../protocol/access-certificate.ts";
import { accessLabels } from "../protocol/access.ts";
import { certificatesIn, type ChainLink, linksOf } from "../protocol/certificate-chain.ts";
import { decodeEpoch, encodeEpoch, grantsToNobody, retiredGrant } from "./epoch-operation.ts";
import { membershipKinds } from "./membership-operation.ts";

const label = "skein/key-checkpoint/1";
/** The newest certificates keep their grants. A rotation has up to two, so three span two keys. */
const keptCertificates = 3;
const bridgesMax = 256;

type Operation = Stamp & RawOperation;

interface Checkpoint {
  readonly newest: ChainLink;
  readonly signature: Uint8Array;
  /** Certificates of the chain that no `epoch` operation has, concatenated. */
  readonly bridges: Uint8Array;
}

/**
 * @param admin the seed of the certificate's admin key.
 * @param unlogged its ancestors that no `epoch` operation has, oldest first.
 */
export async function signKeyCheckpoint(
  suite: Suite,
  newest: Pick<ChainLink, "bytes" | "hash">,
  admin: Uint8Array,
  unlogged: readonly Uint8Array[],
): Promise<RawOperation> {
  const { secret } = await suite.signingPairFromSeed(admin);
  const bridges = concatBytes(...unlogged.slice(-bridgesMax));
  const signature = await suite.sign(secret, label, concatBytes(newest.hash, bridges));
  const grant = { ...retiredGrant, encrypted: concatBytes(signature, bridges) };
  return { kind: membershipKinds.epoch, payload: encodeEpoch(newest.bytes, [grant]) };
}

/** Checks only the format. */
export function parseKeyCheckpoint(
  suite: VerifyingSuite,
  { kind, payload }: RawOperation,
): Checkpoint | undefined {
  if (kind !== membershipKinds.epoch || !grantsToNobody(payload)) return undefined;
  const epoch = decodeEpoch(payload);
  if (isMalformed(epoch)) return undefined;
  const [[newest], [grant]] = [linksOf(suite, [epoch.certificate]), epoch.grants];
  if (newest === undefined || grant === undefined) return undefined;
  const { encrypted } = grant;
  if (encrypted.length % accessCertificateBytes !== signatureBytes) return undefined;
  const signature = encrypted.subarray(0, signatureBytes);
  return { newest, signature, bridges: encrypted.subarray(signatureBytes) };
}

/**
 * Applies the checkpoints among a membership document's operations, which are in the total order.
 * Operations that do not change are returned as the same objects.
 */
export async function retireGrants<Op extends Operation>(
  suite: VerifyingSuite,
  operations: readonly Op[],
): Promise<readonly Op[]> {
  const checkpoints = operations.flatMap((each) => parseKeyCheckpoint(suite, each) ?? []);
  if (checkpoints.length === 0) return operations;
  const links: ChainLink[] = [];
  /** What retiring would make of each operation that it changes. Undefined deletes a repetition. */
  const changes = new Map<Op, { readonly hash: string; readonly to: Op | undefined }>();
  const announced = new Set<string>();
  for (const operation of operations) {
    const { id, kind, payload } = operation;
    const epoch = kind === membershipKinds.epoch ? decodeEpoch(payload) : undefined;
    const [link] = linksOf(suite, !epoch || isMalformed(epoch) ? [] : [epoch.certificate]);
    if (link === undefined) continue;
    links.push(link);
    // An operation that arrives later may be retired only through these bridges (invariant 2).
    if (parseKeyCheckpoint(suite, operation)?.bridges.length) continue;
    const [hash, name] = [toHex(link.hash), id.replica + toHex(link.bytes)];
    const retired = encodeEpoch(link.bytes, [retiredGrant]);
    if (announced.has(name)) changes.set(operation, { hash, to: undefined });
    else if (!equalBytes(payload, retired))
      changes.set(operation, { hash, to: { ...operation, payload: retired } });
    announced.add(name);
  }
  const logged = byHash(links);
  const inUse = new Set(Array.from(changes.values(), ({ hash }) => hash));
  for (const checkpoint of checkpoints.toReversed()) {
    for (const hash of await retiredBy(suite, checkpoint, logged, inUse)) inUse.delete(hash);
  }
  return operations.flatMap((operation) => {
    const change = changes.get(operation);
    return change === undefined || inUse.has(change.hash) ? [operation] : (change.to ?? []);
  });
}

/** A hash does not cover the signature, so a certificate can have copies with wrong ones. */
type Copies = ReadonlyMap<string, readonly ChainLink[]>;

const byHash = (links: readonly ChainLink[]): Copies =>
  Map.groupBy(links, ({ hash }) => toHex(hash));

/** The hashes that a checkpoint retires. It verifies only as far back as the oldest of `wanted`. */
async function retiredBy(
  suite: VerifyingSuite,
  { newest, signature, bridges }: Checkpoint,
  logged: Copies,
  wanted: ReadonlySet<string>,
): Promise<readonly string[]> {
  const statement = concatBytes(newest.hash, bridges);
  if (!(await isSignedBy(suite, newest, label, statement, signature))) return [];
  const bridging = byHash(linksOf(suite, certificatesIn(bridges)));
  const copiesOf = (hash: Uint8Array): readonly ChainLink[] =>
    [logged, bridging].flatMap((copies) => copies.get(toHex(hash)) ?? []);
  const line: ChainLink[] = [];
  for (let at: ChainLink | undefined = newest; at; at = copiesOf(at.previous)[0]) line.push(at);
  const oldest = line.findLastIndex(({ hash }) => wanted.has(toHex(hash)));
  const proven = [newest];
  for (const parent of line.slice(1, oldest + 1)) {
    if (!(await signsAny(suite, parent, copiesOf((proven.at(-1) ?? newest).hash)))) break;
    proven.push(parent);
  }
  return proven.slice(keptCertificates).map(({ hash }) => toHex(hash));
}

async function signsAny(
  suite: VerifyingSuite,
  parent: ChainLink,
  copies: readonly ChainLink[],
): Promise<boolean> {
  for (const { bytes } of copies) {
    const [statement, signature] = [bytes.slice(0, -signatureBytes), bytes.slice(-signatureBytes)];
    if (await isSignedBy(suite, parent, accessLabels.certificate, statement, signature))
      return true;
  }
  return false;
}

async function isSignedBy(
  suite: VerifyingSuite,
  { bytes }: ChainLink,
  purpose: string,
  message: Uint8Array,
  signature: Uint8Array,
): Promise<boolean> {
  const signer = parseAccessCertificate(bytes);
  return !isMalformed(signer) && suite.verify(signer.adminKey, purpose, message, signature);
}
