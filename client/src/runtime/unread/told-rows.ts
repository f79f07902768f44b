/**
 * Up to where this device has told its person of messages, space by space, so that neither a reload nor
 * another leading tab tells again. Relaxed: after a power cut something may be told twice.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface Told {
  /** All that was there when somebody was last at this device. Notifications are about what came since. */
  readonly seen: VersionVector;
  /** All that it was decided about whether to notify. */
  readonly told: VersionVector;
}

interface Row {
  readonly form: 1;
  readonly value: Told;
}

const keyOf = (space: SpaceTag) => `told ${space}`;

/** "fenced" if another tab leads: then it is its matter. */
export async function readTold(
  kv: Kv,
  leaderEpoch: number,
  space: SpaceTag,
): Promise<Told | "fenced" | undefined> {
  return kv.read([stores.leadership, stores.meta], async (tx) => {
    if ((await tx.get(stores.leadership, "epoch")) !== leaderEpoch) return "fenced";
    const row = (await tx.get(stores.meta, keyOf(space))) as Row | undefined;
    // Of a newer version there is no saying what it means: as on the first day.
    return row?.form === 1 ? row.value : undefined;
  });
}

/** Undefined takes the row away. */
export async function putTold(
  kv: Kv,
  leaderEpoch: number,
  space: SpaceTag,
  value: Told | undefined,
): Promise<void> {
  await kv.write([stores.leadership, stores.meta], "relaxed", async (tx) => {
    if ((await tx.get(stores.leadership, "epoch")) !== leaderEpoch) return;
    if (value === undefined) tx.delete(stores.meta, keyOf(space));
    else tx.put(stores.meta, keyOf(space), { form: 1, value } satisfies Row);
  });
}
