/**
 * Handles a lost database connection: warns the user until pending writes are saved, and checks
 * that the reopened database still holds this device's data.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { type Kv, KvFailure } from "@skein/shared/device/kv.ts";
import type { SpaceCore } from "./space-core.ts";
import { spaceRecords } from "./space-records.ts";
import type { Troubles } from "./problems.ts";
import { Scheduler } from "../../platform/scheduler.ts";

const pollMs = 50;
let losses = 0;

export async function warnUntilSaved(
  troubles: Troubles,
  reopened: Promise<void>,
  isSaving: () => boolean,
  scheduler = new Scheduler(),
): Promise<void> {
  // The next loss may come before this one is over.
  const source = `database ${losses++}`;
  troubles.writing(source, "the database connection was lost");
  await reopened;
  await scheduler.poll(pollMs, () => !isSaving());
  troubles.writing(source, undefined);
}

/**
 * False if the database is empty or was recreated. This tab would then write its log from position
 * 1 again.
 */
export async function holdsReplicas(kv: Kv, cores: readonly SpaceCore[]): Promise<boolean> {
  const personal = cores.find(({ record }) => record.get().kind === "personal");
  if (personal === undefined) return true;
  try {
    const stored = await spaceRecords(kv).get(personal.tag);
    return (
      stored !== undefined &&
      equalBytes(stored.replica.publicKey, personal.record.get().replica.publicKey)
    );
  } catch (error) {
    if (error instanceof KvFailure) throw error;
    // The row is encrypted with another key.
    return false;
  }
}
