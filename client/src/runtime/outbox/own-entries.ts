/** Reads and decrypts this device's stored entries, to find out what is unsent. */
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { decryptHeld } from "@skein/shared/device/decrypt-held.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/**
 * Reads up to one batch of entries, starting at `seq`. Empty if there are no such entries. Throws
 * `DamagedEntries`.
 */
export const openOwn = (
  { device, log, keyring }: Pick<SpaceCore, "device" | "log" | "keyring">,
  seq: number,
): Promise<readonly DecryptedEntry[]> =>
  decryptHeld({ keyring, store: device.store }, log, seq, limits.batchBytesMax);
