/** Keeps a space's in-memory keyring in step with the content keys in its stored record. */
import { Keyring } from "@skein/shared/crypto/keyring.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Device } from "./device.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceRecord } from "./space-records.ts";

export function keyringOf(device: Device, tag: SpaceTag, { contentKeys }: SpaceRecord): Keyring {
  const [first, ...later] = contentKeys;
  // Untranslated: an error for developers.
  if (first === undefined) throw new Error(`Space ${tag} has no content key.`);
  const keyring = new Keyring(device.suite, tag, first);
  for (const key of later) keyring.use(keyring.add(key));
  return keyring;
}

/**
 * If a key was added, rereads the registers (devices' profiles, read marks and so on), since more
 * of them may decrypt now.
 */
export function updateKeyring(core: SpaceCore): void {
  const { contentKeys } = core.record.get();
  const before = core.keyring.keys.length;
  const epochs = contentKeys.map((key) => core.keyring.add(key));
  const newest = epochs.at(-1);
  if (newest !== undefined) core.keyring.use(newest);
  if (core.keyring.keys.length > before) core.registers.readRegisters();
}
