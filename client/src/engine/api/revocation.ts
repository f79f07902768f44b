/** The views' interface to revoking a lost device: what it did, and how far its lockout has got. */
import type { DeviceId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Observable } from "../../platform/observable.ts";
import type { Role } from "./members.ts";
import type { KindOfSpace } from "./space-kind.ts";

export interface Revocations {
  /** The recent membership changes made on one of the user's devices, newest first in each space. */
  review(device: DeviceId): Promise<readonly DeviceAct[]>;
  /** Takes effect when the device is revoked, and not afterwards. */
  setUndone(act: string, isUndone: boolean): Promise<void>;
  /** One row for each space and conversation that the user's revoked device could read. */
  progress(device: DeviceId): Observable<readonly RevocationRow[]>;
  /** Covers the revoked devices of all members. Undefined if there are none. */
  inSpace(space: SpaceTag): Observable<SpaceRevocation | undefined>;
}

export interface DeviceAct {
  readonly id: string;
  /** The name of the space or conversation. */
  readonly where: string;
  readonly kind: "invited" | "let in" | "given role" | "removed";
  readonly role: Role | undefined;
  /** The affected members. For an invite, those who joined with it. */
  readonly names: readonly string[];
  /** By that device's clock. */
  readonly atMs: number | undefined;
  readonly isUndone: boolean;
}

export interface RevocationState {
  /**
   * - `sending`: this device has yet to deliver the revocation or new keys.
   * - `owner`: one of `waitsFor` has to connect and rotate the keys.
   * - `away`: the space is put away on this device.
   * - `removed`: the user cannot tell the space until an owner restores their access.
   */
  readonly state: "sending" | "owner" | "away" | "removed" | "done";
  readonly waitsFor: readonly { readonly id: MemberId; readonly name: string }[];
}

export interface RevocationRow extends RevocationState {
  readonly space: SpaceTag;
  readonly name: string;
  readonly kind: KindOfSpace;
}

export interface SpaceRevocation extends RevocationState {
  /** Names of the members whose revoked device may still have access. */
  readonly of: readonly string[];
}
