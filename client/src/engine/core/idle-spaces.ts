/** What the engine needs of the spaces that a tab has not loaded. The app decides which they are. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceRecord } from "./space-records.ts";

export interface IdleSpaces {
  readonly all: ReadonlyMap<SpaceTag, { tag: SpaceTag; record: SpaceRecord; core(): SpaceCore }>;
  /** Loads the space. Does nothing unless it is idle. */
  wake(tag: SpaceTag): void;
  /** Loads the space, or the spaces nested in it. */
  wakeWithin(tag: SpaceTag): void;
  /** Whether the space is idle and may stay so with this record. Loads it if not. */
  remains(tag: SpaceTag, record: SpaceRecord): boolean;
  close(): void;
}
