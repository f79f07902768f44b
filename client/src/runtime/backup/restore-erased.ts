/**
 * Refills a database that was erased under an open tab with the keys that the tab still has in
 * memory. Every space gets a new replica (this device's signing key and log there): the old log's
 * length is unknown, so continuing it could reuse a position.
 */
import { stores } from "@skein/shared/device/stores.ts";
import { DeviceSettingsRecord } from "../../engine/core/device-settings.ts";
import { identityRecords, storeKeys } from "../../engine/core/identity.ts";
import { newReplica, type SpaceRecord, spaceRecords } from "../../engine/core/space-records.ts";
import type { Engine } from "../../engine/engine.ts";

/** Does nothing if another tab has restored the device or set up a new one. */
export async function restoreErased({
  device,
  held,
  account,
  networkSettings,
}: Engine): Promise<void> {
  const { name, platform, suite, lock } = device;
  const me = account.current;
  const settings = {
    offline: networkSettings.offline.get(),
    relayOnly: networkSettings.relayOnly.get(),
  };
  const open = held.cores.get().map(({ tag, record }) => ({ tag, record: record.get() }));
  const spaces = await Promise.all(
    [...open, ...(held.idle?.all.values() ?? [])].map(async ({ tag, record }) => {
      const restored: SpaceRecord = {
        ...record,
        replica: await newReplica(suite, me, tag),
        admission: { kind: record.kind === "personal" ? "founder" : "named" },
      };
      return [tag, restored] as const;
    }),
  );
  const opening = await platform.openKv({ name, onEnd: () => {}, onBlocked: () => {} });
  if (opening.kind !== "open") throw new Error(opening.detail);
  try {
    const kv = lock.over(opening.kv);
    await kv.write([stores.meta, stores.spaces], "strict", async (tx) => {
      if ((await tx.get(stores.meta, "identity")) !== undefined) return;
      lock.copyInto(tx);
      new DeviceSettingsRecord(kv).begin(tx, settings);
      identityRecords(kv).put(tx, "identity", {
        name: me.name,
        ...(me.seed && { seed: me.seed }),
        ...(me.sealedSeed && { sealedSeed: me.sealedSeed }),
        device: storeKeys(suite, me.device),
        deviceCertificate: me.deviceCertificate,
        isFurther: true,
        isSeedTemporary: me.isSeedTemporary,
      });
      for (const [tag, record] of spaces) spaceRecords(kv).put(tx, tag, record);
    });
  } finally {
    opening.kv.close();
  }
}
