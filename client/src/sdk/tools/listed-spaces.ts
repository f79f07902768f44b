/** Opens all of a person's spaces, so that a revocation reaches each of them. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { tagOfOwnSpace } from "@skein/shared/space/own-space.ts";
import { nextStep } from "@skein/shared/space/parting-steps.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import { opensSpace } from "../../engine/devices/listed-keys.ts";
import { listedIn, recordOf } from "../../engine/devices/space-list.ts";
import type { Engine } from "../../engine/engine.ts";

/**
 * Includes the conversations, private notes and guest copies that `skein/browser` otherwise skips.
 * Returns the spaces that could not be opened, or that contain one.
 */
export async function openListedSpaces(
  { device, held }: Engine,
  personal: PersonalSettings,
): Promise<SpaceTag[]> {
  await held.whole;
  const records = new Map((await held.records()).map(({ key, value }) => [key, value]));
  const unopened: SpaceTag[] = [];
  for (const tag of [...personal.bytes.keys()].flatMap((key) => tagOfOwnSpace(key) ?? [])) {
    const listing = listedIn(personal, tag);
    if (listing === undefined || held.space(tag) !== undefined) continue;
    if (listing === "unknown") unopened.push(tag);
    else if (listing.state === "in") {
      const { within, keys } = listing;
      const record = records.get(tag);
      const parent = within && records.get(within);
      const mayEnter = record?.left === undefined && nextStep(undefined, "in", parent) === "enter";
      if (mayEnter && (await opensSpace(device, keys, tag)))
        await held.entry.enterOwn(tag, recordOf(device, listing));
      else unopened.push(within ?? tag);
    }
  }
  return unopened;
}
