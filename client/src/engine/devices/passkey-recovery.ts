/** Recovers an identity with a passkey, on a device that has none. Loaded on demand. */
import { wordsOf } from "@skein/shared/space/linking-secret.ts";
import { isEnding, decryptSeed, vaultOf } from "@skein/shared/space/passkey-vault.ts";
import { type PasskeyRecovery, usedKey } from "../api/passkeys.ts";
import type { Device } from "../core/device.ts";
import type { OwnIdentity } from "../core/identity.ts";
import { readVault } from "./passkey-relay.ts";

interface Host {
  readonly current: OwnIdentity;
  link(words: string): Promise<unknown>;
  setSetting(key: string, value: string): Promise<void>;
}

/** Stores nothing unless the result is `restored`. */
export async function recoverWithPasskey(
  device: Device,
  host: Host,
  passkeySecret: Uint8Array,
): Promise<PasskeyRecovery> {
  const vault = await vaultOf(device.suite, passkeySecret);
  const registers = await readVault(device, { ...vault, writeSeed: vault.seeds.write });
  if (typeof registers === "string") return registers;
  for (const { bytes } of registers) {
    const seed = await decryptSeed(device.suite, vault, bytes);
    if (seed === undefined) continue;
    if ((await host.link(wordsOf(seed))) !== "restored")
      throw new Error("this device already has an identity");
    await host.setSetting(usedKey(host.current.deviceId), vault.tag);
    return "restored";
  }
  return registers.some(({ bytes }) => isEnding(bytes)) ? "ended" : "unknown";
}
