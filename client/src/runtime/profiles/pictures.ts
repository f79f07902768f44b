/** Collects the pictures of the user's spaces and of their members. */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";
import { decodePicture, type ProfilePicture } from "../../model/files/profile-picture.ts";
import { derived, each, nested, type Observable, sameValue } from "../../platform/observable.ts";
import type { Profiles } from "./api.ts";
import { pictureKey } from "./picture-key.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";

type Candidate = readonly [of: MemberId | SpaceTag, picture: ProfilePicture | undefined];

/** Every receipt recomputes the list, so each register is decoded only once. */
const decoded = new WeakMap<Uint8Array, ProfilePicture | undefined>();

export function picturesOf({ all, personal }: OpenSpaces): Profiles["pictures"] {
  const outer = derived([all], (spaces) => spaces.filter(({ within }) => within === undefined));
  const own = derived([nested(personal, (settings) => settings?.get(pictureKey))], decodePicture);
  return derived(
    [each(outer, ({ core }) => candidatesIn(core)), own, personal],
    (lists, photo, settings) => {
      const newest = new Map(
        lists.flat().sort(([, a], [, b]) => (a?.sinceMs ?? -1) - (b?.sinceMs ?? -1)),
      );
      if (settings !== undefined && photo !== undefined) newest.set(settings.core.me, photo);
      return new Map(
        [...newest].flatMap(([id, picture]) => (picture?.url ? [[id, picture.url] as const] : [])),
      );
    },
    sameValue,
  );
}

/** The space's picture, and the photo that each device publishes for its own member. */
function candidatesIn(core: SpaceCore): Observable<readonly Candidate[]> {
  const { board, device, rules } = core;
  core.know([{ kind: "photo" }]).catch(device.onBug);
  const ofSpace = derived([rules.ownerSettings], (settings) =>
    decodePicture(settings.get(pictureKey)),
  );
  return derived(
    [core.membership, ofSpace, device.privacy.blocks, core.registersVersion],
    ({ members }, picture, blocks) => {
      const candidates: Candidate[] = [[core.tag, picture]];
      for (const { id, hasLeft, replicas } of members.values()) {
        if (hasLeft || blocks.has(id)) continue;
        for (const { plain } of replicas.flatMap(
          ({ replica }) => board.photos.get(replica) ?? [],
        )) {
          if (!decoded.has(plain))
            decoded.set(plain, decodePicture(new TextDecoder().decode(plain).replaceAll("\0", "")));
          candidates.push([id, decoded.get(plain)]);
        }
      }
      return candidates;
    },
    sameValue,
  );
}
