/** Finds or creates the space that holds a user's private notes. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { kindOf, onlyMeName } from "../../engine/core/space-kind.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export async function onlyMe(held: OpenSpaces, within: SpaceTag): Promise<SpaceTag> {
  const parent = held.space(within);
  if (parent === undefined || parent.within !== undefined)
    // Untranslated: an error for programs.
    throw new Error(`No top-level space ${within} is open on this device.`);
  const { device, record, identity } = parent.core;
  await held.whole;
  return device.platform.locks.request(`${device.name}/only-me/${within}`, async () => {
    // Another tab may just have created it.
    const records = await held.records();
    if (records.some(({ key, value }) => value.name === onlyMeName && !held.core(key)))
      await held.follow(records);
    const inner = held.all.get().filter((space) => space.within === within);
    await Promise.all(inner.map(({ core }) => core.ready));
    // Notes that were left with their parent sync again if the user rejoins it.
    const isUsable = (core: SpaceCore): boolean =>
      !core.record.get().isLeftElsewhere ||
      (record.get().isLeftElsewhere === true && !core.hasLeft);
    const [known] = inner
      .filter(
        ({ core }) => kindOf(core) === "private notes" && core.mayWrite && !core.record.get().left,
      )
      .filter(({ core }) => isUsable(core))
      .map(({ tag }) => tag)
      .sort();
    const more = { within, relays: record.get().relays };
    return known ?? (await held.entry.found("direct", onlyMeName, identity(), more)).tag;
  });
}
