/**
 * Under which keys `localStorage` says where somebody was, by the ids of their spaces and notes. They go when the
 * device is erased, and those of a space with that.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

export const placeKeysOf = (space: SpaceTag) => ({
  lastPlace: `skein.place.${space}`,
  openFolders: `skein.folders.${space}`,
});

export const justReadKey = "skein.just-read";

export const isPlaceKey = (key: string): boolean =>
  key === justReadKey || /^skein\.(place|folders)\./.test(key);
