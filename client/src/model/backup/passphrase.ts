/** Encrypts the keys of a device's database with its passphrase, at the same cost as a backup. */
import { Reader } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { RowCipher } from "@skein/shared/device/encrypted-kv.ts";
import type { Random } from "@skein/shared/env.ts";
import { type Cost, secretOf, usualCost } from "../../engine/api/encrypted-file.ts";

export interface KeysUnderPassphrase {
  /** The Argon2id cost and salt: memory in KiB u32, passes u8, lanes u8, salt 16. */
  readonly head: Uint8Array;
  /** The keys, as an encrypted database row. */
  readonly row: unknown;
}

const saltBytes = 16;
const place = ["meta", "lock"] as const;

export async function encryptKeys(
  random: Random,
  passphrase: string,
  keys: readonly Uint8Array[],
  cost: Cost = usualCost,
): Promise<KeysUnderPassphrase> {
  const salt = random.bytes(saltBytes);
  const { memoryKib, passes, lanes } = cost;
  const head = new Writer().u32(memoryKib).u8(passes).u8(lanes).raw(salt).finish();
  const cipher = new RowCipher([await secretOf(passphrase, salt, cost)], random);
  return { head, row: cipher.encrypt(...place, keys) };
}

/** Returns undefined if the passphrase is wrong. */
export async function decryptKeys(
  random: Random,
  { head, row }: KeysUnderPassphrase,
  passphrase: string,
): Promise<readonly Uint8Array[] | undefined> {
  const reader = new Reader(head);
  const cost: Cost = { memoryKib: reader.u32(), passes: reader.u8(), lanes: reader.u8() };
  const cipher = new RowCipher([await secretOf(passphrase, reader.rest(), cost)], random);
  try {
    return cipher.decrypt(...place, row) as readonly Uint8Array[];
  } catch {
    return undefined;
  }
}
