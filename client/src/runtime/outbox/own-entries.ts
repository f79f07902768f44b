/** Own entries as they stand on the disk, opened: for who wants to know what is still to be sent. */
import type { OpenedEntry } from "@skein/shared/device/delivery.ts";
import { openHeld } from "@skein/shared/device/opening.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** From `seq` on, as many as one run has; none if they are not there. Throws `DamagedEntries`. */
export const openOwn = (
  { device, log, keyring }: Pick<SpaceCore, "device" | "log" | "keyring">,
  seq: number,
): Promise<readonly OpenedEntry[]> =>
  openHeld({ keyring, store: device.store }, log, seq, limits.runBytesMax);
