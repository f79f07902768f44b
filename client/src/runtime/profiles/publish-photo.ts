/**
 * Copies the user's photo from their personal settings to this device's register in a workspace.
 * Unlike a file, a register can be written by a reader, and no clean-up of any version deletes it.
 */
import { derived, nested, type Observable } from "../../platform/observable.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import { pictureKey } from "./picture-key.ts";

/** Returns the function that stops it. */
export function publishPhoto(
  core: SpaceCore,
  personal: Observable<PersonalSettings | undefined>,
  setRegister: (value: Uint8Array) => Promise<void>,
): () => void {
  const photo = derived(
    [nested(personal, (settings) => settings?.get(pictureKey)), core.membership],
    (value, { founding }) =>
      founding && kindOf(core) === "workspace" && !core.hasLeft ? value : undefined,
  );
  let writing = Promise.resolve();
  const publish = (): void => {
    const value = photo.get();
    if (value === undefined) return;
    writing = writing
      .then(() => setRegister(new TextEncoder().encode(value)))
      .catch(core.device.onBug);
  };
  publish();
  return photo.subscribe(publish);
}
