/**
 * Accepts part of a known space's certificate chain (docs/protocol/access.md). Hashes and signatures
 * tie it to what the relay already trusts, so the sender needs no authorization.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { checkCertificates } from "@skein/shared/protocol/access.ts";
import {
  ancestryOfLast,
  certificatesIn,
  linksOf,
} from "@skein/shared/protocol/certificate-chain.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { isRemembered, rememberCertificates } from "../sync/certificate-history.ts";
import type { AdmissionOptions, AdmissionRefusal } from "./space-admission.ts";

/** An unknown space gets the same answer, so that a tag alone reveals nothing. */
const unrelated: AdmissionRefusal = {
  status: 409,
  words: "These certificates neither precede nor extend those that the relay has.",
};

/** Returns undefined once the relay has accepted every certificate. Rejects if the store fails. */
export async function takeChainPage(
  options: AdmissionOptions,
  space: SpaceTag,
  body: Uint8Array,
): Promise<AdmissionRefusal | undefined> {
  const { suite, store } = options;
  const certificates = certificatesIn(body);
  const chain = ancestryOfLast(linksOf(suite, certificates));
  const last = chain.at(-1);
  if (last === undefined || chain.length < certificates.length) {
    return { status: 400, words: "The certificates do not follow one another." };
  }
  const known = await store.certificate?.(space);
  if (known === undefined) return unrelated;
  // A smaller step fits in a hello, which also proves that somebody has the new keys.
  if (last.n >= known.n + limits.certificatesMax) {
    const verdict = await checkCertificates(suite, space, certificates, known);
    if (verdict.kind === "refused") return unrelated;
    const stored = await store.putCertificate(space, verdict.certificate, known.hash);
    if (!equalBytes(stored.hash, last.hash)) return unrelated;
  } else if (!equalBytes(last.hash, known.hash)) {
    if (!(await isRemembered(options, space, last.hash))) return unrelated;
  }
  await rememberCertificates(options, space, certificates);
  return undefined;
}
