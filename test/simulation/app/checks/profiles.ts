/** Every member sees the workspace's name and picture, and the photos of members whom they have not blocked. */
import type { Register } from "../model/register.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

export async function checkProfiles(sim: Simulation, survey: Survey): Promise<void> {
  const { workspace, name, picture, photos } = sim.model;
  for (const { device } of readersOf(survey, workspace)) {
    const app = device.tabs[0]?.app;
    const space = app?.space(workspace.tag);
    const profiles = await app?.profiles();
    if (space === undefined || profiles === undefined) continue;
    await space.core.know([{ kind: "photo" }]);
    const urls = profiles.pictures.get();
    const expectValue = <T>(
      what: string,
      shown: T,
      { final }: Pick<Register<T>, "final">,
    ): void => {
      if (final.includes(shown)) return;
      sim.fail(`${what} is wrong`, `${String(shown)} on ${device.name}, not ${final.join(" or ")}`);
    };
    expectValue("the workspace's name", space.name.get(), name);
    expectValue("the workspace's picture", urls.get(workspace.tag), picture);
    for (const [person, photo] of photos) {
      const isShown =
        space.members.get().some(({ id }) => id === person.id) &&
        !space.people.blocked.get().has(person.id);
      // Only a device that is still in use publishes the latest photo.
      const isCurrent = sim.inUse.some((each) => each.person === person);
      const allowed = isCurrent ? photo.final : photo.ever;
      expectValue("a photo", urls.get(person.id), { final: isShown ? allowed : [undefined] });
    }
  }
}
