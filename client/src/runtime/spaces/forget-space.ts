/** How a device parts with a space. */
import { outgoingFiles } from "@skein/shared/device/file-shelf.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { forgetBeside, namesBeside } from "../core/beside-database.ts";
import type { Device } from "../core/device.ts";
import { placeKeysOf } from "../../platform/place-keys.ts";

const kept: readonly string[] = [stores.meta, stores.spaces, stores.leadership];

const lookEveryMs = 1_000;

/** What was said with a file is to reach the others with it, unless that `isGivenUp`. */
export async function untilFilesAreSent(
  kv: Kv,
  tag: SpaceTag,
  isGivenUp: (file: BlobId) => boolean = () => false,
): Promise<void> {
  while (!(await outgoingFiles(kv, tag)).every(isGivenUp)) {
    await new Promise((done) => setTimeout(done, lookEveryMs));
  }
}

/** Takes away all that the device keeps of it, but for the record that says so. */
export async function forgetSpace(device: Device, tag: SpaceTag): Promise<void> {
  for (const name of namesBeside({ device, tag }, "")) forgetBeside({ device, tag }, name);
  for (const key of Object.values(placeKeysOf(tag))) device.platform.marks?.removeItem(key);
  const scope = deviceStores.filter((store) => !kept.includes(store));
  await device.kv.write(scope, "strict", async (tx) => {
    const { from, before } = beginningWith(tag);
    for (const store of scope) {
      tx.delete(store, tag);
      tx.deleteRange(store, from, before);
    }
  });
}
