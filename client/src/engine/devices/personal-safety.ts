import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { isExposed } from "@skein/shared/space/denials.ts";
import { contentKeyOf } from "@skein/shared/space/rotation.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { hashOf } from "../core/key-record.ts";
import { loggedEpochs, newestOf, ownRevoked } from "./personal-keys.ts";

/**
 * Whether the relay has the keys that this device writes with (`ahead` is unset), and no revoked
 * device has them.
 */
export async function isPersonalSafe(core: SpaceCore): Promise<boolean> {
  if (ownRevoked(core).length === 0) return true;
  const { suite } = core.device;
  const epochs = await loggedEpochs(core);
  const record = core.record.get();
  const epoch = record.certificates.flatMap((each) => epochs.get(hashOf(suite, each)) ?? []).at(-1);
  const newest = contentKeyOf(suite, newestOf(record), record.contentKeys);
  if (epoch === undefined || epoch.n === 0 || newest === undefined) return false;
  return (
    record.ahead === undefined &&
    equalBytes(newest, record.contentKeys.at(-1) ?? new Uint8Array()) &&
    !isExposed(core.membership.get(), epoch)
  );
}
