/** Looks for notices that need a correction, once a space's notes have stopped changing. */
import { updateKind } from "@skein/shared/device/placement.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { lazily } from "../../platform/lazy.ts";
import { derived } from "../../platform/observable.ts";

const gatherMs = 2_000;

export function whileLed({ core, leader }: LedSpace): readonly (() => void)[] {
  const space = leader.engine.space(core.tag);
  if (space === undefined) return [];
  const { device } = core;
  let isLed = true;
  const hasAll = derived(
    [space.sync],
    ({ network, devicesDirect, missing, coming }) =>
      (network.kind === "connected" || devicesDirect > 0) && missing + coming === 0,
  );
  const corrections = lazily(async () => {
    const { Corrections } = await import("./corrections.ts");
    return new Corrections(space, () => isLed && hasAll.get());
  });
  const checking = device.scheduler.retrying(async () => {
    await device.shown;
    await device.typing.longPause();
    if (!isLed || space.catalog.tree.get().notes.length === 0) return true;
    await (await space.tasks()).prepare();
    await (await corrections()).check();
    return true;
  });
  const soon = device.scheduler.coalesce(gatherMs, checking.request);
  hasAll.get();
  soon.request();
  return [
    core.onApplied.on((entries) => {
      const hasUpdate = entries.some(({ operations }) =>
        operations.some(({ kind }) => kind === updateKind),
      );
      if (hasUpdate) soon.request();
    }),
    core.onAnew.on(() => soon.request()),
    space.catalog.tree.subscribe(() => soon.request()),
    core.rules.version.subscribe(() => soon.request()),
    hasAll.subscribe(() => soon.request()),
    () => {
      isLed = false;
      checking.close();
    },
  ];
}
