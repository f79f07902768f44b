/** What the engine needs of the spaces that a tab has not loaded. The app decides which they are. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "./space-core.ts";
import type { SpaceRecord } from "./space-records.ts";

export interface IdleSpaces {
  readonly all: ReadonlyMap<SpaceTag, { tag: SpaceTag; record: SpaceRecord; core(): SpaceCore }>;
  /** Loads the space. Does nothing unless it is idle. */
  wake(tag: SpaceTag): void;
}
