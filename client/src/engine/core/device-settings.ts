/**
 * Stored settings that apply only to this device: "Work offline", relay-only mode, and relay
 * tokens.
 */
import type { Kv, Writing } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";

export interface DeviceSettings {
  readonly offline: boolean;
  /** Disables direct connections, which would reveal this device's IP address. */
  readonly relayOnly?: boolean;
  /** Operator tokens for creating spaces, by relay origin. */
  readonly spaceTokens?: Readonly<Record<string, string>>;
  /** Set if the previous user signed this device out from another device. */
  readonly signedOutAtMs?: number;
}

const key = "settings";
const initial: DeviceSettings = { offline: false };

export class DeviceSettingsRecord {
  readonly #records: Records<typeof key, DeviceSettings>;

  constructor(kv: Kv) {
    this.#records = new Records(kv, "meta");
  }

  async read(): Promise<DeviceSettings> {
    return (await this.#records.get(key)) ?? initial;
  }

  /** Writes initial settings, inside the transaction that erases the device. */
  begin(tx: Writing, settings: Partial<DeviceSettings>): void {
    this.#records.put(tx, key, { ...initial, ...settings });
  }

  async change(change: Partial<DeviceSettings>): Promise<DeviceSettings> {
    const kept = await this.#records.update(key, (held) => ({ ...initial, ...held, ...change }));
    return kept ?? initial;
  }
}
