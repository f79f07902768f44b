/**
 * Handles a space that another of the user's devices left without the member's signature, as a
 * thief might. This device *retains* it: it closes the space but keeps its data and keys for 30
 * days, and does not announce the departure.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import type { Device } from "../core/device.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { recordAfter, type SpaceRecord, SpaceRecords } from "../core/space-records.ts";
import { untilWritten } from "../core/until-written.ts";

const retentionMs = 30 * 86_400_000;
const writtenWithinMs = 3_000;

/** Closes and retains a space and its conversations. The caller reloads this tab's records. */
export async function retainSpace(
  device: Device,
  cores: readonly SpaceCore[],
  tag: SpaceTag,
): Promise<void> {
  const { kv, env, tabs } = device;
  const records = new SpaceRecords(kv);
  const untilMs = env.clock.now() + retentionMs;
  const retain = (record: SpaceRecord): SpaceRecord => {
    if (isDeletedLocally(record) || record.left === "leaving") return record;
    const gone = recordAfter(recordAfter(record, "listed as left"), "over");
    return { ...gone, retained: { untilMs, record } };
  };
  await untilWritten(cores, writtenWithinMs, device.scheduler);
  const inner = (await records.all()).filter(({ value }) => value.within === tag);
  for (const key of [...inner.map((each) => each.key), tag]) await records.change(key, retain);
  tabs.post({ kind: "records" });
}

/** Reopens a retained space. The device continues its own log, as if it had been offline. */
export async function reopenSpace(
  { kv, tabs }: Device,
  tag: SpaceTag,
  update: (record: SpaceRecord) => SpaceRecord,
): Promise<void> {
  await new SpaceRecords(kv).change(tag, (held) =>
    held.retained === undefined ? held : update(held.retained.record),
  );
  tabs.post({ kind: "records" });
}
