/**
 * Refills a database that was erased under an open tab with the keys that the tab still has in
 * memory. Every space gets a new replica (this device's signing key and log there): the old log's
 * length is unknown, so continuing it could reuse a position.
 */
import { stores } from "@skein/shared/device/stores.ts";
import type { IdleConversation } from "../conversations/idle-conversations.ts";
import type { Device } from "../../engine/core/device.ts";
import { type DeviceSettings, DeviceSettingsRecord } from "../../engine/core/device-settings.ts";
import { identityRecords, type OwnIdentity, storeKeys } from "../../engine/core/identity.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { newReplica, type SpaceRecord, spaceRecords } from "../../engine/core/space-records.ts";
import type { DeviceLock } from "../lock/device-lock.ts";

/**
 * Does nothing if another tab has restored the device or set up a new one. `cores` are the loaded
 * spaces, and `idle` the conversations that are stored but not loaded.
 */
export async function restoreErased(
  { name, platform, suite }: Device,
  lock: DeviceLock,
  me: OwnIdentity,
  cores: readonly SpaceCore[],
  settings: Partial<DeviceSettings>,
  idle: Iterable<Pick<IdleConversation, "tag" | "record">> = [],
): Promise<void> {
  const open = cores.map(({ tag, record }) => ({ tag, record: record.get() }));
  const spaces = await Promise.all(
    [...open, ...idle].map(async ({ tag, record }) => {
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
        ...(me.member && { member: storeKeys(suite, me.member) }),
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
