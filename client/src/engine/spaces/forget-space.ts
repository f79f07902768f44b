/** Deletes a space's data from this device. */
import { outgoingFiles } from "@skein/shared/device/outgoing-files.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import { forgetBeside, namesBeside } from "../core/beside-database.ts";
import type { Device } from "../core/device.ts";
import {
  deleteSpaceRows,
  type SpaceRecord,
  SpaceRecords,
  spaceRecords,
} from "../core/space-records.ts";
import { placeKeysOf } from "../../platform/place-keys.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const pollEveryMs = 1_000;

/**
 * Waits until the files of sent messages are uploaded, except those for which `isGivenUp` is true.
 */
export async function untilFilesAreSent(
  kv: Kv,
  tag: SpaceTag,
  isGivenUp: (file: BlobId) => boolean = () => false,
  scheduler = new Scheduler(),
): Promise<void> {
  const areSent = async (): Promise<boolean> => (await outgoingFiles(kv, tag)).every(isGivenUp);
  // Untranslated: an error for developers.
  if (!(await scheduler.poll(pollEveryMs, areSent))) throw new Error("The tab was closed.");
}

/**
 * Deletes all of the space's data except its record, which says that it was left. A `retained`
 * space, which another device left and the user may still restore, is kept until its retention
 * ends.
 */
export async function forgetSpace(device: Device, tag: SpaceTag): Promise<void> {
  const record = await spaceRecords(device.kv).get(tag);
  if (isBack(record)) return;
  const { retained } = record ?? {};
  if (retained !== undefined) {
    if (device.env.clock.now() < retained.untilMs) return;
    await new SpaceRecords(device.kv).endRetention(tag);
  }
  for (const name of namesBeside({ device, tag }, "")) forgetBeside({ device, tag }, name);
  for (const key of Object.values(placeKeysOf(tag))) device.platform.marks?.removeItem(key);
  await device.kv.write(deviceStores, "strict", async (tx) => {
    if (!isBack(await spaceRecords(device.kv).read(tx, tag))) deleteSpaceRows(tx, tag);
  });
}

/** Another tab may have reopened or rejoined the space since this one closed it. */
const isBack = (record: SpaceRecord | undefined): boolean =>
  record !== undefined && !isDeletedLocally(record);
