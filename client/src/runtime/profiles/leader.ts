/** Publishes the user's photo in each space. */
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { publishPhoto } from "./publish-photo.ts";

export function whileLed(space: LedSpace): readonly (() => void)[] {
  return [
    publishPhoto(space.core, space.leader.engine.held.personal, (photo) => space.setPhoto(photo)),
  ];
}
