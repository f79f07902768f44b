/** Turns the private notes of a left or deleted space into a top-level space on this device. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Stay } from "@skein/shared/space/parting.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type { Device } from "../core/device.ts";
import { SpaceRecords } from "../core/space-records.ts";
import { untilWritten } from "../core/until-written.ts";

const writtenWithinMs = 3_000;

/** Each tab reopens the space when it reads the record. The caller reloads this tab's records. */
export async function detachSpace(
  device: Device,
  cores: readonly SpaceCore[],
  tag: SpaceTag,
  name: string,
  stay?: Stay,
): Promise<void> {
  await untilWritten(cores, writtenWithinMs, device.scheduler);
  await new SpaceRecords(device.kv).change(tag, ({ within, ...record }) =>
    within === undefined ? record : { ...record, ...stay, kind: "shared", name },
  );
  device.tabs.post({ kind: "records" });
}
