/** Implements `Profiles`. Loaded after the first paint. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { encodeSetting } from "@skein/shared/space/setting.ts";
import { decodePicture, encodePicture } from "../../model/files/profile-picture.ts";
import { pictureKey } from "./picture-key.ts";
import type { Profiles } from "./api.ts";
import { assertName } from "../../engine/core/assert-name.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { picturesOf } from "./pictures.ts";
import { renamedKey } from "./renames.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

export const profilesOf = (held: OpenSpaces): Profiles => ({
  pictures: picturesOf(held),
  async setPhoto(jpeg) {
    const [core, settings] = held.personalSpace();
    // The previous photo may come from a device whose clock is ahead.
    const previousMs = decodePicture(settings.get(pictureKey).get())?.sinceMs ?? 0;
    const sinceMs = Math.max(core.device.env.clock.now(), previousMs + 1);
    await settings.set(pictureKey, encodePicture(sinceMs, jpeg));
  },
  async setSpacePicture(space, jpeg) {
    await writeSetting(await ownedSpace(held, space), pictureKey, encodePicture(0, jpeg));
  },
  async renameSpace(space, spaceName) {
    assertName(spaceName);
    const core = await ownedSpace(held, space);
    if (spaceName === core.membership.get().spaceName) return;
    const { lamport } = await core.appendMembership({ kind: "name", spaceName });
    const key = renamedKey(core.me, lamport);
    await writeSetting(core, key, String(Math.floor(core.device.env.clock.now())));
  },
});

async function ownedSpace(held: OpenSpaces, space: SpaceTag): Promise<SpaceCore> {
  const core = held.all.get().find(({ tag }) => tag === space)?.core;
  await core?.ready;
  // Untranslated: an error for developers.
  if (!core?.rules.mayModerate) throw new Error("Only an owner of the space can do this.");
  return core;
}

const writeSetting = (core: SpaceCore, key: string, text: string): Promise<void> =>
  core.rules.append(() => [encodeSetting({ key, value: new TextEncoder().encode(text) })]);
