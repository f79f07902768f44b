/**
 * The relay has everything. With all other devices gone, a new member and a device recovered from
 * words must show what the model requires and what the others showed.
 */
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { unsaidSight } from "@skein/shared/space/membership-sight.ts";
import { invite, join } from "../actions/members.ts";
import type { Device } from "../device.ts";
import { hasRole } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, takeSurvey } from "../survey.ts";
import { Turn } from "../turn.ts";
import { checkConvergence, checkSameContent, comparable } from "./convergence.ts";
import { checkDelivery } from "./delivery.ts";
import { checkNewcomer } from "./newcomer.ts";
import { checkRoles } from "./roles.ts";

/** This check comes last, because it switches every device off. */
export async function checkRelayCopy(sim: Simulation, survey: Survey, random: Prng): Promise<void> {
  const { people, workspace } = sim.model;
  const owner = sim.inUse.find(({ person }) => hasRole(workspace, person, "owner") === "yes");
  if (owner === undefined) return sim.excuse("no owner is left to invite a final reader");
  const person = random.pick(people.filter((each) => hasRole(workspace, each, "reader") === "yes"));
  const before = comparable(sim, survey);
  const inviter = new Turn(sim, owner, random);
  const link = await invite(inviter, "reader");
  await sim.sync();

  const lateEntries = lateEntriesIn(sim, survey);
  sim.context = "from the relay alone, ";
  await readAlone(sim, before, lateEntries, () => join(inviter, link, "reader", "Newcomer"));
  await readAlone(sim, before, lateEntries, async () => {
    const profile = await sim.newProfile();
    await profile.tab.app.link(person.recoveryWords);
    sim.log(`${sim.addDevice(person, profile).name} is recovered from words`);
  });
}

async function readAlone(
  sim: Simulation,
  before: Survey,
  lateEntries: number,
  start: () => Promise<void>,
): Promise<void> {
  for (const device of sim.devices) sim.lose(device);
  await start();
  await sim.sync();
  // A late change can arrive before its author's removal. A reader undoes it ten seconds later.
  const hasLateChange = ({ tabs }: Device): boolean => {
    const core = tabs[0]?.app.space(sim.model.workspace.tag)?.core;
    return core !== undefined && unsaidSight(core.membership.get(), core.vector.get()).length > 0;
  };
  if (sim.inUse.some(hasLateChange)) {
    await sim.until("a late change stays unconfirmed", () => !sim.inUse.some(hasLateChange));
    await sim.sync();
  }
  const survey = await takeSurvey(sim);
  await checkDelivery(sim, survey);
  checkRoles(sim, survey);
  checkConvergence(sim, survey);
  for (const device of sim.inUse) await checkNewcomer(sim, device);
  if (lateEntriesIn(sim, survey) > lateEntries)
    sim.excuse("a new device has accepted a removed member's late change");
  else checkSameContent(sim, [...before, ...comparable(sim, survey)]);
}

/** How far the logs of the workspace's former writers count. It grows when a writer accepts more. */
function lateEntriesIn({ model }: Simulation, survey: Survey): number {
  const [view] = readersOf(survey, model.workspace);
  const membership = view?.device.tabs[0]?.app.space(model.workspace.tag)?.core.membership.get();
  return [...(membership?.reach.values() ?? [])].reduce((sum, seq) => sum + seq, 0);
}
