/**
 * The `localStorage` keys that remember the user's position in the app. They hold space and note
 * ids, so they are deleted when the device is erased or their space is removed.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

export const placeKeysOf = (space: SpaceTag) => ({
  lastPlace: `skein.place.${space}`,
  usedAtMs: `skein.used.${space}`,
  openFolders: `skein.folders.${space}`,
  collapsedSections: `skein.sections.${space}`,
});

export const justReadKey = "skein.just-read";

export const isPlaceKey = (key: string): boolean =>
  key === justReadKey || /^skein\.(place|used|folders|sections)\./.test(key);
