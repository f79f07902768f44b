/** What is set for this device alone, and remembered: the switch "Work offline", whether others are reached
 * directly, and tokens of relays. */
import type { Kv, Writing } from "@skein/shared/device/kv.ts";
import { Records } from "@skein/shared/device/records.ts";

export interface DeviceSettings {
  readonly offline: boolean;
  /** No other device is reached directly: it would learn this one's address. */
  readonly relayOnly?: boolean;
  /** Of operators who keep new spaces to those who have it, by the origin of their relay. */
  readonly spaceTokens?: Readonly<Record<string, string>>;
  /** Whoever was here before signed this device out from another one of theirs. */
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

  /** In a transaction that takes away everything else. */
  begin(tx: Writing, settings: Partial<DeviceSettings>): void {
    this.#records.put(tx, key, { ...initial, ...settings });
  }

  async change(change: Partial<DeviceSettings>): Promise<DeviceSettings> {
    const kept = await this.#records.update(key, (held) => ({ ...initial, ...held, ...change }));
    return kept ?? initial;
  }
}
