/** The signed header of a register, and its verification. */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import { Writer } from "../bytes/writer.ts";
import type { SpaceTag } from "../id/id.ts";
import { hashBytes } from "./entry.ts";
import { type Refusal, refused } from "./refusal.ts";
import { replicaIdOf } from "./replica-key.ts";
import type { StoredRegister } from "./store.ts";
import type { VerifyingSuite } from "./suite.ts";
import { registerHeaderBytes, type RegisterFields, parseRegister, writeAad } from "./register.ts";

export const registerLabels = {
  body: "skein/register-body/1",
  signature: "skein/register/1",
} as const;

/** The 114 bytes that the replica key signs. */
export const registerHeader = (
  fields: RegisterFields,
  bodyLength: number,
  bodyHash: Uint8Array,
): Uint8Array<ArrayBuffer> =>
  writeAad(new Writer(registerHeaderBytes), fields, bodyLength).fixed(bodyHash, hashBytes).finish();

export const registerBodyHash = (
  suite: VerifyingSuite,
  body: Uint8Array,
): Uint8Array<ArrayBuffer> => suite.hash(registerLabels.body, body);

/**
 * Verifies that the holder of `publicKey` published the register in `space`, and returns its stored
 * form. Its arrays are views of the arguments.
 */
export async function verifyRegister(
  suite: VerifyingSuite,
  space: SpaceTag,
  publicKey: Uint8Array,
  bytes: Uint8Array,
): Promise<StoredRegister | Refusal> {
  const parts = parseRegister(bytes);
  if (isMalformed(parts)) return refused(parts.fault, parts.message);
  const { replica, name, number, bodyHash, signature, body } = parts;
  if (parts.suite !== suite.id) return refused("version", `register of suite ${parts.suite}`);
  if (parts.space !== space) return refused("foreign", "register of another space");
  if (replicaIdOf(suite, publicKey) !== replica) {
    return refused("foreign", "register of another replica than its key's");
  }
  if (!equalBytes(registerBodyHash(suite, body), bodyHash)) {
    return refused("forged", "register body does not fit its hash");
  }
  const header = bytes.subarray(0, registerHeaderBytes);
  if (!(await suite.verify(publicKey, registerLabels.signature, header, signature))) {
    return refused("forged", "register signature is wrong");
  }
  return { replica, publicKey, name, number, bodyHash, bytes };
}
