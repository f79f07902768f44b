/** The views' interface to passkeys. The views call WebAuthn, and pass in its results. */
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { NewPasskey } from "../../platform/webauthn.ts";

/** The prefix of the personal settings that describe passkeys. */
export const passkeyPrefix = "passkey/";

export interface OwnPasskey {
  /** The tag of its vault, the space in which the relay stores the encrypted seed. */
  readonly id: SpaceTag;
  readonly credential: Uint8Array;
  /** The host name at which it works. */
  readonly host: string;
  readonly createdAtMs: number;
  /** False if it exists only on the device or security key that created it. */
  readonly isSynced: boolean;
  /** `adding` and `ending`: the relay has not confirmed the change yet. */
  readonly state: "adding" | "ready" | "ending" | "ended";
  /** The devices that have reported a recovery with it. */
  readonly usedBy: readonly { readonly device: DeviceId; readonly name: string | undefined }[];
}

export const isLive = ({ state }: Pick<OwnPasskey, "state">): boolean =>
  state === "adding" || state === "ready";

export interface RecoveryMeans {
  /** Oldest first. */
  readonly passkeys: readonly OwnPasskey[];
  /** `kept`: the user has shown that they have a copy. */
  readonly words: "kept" | "unsaved";
  /** The relay refuses the list of the user's spaces, so a recovery would find none. */
  readonly isListRefused: boolean;
}

/** `unknown`: the relay has nothing for this passkey. */
export type PasskeyRecovery = "restored" | "unknown" | "ended" | "unreachable";

/**
 * `secret` is the recovery words or their passphrase, as in `DeviceManager`. `add` and `end`
 * resolve with whether the relay has confirmed the change. If not, devices repeat it later.
 */
export interface Passkeys {
  readonly means: Observable<RecoveryMeans>;
  add(passkey: NewPasskey, secret?: string): Promise<boolean>;
  /** If the passkey was the only way to the words, this device stores them again. */
  end(id: SpaceTag, secret?: string): Promise<boolean>;
  /** The recovery words. Undefined unless `passkeySecret` is that of one of the user's live passkeys. */
  words(passkeySecret: Uint8Array): Promise<string | undefined>;
}

/** Names the passkey with which a device recovered. */
export const usedKey = (device: DeviceId): string => `device/${device}/passkey`;
