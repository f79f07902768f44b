/**
 * The relay has everything. With all other devices gone, a new member and a device recovered from
 * words must show what the model requires and what the others showed.
 */
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { invite, join } from "../actions/members.ts";
import { hasRole } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { type Survey, takeSurvey } from "../survey.ts";
import { Turn } from "../turn.ts";
import { checkConvergence, checkSameContent } from "./convergence.ts";
import { checkDelivery } from "./delivery.ts";
import { checkNewcomer } from "./newcomer.ts";
import { checkRoles } from "./roles.ts";

/** This check comes last, because it switches every device off. */
export async function checkRelayCopy(sim: Simulation, survey: Survey, random: Prng): Promise<void> {
  const { people, workspace } = sim.model;
  const owner = sim.inUse.find(({ person }) => hasRole(workspace, person, "owner") === "yes");
  if (owner === undefined) return sim.excuse("no owner is left to invite a final reader");
  const person = random.pick(people.filter((each) => hasRole(workspace, each, "reader") === "yes"));
  const inviter = new Turn(sim, owner, random);
  const link = await invite(inviter, "reader");
  await sim.sync();

  sim.context = "from the relay alone, ";
  await readAlone(sim, survey, () => join(inviter, link, "reader", "Newcomer"));
  await readAlone(sim, survey, async () => {
    const profile = await sim.newProfile();
    await profile.tab.app.account.link(person.recoveryWords);
    sim.log(`${sim.addDevice(person, profile).name} is recovered from words`);
  });
}

async function readAlone(
  sim: Simulation,
  before: Survey,
  start: () => Promise<void>,
): Promise<void> {
  for (const device of sim.devices) sim.lose(device);
  await start();
  await sim.sync();
  const survey = await takeSurvey(sim);
  await checkDelivery(sim, survey);
  checkRoles(sim, survey);
  checkConvergence(sim, survey);
  for (const device of sim.inUse) await checkNewcomer(sim, device);
  checkSameContent(sim, [...before, ...survey]);
}
