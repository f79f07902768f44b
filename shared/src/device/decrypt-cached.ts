/** Decrypts a stored register, or takes its plaintext from a cache of an earlier run. */
import { toHex } from "../bytes/bytes.ts";
import type { Memo } from "../bytes/memo.ts";
import type { Keyring } from "../crypto/keyring.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import type { StoredRegister } from "../log/store.ts";

/** Undefined if it cannot be decrypted. */
export function decryptCached(
  keyring: Keyring,
  { replica, name, number, bodyHash, bytes }: StoredRegister,
  memo: Memo | undefined,
  onMissingKey?: () => void,
): Promise<Uint8Array | undefined> {
  const open = async (): Promise<Uint8Array | undefined> => {
    const decrypted = await decryptRegister(keyring, bytes);
    if (decrypted === "unknown epoch") onMissingKey?.();
    return decrypted instanceof Uint8Array ? decrypted : undefined;
  };
  return memo?.get([replica, name, number, toHex(bodyHash)].join(), open) ?? open();
}
