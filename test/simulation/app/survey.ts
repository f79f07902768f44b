/** What the devices show once every fault has ended, read once for all checks. */
import type { Device } from "./device.ts";
import type { Audience } from "./model/model.ts";
import { isLinkOpen, reads } from "./model/rules.ts";
import { all, type Verdict } from "./model/verdict.ts";
import { readScreen, type Screen } from "./screen.ts";
import type { Simulation } from "./simulation.ts";

export interface View extends Screen {
  readonly device: Device;
  readonly audience: Audience;
  /** The model says that the device must have everything in this audience. */
  readonly isReader: boolean;
}

export type Survey = readonly View[];

export async function takeSurvey(sim: Simulation): Promise<Survey> {
  const views: View[] = [];
  for (const audience of sim.model.audiences) {
    for (const device of sim.inUse) {
      const isReader = follows(sim, audience, device) === "yes";
      const space = device.app.space(audience.tag);
      if (space !== undefined)
        views.push({ device, audience, isReader, ...(await readScreen(space)) });
      else if (isReader)
        sim.fail("a reader lacks a space", `${device.name} lacks ${audience.name}`);
    }
  }
  return views;
}

function follows({ model }: Simulation, audience: Audience, { person }: Device): Verdict {
  const link = model.links.find(({ guests }) => guests === audience);
  return all(reads(model, audience, person), link ? isLinkOpen(model, link) : "yes");
}

export const readersOf = (survey: Survey, audience: Audience): View[] =>
  survey.filter((view) => view.audience === audience && view.isReader);
