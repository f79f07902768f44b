/**
 * Encrypts, signs and decrypts registers: named values that a device publishes outside its log
 * (docs/protocol.md section 5). All versions of one share a key, so each needs a random nonce.
 */
import { isMalformed } from "../bytes/malformed.ts";
import type { RegisterName } from "../id/id.ts";
import { parseRegister, registerAad } from "../log/register.ts";
import type { Keyring } from "./keyring.ts";

/** The 65,536-byte limit of an encrypted body, minus the tag. */
export const registerPlainBytesMax = 65_520;

export interface RegisterDraft {
  readonly name: RegisterName;
  /** The version. It must exceed every number that this replica has used for the register. */
  readonly number: number;
  /** 12 fresh random bytes. */
  readonly nonce: Uint8Array;
  /** The plaintext. It must encode its own length, because it is padded with zeros. */
  readonly plain: Uint8Array;
}

/**
 * Decrypts a verified register. The result includes the padding. Returns `unknown epoch` if the key
 * is missing (retry when one arrives), and `void` if the tag is wrong or the register belongs to
 * another space.
 */
export async function decryptRegister(
  keyring: Keyring,
  bytes: Uint8Array,
): Promise<Uint8Array<ArrayBuffer> | "unknown epoch" | "void"> {
  const register = parseRegister(bytes);
  if (isMalformed(register) || register.space !== keyring.space) return "void";
  const { epoch, replica, name, nonce, body } = register;
  const key = await keyring.registerKey(epoch, replica, name);
  if (key === undefined) return "unknown epoch";
  const aad = registerAad(register, body.length);
  return (await keyring.suite.decrypt(key, nonce, body, aad)) ?? "void";
}
