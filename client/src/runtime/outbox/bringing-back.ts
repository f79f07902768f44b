/**
 * A profile that was put back from a copy has taken something back that had left before. Others have it, and
 * have sent it again: it is to do here what it does there. Loaded when that happens.
 */
import { readyOf } from "@skein/shared/device/delivery.ts";
import { canBeHollow, type Doubt, settleDoubt } from "@skein/shared/device/hollowing.ts";
import { project, projectedStores } from "@skein/shared/device/projection.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { openOwn } from "./own-entries.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Answers with what views are to be told. What did its work already does nothing. */
export async function bringBack(
  { device, tag, keyring }: SpaceCore,
  { log, from, to }: Doubt,
): Promise<readonly ReadyEntry[]> {
  const entries: ReadyEntry[] = [];
  let isWhole = true;
  for (let next = from; next <= to;) {
    const opened = await openOwn({ device, log, keyring }, next);
    if (opened.length === 0) return [];
    for (const entry of opened) {
      const { seq, plain } = entry;
      if (seq > to) break;
      isWhole &&= plain !== undefined;
      if (plain === undefined || !canBeHollow(entry)) continue;
      const delivered = { entry, deps: [], named: [], lamport: plain.lamport };
      entries.push(readyOf(delivered, device.env.clock.now()));
    }
    next += opened.length;
  }
  const scope = [stores.leadership, ...projectedStores];
  await device.kv.write(scope, "strict", async (tx) => {
    const clock = await tx.get(stores.clocks, [tag, log]);
    await project(tx, tag, entries);
    // Later entries have told a later time.
    if (clock !== undefined) tx.put(stores.clocks, [tag, log], clock);
    if (isWhole) settleDoubt(tx, tag);
  });
  return entries;
}
