/** The ciphers of the device lock. A device without a passphrase never loads them. */
export {
  rowKeyBytes,
  RowCipher,
  encryptAll,
  encryptedKv,
} from "@skein/shared/device/encrypted-kv.ts";
export * as passphrase from "../../model/backup/passphrase.ts";
export * as passkey from "./passkey-keys.ts";
