/** The user, their list of spaces and the device's storage, as views see them. */
import type { DeviceId, MemberId, SpaceTag } from "@skein/shared/id/id.ts";

export type TokenAnswer = "taken" | "wrong token" | "too fast" | "relay unreachable";

export interface Me {
  readonly name: string;
  readonly member: MemberId;
  readonly device: DeviceId;
  /** This is not the user's first device, so existing data may still be arriving. */
  readonly isFurther: boolean;
}

export interface SpacePutAway {
  readonly tag: SpaceTag;
  readonly name: string;
}

export interface SpaceSummary {
  readonly tag: SpaceTag;
  readonly name: string;
  /** Filtered by the user's notification levels. Comments count only if they mention the user. */
  readonly unread: number;
}

export interface StorageState {
  readonly usedBytes: number | undefined;
  readonly quotaBytes: number | undefined;
  readonly persistent: boolean;
  /** Whether this appears to be a private window, whose storage is deleted when it closes. */
  readonly isPrivate: boolean;
}
