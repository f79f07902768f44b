/**
 * Handles key rotations (docs/protocol/keys.md). An owner uploads the new access certificate with
 * the new keys encrypted for members' devices. From then on only the new keys open the space. A
 * device with older keys receives the rotations that it missed, and nothing else.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isRefusal, type Refusal, refused } from "@skein/shared/log/refusal.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  type AccessStatement,
  parseAccessCertificate,
} from "@skein/shared/protocol/access-certificate.ts";
import {
  certificateHash,
  checkCertificates,
  checkEarlierHello,
  type EarlierHello,
  type HelloContext,
} from "@skein/shared/protocol/access.ts";
import { keyReplyVersion } from "@skein/shared/protocol/key-reply.ts";
import { parseRotation, verifyRotation } from "@skein/shared/protocol/rotation.ts";
import { isRemembered, rememberCertificates } from "./certificate-history.ts";
import { collectKeyReplies, storeKeyReply } from "./key-replies.ts";
import type { CommandContext } from "./commands.ts";

/** Verifies and stores a rotation. `news` is true if it changed the space's keys. */
export async function takeRotation(
  { store, suite }: CommandContext,
  space: SpaceTag,
  bytes: Uint8Array,
): Promise<{ readonly news: boolean } | Refusal> {
  if (bytes[0] === keyReplyVersion) return storeKeyReply({ store, suite }, space, bytes);
  const rotation = await verifyRotation(suite, space, bytes);
  if (isRefusal(rotation)) return rotation;
  const { certificates } = rotation;
  const first = parseAccessCertificate(certificates[0] ?? new Uint8Array());
  const known = await store.certificate(space);
  if (isMalformed(first) || known === undefined)
    return refused("foreign", "the relay does not know this space");
  // A reply to a key request ends at the stored certificate, and may skip some on the way.
  const isReply = newestOf(suite, bytes) === toHex(known.hash);
  const chain = isReply ? certificates.slice(-1) : certificates;
  const judged = await checkCertificates(suite, space, chain, known);
  if (judged.kind === "refused") return refused("foreign", judged.words);
  const { certificate, news } = judged;
  const next = certificateHash(suite, first);
  const change = { previous: first.previous, next, bytes, before: known.hash, certificate };
  // Another owner may have rotated the keys during verification.
  if (!(await store.putRotation(space, change)))
    return refused("foreign", "the keys have just changed");
  // The keys have changed, so sessions must end even if this fails.
  if (news) await rememberCertificates({ store, suite }, space, chain).catch(() => undefined);
  return { news };
}

export interface Earlier extends EarlierHello {
  /** The rotations that lead from the device's certificates to others, the furthest first. */
  readonly rotations: readonly Uint8Array[];
}

/** Finds the rotations that a device has missed. Undefined if its keys were never valid. */
export async function readEarlier(
  { store, suite }: CommandContext,
  context: HelloContext,
): Promise<Earlier | undefined> {
  const { tag } = context.hello;
  const isKnown = async (hash: Uint8Array): Promise<boolean> =>
    (await isRemembered({ store, suite }, tag, hash)) ||
    (await store.rotations(tag, hash)).length > 0;
  const earlier = await checkEarlierHello(suite, context, isKnown);
  if (earlier === undefined) return undefined;
  // A device can learn of a certificate from the log without getting its keys, so check what
  // follows each certificate that it presented.
  const shown = new Set(earlier.certificates.map(({ hash }) => toHex(hash)));
  const rotations: Uint8Array[] = [];
  const { known } = context;
  // After a rotation every device reconnects, and has nothing to skip.
  if (known !== undefined && known.n > (earlier.certificates[0]?.n ?? 0) + 1) {
    for (const { id } of earlier.replicas) {
      const replies = await collectKeyReplies({ store, suite }, tag, known, id);
      rotations.push(...replies.filter((bytes) => newestOf(suite, bytes) === toHex(known.hash)));
    }
  }
  for (const { hash } of earlier.certificates) {
    const following = await store.rotations(tag, hash);
    rotations.push(...following.filter((bytes) => !shown.has(newestOf(suite, bytes) ?? "")));
  }
  // A device reconnects after the first command that it can use.
  rotations.sort((a, b) => (lastOf(b)?.n ?? 0) - (lastOf(a)?.n ?? 0));
  return { ...earlier, rotations };
}

/** The last certificate in a stored rotation. */
function lastOf(bytes: Uint8Array): AccessStatement | undefined {
  const rotation = parseRotation(bytes);
  const last = isMalformed(rotation) ? undefined : rotation.certificates.at(-1);
  const certificate = last && parseAccessCertificate(last);
  return isMalformed(certificate) ? undefined : certificate;
}

/** The hexadecimal hash of the last certificate in a stored rotation. */
function newestOf(suite: VerifyingSuite, bytes: Uint8Array): string | undefined {
  const certificate = lastOf(bytes);
  return certificate && toHex(certificateHash(suite, certificate));
}
