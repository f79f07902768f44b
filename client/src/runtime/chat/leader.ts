/** Erases expired and deleted messages, with their files and edits. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { SnapshotContent } from "../../engine/leader/engine-snapshots.ts";
import type { FilesInUse } from "../erasure/unused-files.ts";
import { forgetEdits, forgetEditsIn } from "./forget-edits.ts";
import { LeaderExpiry } from "./leader-expiry.ts";

declare module "../../engine/leader/led-space.ts" {
  interface LedSpace {
    readonly expiry: LeaderExpiry;
  }
}

export function snapshots(space: LedSpace): Partial<SnapshotContent> {
  const { device, tag } = space.core;
  let afterInstalling: (() => Promise<unknown>) | undefined;
  return {
    async beforeInstalling(vector) {
      afterInstalling = await space.expiry.beforeInstalling(vector);
    },
    onArrived() {
      afterInstalling?.().catch((error: unknown) =>
        device.troubles.storage(`expiry ${tag}`, error),
      );
      afterInstalling = undefined;
    },
  };
}

export function inSpace(space: LedSpace): Partial<LedSpace> {
  const { core, replica, host, files: keeper, services } = space;
  let inUse: FilesInUse | undefined;
  const expiry = new LeaderExpiry({
    core,
    replica,
    beforeGoing: (entries) => Promise.all([keeper.dropOf(entries), forgetEdits(core, entries)]),
    async beforeErasing({ channel, erasure, stamps, files }) {
      if (erasure.op.isFile && files.length > 0) {
        const { FilesInUse: Loaded } = await import("../erasure/unused-files.ts");
        inUse ??= new Loaded(core);
        await inUse.keep(files.map((file) => ({ ...file, channel })));
      }
      await keeper.dropPlaced(files);
      const ids = stamps.map(({ id }) => id);
      await forgetEditsIn(core, channel, ids);
    },
    request: (request) => host.request(request),
    onDue: () => host.onDue(),
  });
  services.plugIn(expiry);
  return { expiry };
}
