/** The stored edits of a note, from which edits that were made apart are merged by words. */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { Stamp } from "@skein/shared/crdt/crdt.ts";
import type { AuthoredUpdate } from "@skein/shared/crdt/engine/yjs-document.ts";

export type UpdateStep = Stamp & AuthoredUpdate;

/** A whole note snapshot, which stands for edits that this device never received one by one. */
export interface StateStep {
  readonly state: Uint8Array;
  /** The log positions that the state includes. */
  readonly vector: VersionVector;
  /** For each other device, the first position that only the state includes. */
  readonly firstNew: VersionVector;
}

export interface MergeInput {
  /** The note before the first step. */
  readonly snapshot: Uint8Array | undefined;
  /** The log positions that the snapshot includes. */
  readonly vector: VersionVector;
  /** In the order of application. */
  readonly steps: readonly (UpdateStep | StateStep)[];
  /** The number of the note's last stored update. It starts again when the space is reloaded. */
  readonly upTo: number;
}
