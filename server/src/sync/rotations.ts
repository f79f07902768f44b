/**
 * Changes of a space's keys (docs/protocol.md section 9.1): an owner brings the new access certificate with
 * what the members' devices are given; from then on only the new keys open the space, and whoever comes with
 * earlier ones gets what came since, and nothing else.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isRefusal, type Refusal, refused } from "@skein/shared/log/refusal.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import {
  certificateHash,
  checkCertificates,
  checkEarlierHello,
  type EarlierHello,
  type HelloContext,
  parseAccessCertificate,
} from "@skein/shared/protocol/access.ts";
import { parseRotation, verifyRotation } from "@skein/shared/protocol/rotation.ts";
import type { OrderDesk } from "./truncation.ts";

/** Whether the space has other keys now than before. */
export async function takeRotation(
  { store, suite }: OrderDesk,
  space: SpaceTag,
  bytes: Uint8Array,
): Promise<{ readonly news: boolean } | Refusal> {
  const rotation = await verifyRotation(suite, space, bytes);
  if (isRefusal(rotation)) return rotation;
  const { certificates } = rotation;
  const first = parseAccessCertificate(certificates[0] ?? new Uint8Array());
  const known = await store.certificate(space);
  if (isMalformed(first) || known === undefined) return refused("foreign", "no such space");
  const judged = await checkCertificates(suite, space, certificates, known);
  if (judged.kind === "refused") return refused("foreign", judged.words);
  const { certificate, news } = judged;
  const next = certificateHash(suite, first);
  const change = { previous: first.previous, next, bytes, before: known.hash, certificate };
  // Another owner may have changed them while this was judged.
  return (await store.putRotation(space, change))
    ? { news }
    : refused("foreign", "the keys have just changed");
}

export interface Earlier extends EarlierHello {
  /** What leads on from their certificates to any that they have not shown, from the newest of them first. */
  readonly rotations: readonly Uint8Array[];
}

/** Undefined for who never could enter. */
export async function readEarlier(
  { store, suite }: OrderDesk,
  context: HelloContext,
): Promise<Earlier | undefined> {
  const { tag } = context.hello;
  const isKnown = async (hash: Uint8Array) => (await store.rotations(tag, hash)).length > 0;
  const earlier = await checkEarlierHello(suite, context, isKnown);
  if (earlier === undefined) return undefined;
  // Of a certificate that the log has told them of they may lack the keys, and what follows it they cannot open.
  const shown = new Set(earlier.certificates.map(({ hash }) => toHex(hash)));
  const rotations: Uint8Array[] = [];
  for (const { hash } of earlier.certificates) {
    const following = await store.rotations(tag, hash);
    rotations.push(...following.filter((bytes) => !shown.has(newestOf(suite, bytes) ?? "")));
  }
  return { ...earlier, rotations };
}

/** In hexadecimal, the hash of the certificate to which a stored change leads. */
function newestOf(suite: VerifyingSuite, bytes: Uint8Array): string | undefined {
  const rotation = parseRotation(bytes);
  const last = isMalformed(rotation) ? undefined : rotation.certificates.at(-1);
  const certificate = last && parseAccessCertificate(last);
  return certificate === undefined || isMalformed(certificate)
    ? undefined
    : toHex(certificateHash(suite, certificate));
}
