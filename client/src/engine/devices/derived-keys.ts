/** Derives the keys of the personal space from the seed (personal-keys.ts). */
import { nextPersonalKeys } from "@skein/shared/space/personal-epoch.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { withKeysOfRelay } from "../core/key-record.ts";
import { endsAlike, newestOf } from "./personal-keys.ts";

/** For a device whose personal keys the relay has refused. False if it cannot derive newer ones. */
export async function deriveNextKeys(core: SpaceCore): Promise<boolean> {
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
