/** Linking, listing and unlocking a person's devices. */
import type { LinkingState } from "@skein/shared/space/linking.ts";
import type { Carried } from "@skein/shared/space/linking-secret.ts";
import type { Observable } from "../../platform/observable.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";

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

export type LinkingRefusal =
  | Extract<Carried, { kind: "refusal" }>
  /** Recovery words, where there is a person already. */
  | { readonly kind: "refusal"; readonly reason: "not here" }
  /** The member keys are on the person's first device alone. */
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
