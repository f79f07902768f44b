/**
 * What a feature declares in its entry file. A feature adds members to the engine's objects by
 * returning them from a hook, and declares their types with `declare module`.
 */
import type { Projection } from "@skein/shared/device/applying.ts";
import { placementOf } from "@skein/shared/device/placement.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Device, DeviceBase } from "./core/device.ts";
import type { SpaceCore } from "./core/space-core.ts";
import type { Engine } from "./engine.ts";
import type { LeaderTab } from "./leader/leader-tab.ts";
import type { LedSpace } from "./leader/led-space.ts";
import type { Space } from "./space.ts";
import type { SnapshotContent } from "./leader/engine-snapshots.ts";

/** Each hook runs for all features in the order of their list. */
export interface Feature {
  readonly name: string;
  /** The features whose members it uses when it starts. They come before it in the list. */
  readonly needs?: readonly Feature[];
  /** Its kinds of operations, up to 0xff, and the read models that they are applied to. */
  readonly projection?: Projection;
  /** Runs before anything reads the database, which it may replace with a wrapper. */
  storage?(base: DeviceBase): Promise<Partial<Omit<Device, "kv"> & DeviceBase>>;
  /** Adds resources that all services of a tab share. */
  device?(device: Device): Partial<Device>;
  /** Runs before a space's stored state is read, also for the personal space. */
  core?(core: SpaceCore): Partial<SpaceCore>;
  /** Starts its services for the whole device, in every tab, and returns its API. */
  tab?(engine: Engine): Partial<Engine>;
  /** Starts its services for one space, in every tab, and returns its API. */
  space?(space: Space): Partial<Space>;
  /** Runs before the user leaves a space, or before its deletion for everyone is carried out. */
  beforeParting?(engine: Engine, space: SpaceTag, reason: "leaving" | "deletion"): Promise<void>;
  /** Runs when a space that this device gives up has sent its changes, and still has its keys. */
  beforeDeletingKeys?(engine: Engine, space: SpaceTag): Promise<void>;
  /** Loads its code for the leader, the one tab of a device that syncs. */
  loadLeader?(): Promise<LeaderPart>;
}

/** Usually the exports of the feature's `leader.ts`. */
export interface LeaderPart {
  /** Starts its services for the whole device, and answers its requests. */
  inTab?(leader: LeaderTab): Partial<LeaderTab> | void;
  /** A space starts only after this has resolved. */
  prepare?(core: SpaceCore): Promise<void>;
  /** Its part of snapshots. It is called before the space's services exist. */
  snapshots?(space: LedSpace): Partial<SnapshotContent>;
  /** Starts its services for one space. */
  inSpace?(space: LedSpace): Partial<LedSpace> | void;
  /** Runs just before the space is connected. Returns what to stop when it closes. */
  whileLed?(space: LedSpace): readonly ((() => void) | undefined)[];
}

const kindMax = 0xff;

/** Throws if a feature comes before one that it needs, or if two declare an operation kind. */
export function checkFeatures(features: readonly Feature[]): void {
  for (const [at, { name, needs = [] }] of features.entries()) {
    const missing = needs.find((needed) => !features.slice(0, at).includes(needed));
    // Untranslated: an error for developers.
    if (missing) throw new Error(`The feature "${name}" needs "${missing.name}" before it.`);
  }
  for (let kind = 1; kind <= kindMax; kind++) {
    // A projection may repeat the engine's placement of a kind.
    const unclaimed = [undefined, "deferred", placementOf(kind)];
    const [first, second] = features.filter(
      (each) => !unclaimed.includes(each.projection?.placementOf(kind)),
    );
    // Untranslated: an error for developers.
    if (first && second)
      throw new Error(
        `The features "${first.name}" and "${second.name}" both declare the operation kind ${kind}.`,
      );
  }
}
