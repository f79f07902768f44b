/** Derives the keys of the personal space from the seed (personal-keys.ts). Loaded on demand. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { nextPersonalKeys, personalKeysAt } from "@skein/shared/space/personal-epoch.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { knownCertificate, withKeysOfRelay } from "../core/key-record.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { endsAlike, newestOf } from "./personal-keys.ts";

/** For a device whose personal keys the relay has refused. False if it cannot derive newer ones. */
export async function deriveNextKeys(core: EngineCore): Promise<boolean> {
  const [{ seed }, before] = [core.identity(), core.record.get()];
  if (seed === undefined || !core.mayWrite) return false;
  const keys = await nextPersonalKeys(core.device.suite, seed, newestOf(before));
  const coming = { ...keys, contentKeys: [keys.contentKey] };
  await core.changeRecord((record) =>
    endsAlike(core, record, before)
      ? withKeysOfRelay(record, record.certificates.length - 1, coming)
      : record,
  );
  return true;
}

/**
 * Stores the admin key only while the device has an unencrypted seed, or until a rotation is
 * delivered.
 */
export async function updateAdminKey(core: EngineCore): Promise<void> {
  await core.ready;
  const [{ seed, member }, before] = [core.identity(), core.record.get()];
  const { suite } = core.device;
  if (seed !== undefined && before.seeds.role !== "owner") {
    const { n } = knownCertificate(suite, newestOf(before));
    const { seeds } = await personalKeysAt(suite, seed, n);
    if (!equalBytes(seeds.read, before.seeds.read)) return;
    await core.changeRecord((held) => (endsAlike(core, held, before) ? { ...held, seeds } : held));
  } else if (seed === undefined && member === undefined && hasUnusedAdminKey(before)) {
    await core.changeRecord((held) =>
      hasUnusedAdminKey(held) ? { ...held, seeds: seedsForRole(held.seeds, "editor") } : held,
    );
  }
}

const hasUnusedAdminKey = ({ seeds, undelivered }: SpaceRecord): boolean =>
  seeds.role === "owner" && undelivered === undefined;
