/** Linking, listing and unlocking a person's devices. */
import type { LinkingState } from "@skein/shared/space/linking.ts";
import type { Carried } from "@skein/shared/space/linking-secret.ts";
import type { Observable } from "../../platform/observable.ts";
import type { DeviceId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Cost } from "../../model/backup/sealed-file.ts";

export type Arrival =
  /** `isConnected`: whoever has the list of spaces is asked for it just now. */
  | { readonly kind: "looking"; readonly isConnected: boolean }
  /** There are spaces, and they are being opened. */
  | { readonly kind: "coming"; readonly names: readonly string[] }
  /** Somebody has answered, and knows of none. */
  | { readonly kind: "nothing" };

export type LinkingView =
  | LinkingState
  /** The relay does not answer, or takes no new space from this device. */
  | { readonly kind: "no relay"; readonly relay: string; readonly needsToken: boolean };

export interface Linking {
  readonly kind: "linking";
  /** For the other device; undefined where this one was given it. */
  readonly shown: { readonly link: string; readonly words: string } | undefined;
  readonly state: Observable<LinkingView>;
  /** The person has looked at both screens. */
  compared(areSame: boolean): void;
  /** Ends it, if it has not come to its end. */
  close(): void;
}

export interface LinkOptions {
  /** The recovery words or their passphrase, as for `DeviceManager`. */
  readonly secret?: string | undefined;
  /**
   * Withholds the recovery words, so that the new device can be fully revoked. Otherwise it gets
   * them if this device stores them unprotected.
   */
  readonly revocable?: boolean;
}

export type LinkingRefusal =
  | Extract<Carried, { kind: "refusal" }>
  /** Recovery words, where there is a person already. */
  | { readonly kind: "refusal"; readonly reason: "not here" }
  /** This needs a managing device or the recovery words. */
  | { readonly kind: "refusal"; readonly reason: "not from here" };

export const deviceNameKey = (device: DeviceId): string => `device/${device}/name`;

export interface OwnDevice {
  readonly device: DeviceId;
  readonly name: string;
  readonly isThis: boolean;
  readonly isHere: boolean;
  /** Another device has signed it out, and it has not heard of it. */
  readonly isTold: boolean;
  /** Undefined for one that has never said. */
  readonly seenAtMs: number | undefined;
  /** As the device reports it. Undefined for an older app, which stores the words. */
  readonly custody?: Custody | undefined;
  /** It has been asked to delete the recovery words and has not done so yet. */
  readonly isForgetting?: boolean;
}

/**
 * How a device stores the recovery words: unencrypted, under their own passphrase, or not at all.
 * `keys`: the first device of an identity that has member keys but no words.
 */
export type Custody = "words" | "passphrase" | "none" | "keys";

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
  /** What was left from that device. A conversation's name may be empty. */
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
  /** Takes one of `RevokedState.lost`. */
  restoreSpace(revoked: DeviceId, space: SpaceTag): Promise<void>;
}

/** When another device signed it out. */
export const outKey = (device: DeviceId): string => `device/${device}/out`;

/** What stands before a locked device. */
export interface LockedDoor {
  /** False for a wrong passphrase. */
  open(passphrase: string): Promise<boolean>;
  /** Resolves when it is open, or another tab of this device was opened. */
  readonly opened: Promise<void>;
  /** Takes away all that is stored here, and begins anew. */
  erase(): Promise<void>;
}
