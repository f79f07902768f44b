/** Encrypts and signs a register. encrypted-register.ts opens it. */
import { padded } from "../log/padding.ts";
import { encodeRegister, registerAad, type RegisterFields } from "../log/register.ts";
import { registerBodyHash, registerHeader, registerLabels } from "../log/register-signature.ts";
import type { StoredRegister } from "../log/store.ts";
import { type EntryEncryptor, tagBytes } from "./entry-cipher.ts";
import { registerPlainBytesMax, type RegisterDraft } from "./encrypted-register.ts";

/** Encrypts and signs a value under the current epoch. */
export async function encryptRegister(
  encryptor: EntryEncryptor,
  { name, number, nonce, plain }: RegisterDraft,
): Promise<StoredRegister> {
  const { keyring, space, replica, publicKey, secret } = encryptor;
  const { suite, current: epoch } = keyring;
  const key = await keyring.registerKey(epoch, replica, name);
  if (key === undefined) throw new Error("the current epoch has no key");

  const fields: RegisterFields = { suite: suite.id, space, replica, name, number, epoch, nonce };
  const content = padded(plain, registerPlainBytesMax);
  const aad = registerAad(fields, content.length + tagBytes);
  const body = await suite.encrypt(key, nonce, content, aad);
  const bodyHash = registerBodyHash(suite, body);
  const header = registerHeader(fields, body.length, bodyHash);
  const signature = await suite.sign(secret, registerLabels.signature, header);
  const bytes = encodeRegister({ ...fields, bodyHash, signature, body });
  return { replica, publicKey, name, number, bodyHash, bytes };
}
