/** In the leader tab, notices that the user was made a reader before their changes were accepted. */
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { isCutOff } from "../../engine/core/cut-off.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { addUpkeep, finishUpkeep } from "../../engine/core/upkeep.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { loadCopying } from "./load-copying.ts";
import { forgetOutdatedWarning } from "./undone-warning.ts";

/** A writer who has applied the changes makes them count within this time. */
const waitMs = 12_000;

/** Returns a function that stops it. */
export function watchDemotion(held: OpenSpaces, core: SpaceCore): () => void {
  const { scheduler } = core.device;
  const waiting = scheduler.timer("setting late changes aside");
  let handledTo = 0;
  const isDue = (): boolean => {
    const head = core.head.get();
    if (!core.mayOnlyRead || head === handledTo || core.undoesOwnEntries) return false;
    const isStaying = !core.hasLeft && core.record.get().left === undefined;
    const isLate = kindOf(core) === "workspace" && isCutOff(core, { replica: core.log, seq: head });
    return isStaying && isLate && core.catchUp.isInSync.get();
  };
  const setAside = async (): Promise<void> => {
    const { setLateChangesAside } = await loadCopying();
    // Two runs at once would both fill the same private note.
    await core.device.platform.locks.request(`${core.device.name}/late/${core.tag}`, async () => {
      const head = core.head.get();
      if (isDue() && (await setLateChangesAside(held, core))) handledTo = head;
    });
  };
  const settingAside = scheduler.retrying(async () => {
    await setAside();
    return true;
  }, "setting late changes aside");
  /** A short-lived program would never reach the end of the wait. */
  const finish = async (): Promise<void> => {
    if (!isDue()) return;
    // After a failure, the timer or the next start tries again.
    await setAside().catch(() => {});
    // Undoing the changes has become due only now.
    if (core.undoesOwnEntries) await finishUpkeep(core);
  };
  const showing = scheduler.retrying(async () => {
    await (await loadCopying()).showUnsentMessages(core);
    return true;
  }, "showing unsent messages");
  const quoting = scheduler.retrying(async () => {
    await (await loadCopying()).quoteUnsentMessages(core);
    return true;
  }, "quoting unsent messages");
  const schedule = (): void => {
    if (!waiting.isSet && isDue()) waiting.start(waitMs, () => settingAside.request());
  };
  const show = (): void => {
    if (core.undoesOwnEntries && !core.mayWrite) showing.request();
  };
  const quote = (): void => {
    if (core.undoesOwnEntries && !core.mayWrite) quoting.request();
  };
  const sources = [core.record, core.membership, core.head, core.catchUp.isInSync, held.all];
  const stops = [...sources.map((each) => each.subscribe(schedule)), core.onMissed.on(show)];
  stops.push(core.record.subscribe(() => forgetOutdatedWarning(core)));
  stops.push(core.onErased.on(quote), addUpkeep(core, finish));
  forgetOutdatedWarning(core);
  schedule();
  show();
  quote();
  return () => {
    waiting.cancel();
    settingAside.close();
    showing.close();
    quoting.close();
    for (const stop of stops) stop();
  };
}
