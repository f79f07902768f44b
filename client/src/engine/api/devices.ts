/** The views' interface to linking, listing, revoking and unlocking a user's devices. */
import type { OutdatedSide } from "@skein/shared/protocol/version.ts";
import type { LinkingState } from "@skein/shared/space/linking.ts";
import type { Carried } from "@skein/shared/space/linking-secret.ts";
import type { Observable } from "../../platform/observable.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Cost } from "./encrypted-file.ts";

export type Arrival =
  /** `isConnected`: the list of spaces is being requested from a relay or device. */
  | { readonly kind: "looking"; readonly isConnected: boolean }
  /** The spaces were found and are being opened. */
  | { readonly kind: "coming"; readonly names: readonly string[] }
  /** A relay or device has replied and knows of no spaces. `isUnknown`: nor of any former ones. */
  | { readonly kind: "nothing"; readonly isUnknown: boolean };

export type LinkingView =
  | LinkingState
  /** The relay is unreachable, or accepts no new space from this device. */
  | {
      readonly kind: "no relay";
      readonly relay: string;
      readonly needsToken: boolean;
      readonly outdated?: OutdatedSide;
    };

export interface Linking {
  readonly kind: "linking";
  /** What to enter on the other device. Undefined on the device where it was entered. */
  readonly shown: { readonly link: string; readonly words: string } | undefined;
  readonly state: Observable<LinkingView>;
  /** Reports whether the user saw the same code on both screens. */
  compared(areSame: boolean): void;
  /** Cancels linking if it has not finished. */
  close(): void;
}

export interface LinkOptions {
  /** The recovery words (the user's master secret), or the passphrase that protects them. */
  readonly secret?: string | undefined;
}

export type LinkingRefusal =
  | Extract<Carried, { kind: "refusal" }>
  /** Recovery words were entered on a device that already has a user. */
  | { readonly kind: "refusal"; readonly reason: "not here" }
  /** This needs the recovery words, or a device that stores them. */
  | { readonly kind: "refusal"; readonly reason: "not from here" };

export const deviceNameKey = (device: DeviceId): string => `device/${device}/name`;

export interface OwnDevice {
  readonly device: DeviceId;
  readonly name: string;
  readonly isThis: boolean;
  readonly isHere: boolean;
  /** Another device has signed it out, but it has not received that yet. */
  readonly isTold: boolean;
  /** Undefined if the device has never reported. */
  readonly seenAtMs: number | undefined;
  /** As the device reports it. If it has not, assume that it stores the words. */
  readonly custody?: Custody | undefined;
  /** It has been asked to delete the recovery words and has not done so yet. */
  readonly isForgetting?: boolean;
}

/** How a device stores the recovery words: unencrypted, under their own passphrase, or not at all. */
export type Custody = "words" | "passphrase" | "none";

/** Revoked, or signed out and erased. */
export interface FormerDevice extends Pick<OwnDevice, "device" | "name" | "custody"> {
  readonly isRevoked: boolean;
}

export interface Protection {
  readonly here:
    | { readonly kind: "words" | "none" }
    | { readonly kind: "passphrase"; readonly passphrase: string; readonly cost?: Cost };
  /** Asks the other devices to delete their unencrypted copies. */
  readonly removesElsewhere: boolean;
}

/** `offline`: nothing was changed. */
export type RevokeOutcome = "revoked" | "offline";

export interface RevokedState {
  /** No revoked device can read new settings or keys. If this stays false, revoke again. */
  readonly isListSafe: boolean;
  /** The spaces that the revoked device made the user leave. A conversation's name may be empty. */
  readonly lost: readonly { readonly tag: SpaceTag; readonly name: string }[];
}

/**
 * `secret` is the recovery words or their passphrase. Calls reject if it is wrong, or is missing on
 * a device whose custody is `passphrase` or `none`.
 */
export interface DeviceManager {
  readonly former: Observable<readonly FormerDevice[]>;
  /** Changes when `stateOf` may give another answer. */
  readonly changed: Observable<unknown>;
  /** Permanent. Resolves once it is stored; spaces then rotate their keys in the background. */
  revoke(device: DeviceId, secret?: string): Promise<RevokeOutcome>;
  signOut(device: DeviceId, secret?: string): Promise<void>;
  /** Changes where the words are stored. False, with nothing changed, if `words` are not this person's. */
  protect(words: string, protection: Protection): Promise<boolean>;
  stateOf(revoked: DeviceId): Promise<RevokedState>;
  /** Restores one of `RevokedState.lost`. */
  restoreSpace(revoked: DeviceId, space: SpaceTag): Promise<void>;
}

/** The settings key that records when another device signed this device out. */
export const outKey = (device: DeviceId): string => `device/${device}/out`;

/** The interface of the lock screen. */
export interface LockedDoor {
  /** Unlocks the device. Resolves with false for a wrong passphrase. */
  open(passphrase: string): Promise<boolean>;
  /** The credential of the passkey that also unlocks the device, if there is one. */
  readonly passkey: Uint8Array | undefined;
  /** Resolves with false for another passkey's secret. */
  openWithPasskey(secret: Uint8Array): Promise<boolean>;
  /** Resolves when this or another tab unlocks the device. */
  readonly opened: Promise<void>;
  /** Deletes all data on this device and restarts the app. */
  erase(): Promise<void>;
}
