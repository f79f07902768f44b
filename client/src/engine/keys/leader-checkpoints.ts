/** Schedules key-checkpoints.ts in the leader tab. */
import type { OpId } from "@skein/shared/crdt/crdt.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { maintainKeyCheckpoints } from "./key-checkpoints.ts";
import { exceedsHello } from "../core/key-record.ts";
import type { LeaderService } from "../core/leader-service.ts";

const delayMs = 5_000;

/** @param publish makes sure that this device's snapshot covers an operation. */
export function startKeyCheckpoints(
  core: SpaceCore,
  isCaughtUp: () => boolean,
  publish: (id: OpId) => Promise<void>,
): LeaderService {
  const { device, tag, documents } = core;
  let isClosed = false;
  const report = (error?: unknown): void => device.troubles.storage(`checkpoint ${tag}`, error);
  const run = async (): Promise<void> => {
    const record = core.record.get();
    if (isClosed || isDeletedLocally(record) || record.kind === "personal") return;
    if (!exceedsHello(device.suite, record)) return;
    if (!isCaughtUp()) return task.request();
    const own = await maintainKeyCheckpoints(core);
    if (own !== undefined && !isClosed) await publish(own);
  };
  const task = device.scheduler.coalesce(delayMs, () =>
    run().then(report, (error: unknown) => {
      if (isClosed) return;
      report(error);
      task.request();
    }),
  );
  const unsubscribe = core.onApplied.on((entries) => {
    if (entries.some(({ document }) => document === documents.membership)) task.request();
  });
  task.request();
  return {
    close() {
      isClosed = true;
      unsubscribe();
    },
  };
}
