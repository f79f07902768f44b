/** Puts messages into snapshots, and shows incoming ones before they are stored. */
// A newcomer installs a snapshot before the first message shows, so the app loads this at once.
import "@skein/shared/device/snapshot/installation.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import { readErasures } from "@skein/shared/read-models/erasing.ts";
import { snapshotRules } from "@skein/shared/read-models/snapshot/snapshot-rules.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import { maintainOutline } from "../../engine/spaces/leader-outline.ts";
import { authorsIn } from "./channel-amendments.ts";

export function snapshots({ core }: LedSpace): Partial<SnapshotContent> {
  const { device } = core;
  return {
    rules: snapshotRules,
    firstChannel: () =>
      device.platform.page.visible.get() && kindOf(core) === "workspace"
        ? core.documents.general
        : undefined,
    authorOf: (log) => authorsIn(core).memberOf(log),
    erasures: () => readErasures(device.kv, core.tag),
  };
}

export function inSpace({ core, services }: LedSpace): void {
  services.plugIn(
    // Notes and all other entries wait for the commit.
    { showsEarly: ({ operations }) => operations.some(({ kind }) => kind === postKind) },
    maintainOutline(core),
  );
}
