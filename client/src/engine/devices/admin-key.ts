/** Keeps the admin key of the personal space only where the seed is (personal-keys.ts). */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { seedsForRole } from "@skein/shared/crypto/access-keys.ts";
import { personalKeysAt } from "@skein/shared/space/personal-epoch.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { knownCertificate } from "../core/key-record.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { endsAlike, newestOf } from "./personal-keys.ts";

/**
 * Stores the admin key only while the device has an unencrypted seed, or until a rotation is
 * delivered.
 */
export async function updateAdminKey(core: SpaceCore): Promise<void> {
  await core.ready;
  const [{ seed }, before] = [core.identity(), core.record.get()];
  const { suite } = core.device;
  if (seed !== undefined && before.seeds.role !== "owner") {
    const { n } = knownCertificate(suite, newestOf(before));
    const { seeds } = await personalKeysAt(suite, seed, n);
    if (!equalBytes(seeds.read, before.seeds.read)) return;
    await core.changeRecord((held) => (endsAlike(core, held, before) ? { ...held, seeds } : held));
  } else if (seed === undefined && hasUnusedAdminKey(before)) {
    await core.changeRecord((held) =>
      hasUnusedAdminKey(held) ? { ...held, seeds: seedsForRole(held.seeds, "editor") } : held,
    );
  }
}

const hasUnusedAdminKey = ({ seeds, undelivered }: SpaceRecord): boolean =>
  seeds.role === "owner" && undelivered === undefined;
