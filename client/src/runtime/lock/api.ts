/** The views' interface to the device's passphrase. */
import type { Observable } from "../../platform/observable.ts";

export interface Lock {
  readonly state: Observable<{
    readonly hasPassphrase: boolean;
    /** The device locks after this many minutes without input. Undefined disables that. */
    readonly idleMinutes: number | undefined;
  }>;
  /** Sets or changes the passphrase. Resolves once all stored data is encrypted. */
  setPassphrase(passphrase: string): Promise<void>;
  isPassphrase(passphrase: string): Promise<boolean>;
  removePassphrase(): Promise<void>;
  setIdleMinutes(minutes: number | undefined): Promise<void>;
  /** Locks all tabs and reloads the page. */
  lockNow(): Promise<void>;
  /** Deletes all data on this device, including the identity, and reloads the page. */
  erase(): Promise<void>;
}
