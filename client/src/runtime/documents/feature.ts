/** The only feature of `skein/browser`: spaces with connected documents, and no chat or notes. */
import { documentsOnly, type Projection } from "@skein/shared/device/applying.ts";
import { ProjectingStore } from "@skein/shared/device/projecting-store.ts";
import { chatStores, stores } from "@skein/shared/device/stores.ts";
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import type { Feature } from "../../engine/feature.ts";
import { inSpace, prepare, snapshots, startSharing } from "./leader.ts";

declare module "../../engine/engine.ts" {
  interface Engine {
    /** Runs `task` in one tab at a time, after opening the spaces that other tabs have joined. */
    whileJoining<Result>(task: () => Promise<Result>, signal: AbortSignal): Promise<Result>;
  }
}

/**
 * A snapshot replaces the rows that documents-erasure.ts derives. Its messages are not stored, but
 * their counts show that the space has chat.
 */
const ofSnapshots: Projection = {
  ...documentsOnly,
  stores: [...chatStores, stores.words, stores.expiries],
  restoreCounts: (tx, space, channel, counts) => tx.put(stores.channels, [space, channel], counts),
};

/** @param erase erases the database when the user has signed this device out. */
export function documentsFeature(erase = async (): Promise<void> => {}): Feature {
  return {
    name: "documents",
    device: ({ kv, suite }) => ({
      store: new ProjectingStore(kv, suite, documentsOnly, ofSnapshots),
    }),
    tab(engine) {
      const { device, held, account, link } = engine;
      const renameEverywhere = engine.rename.bind(engine);
      engine.register({ close: () => link.wish({ kind: "gone" }) });
      return {
        whileJoining: async (task, signal) =>
          device.platform.locks.request(`${device.name}/joining`, { signal }, async () => {
            await account.readRecords();
            return task();
          }),
        async rename(name) {
          await held.personal.get()?.ready;
          const tellsOtherDevices =
            usesRecovery(held.personal.get()) && held.personal.get()?.core.mayWrite;
          return tellsOtherDevices ? renameEverywhere(name) : account.called(name);
        },
      };
    },
    loadLeader: async () => ({
      prepare,
      snapshots,
      inSpace,
      inTab: (leader) => startSharing(leader, erase),
    }),
  };
}
