/** Encrypts and signs a register. sealed-register.ts opens it. */
import { padded } from "../log/padding.ts";
import { encodeRegister, registerAad, type RegisterFields } from "../log/register.ts";
import { registerBodyHash, registerHeader, registerLabels } from "../log/register-signature.ts";
import type { StoredRegister } from "../log/store.ts";
import { type EntrySealer, tagBytes } from "./seal.ts";
import { registerPlainBytesMax, type RegisterDraft } from "./sealed-register.ts";

/** Encrypts and signs a value under the current epoch. */
export async function sealRegister(
  sealer: EntrySealer,
  { name, number, nonce, plain }: RegisterDraft,
): Promise<StoredRegister> {
  const { keyring, space, replica, publicKey, secret } = sealer;
  const { suite, current: epoch } = keyring;
  const key = await keyring.registerKey(epoch, replica, name);
  if (key === undefined) throw new Error("the current epoch has no key");

  const fields: RegisterFields = { suite: suite.id, space, replica, name, number, epoch, nonce };
  const content = padded(plain, registerPlainBytesMax);
  const aad = registerAad(fields, content.length + tagBytes);
  const body = await suite.seal(key, nonce, content, aad);
  const bodyHash = registerBodyHash(suite, body);
  const header = registerHeader(fields, body.length, bodyHash);
  const signature = await suite.sign(secret, registerLabels.signature, header);
  const bytes = encodeRegister({ ...fields, bodyHash, signature, body });
  return { replica, publicKey, name, number, bodyHash, bytes };
}
