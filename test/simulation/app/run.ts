/** Runs one list of steps on whole apps, ends all faults, and checks the result against the model. */
import { hash } from "node:crypto";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { onVirtualTime } from "../../support/virtual/time.ts";
import { passDays } from "./actions/ageing.ts";
import { wipeAfterEviction } from "./actions/eviction.ts";
import { invite, join } from "./actions/members.ts";
import { checkOldKey, outliveRelay } from "./actions/refill.ts";
import { checkConvergence, checkQuiet } from "./checks/convergence.ts";
import { checkDelivery } from "./checks/delivery.ts";
import { checkErasure } from "./checks/erasure.ts";
import { checkExport } from "./checks/export.ts";
import { checkLinks } from "./checks/links.ts";
import { checkProfiles } from "./checks/profiles.ts";
import { countRaces, settleDeletions } from "./checks/races.ts";
import { checkReaders, writeProbes } from "./checks/readers.ts";
import { checkRelayCopy } from "./checks/relay-copy.ts";
import { checkRoles } from "./checks/roles.ts";
import { checkSurvival } from "./checks/survival.ts";
import { checkWarnings } from "./checks/warnings.ts";
import { actions } from "./features.ts";
import { recordLateRows } from "./late-rows.ts";
import { Audience, Channel } from "./model/model.ts";
import type { AppOptions, Step } from "./options.ts";
import { Simulation, Violation } from "./simulation.ts";
import { takeSurvey } from "./survey.ts";
import { increment, type Tally } from "./tally.ts";
import { members, Refused, Skipped, Turn } from "./turn.ts";

export interface AppOutcome {
  readonly options: AppOptions;
  readonly violations: readonly string[];
  readonly lines: readonly string[];
  readonly tally: Tally;
  readonly events: number;
  readonly traceHash: string;
}

/** A link closes a minute after its note was trashed, and key requests back off to a minute. */
const healingMs = 50_000;
const stageMsMax = 600_000;

export function runApp(options: AppOptions): Promise<AppOutcome> {
  const { seed, cryptoMsMax } = options;
  return onVirtualTime({ seed, cryptoMsMax }, async (kernel) => {
    const sim = new Simulation(kernel, options);
    for (const name of Object.keys(actions)) sim.tally.tookEffect[name] = 0;
    const onRejection = (error: unknown): number => sim.world.bugs.push(error);
    process.on("unhandledRejection", onRejection);
    try {
      await inTime("the set-up", setUp(sim, options.people));
      for (const step of options.steps) await inTime(step[0], takeStep(sim, step));
      await inTime("the final checks", finish(sim, options));
    } catch (error) {
      if (error instanceof Violation) sim.violations.push(error.message);
      else sim.world.bugs.push(error);
    }
    for (const bug of sim.world.bugs.splice(0)) {
      sim.fail(
        `an error was thrown: ${String(bug)}`,
        bug instanceof Error ? String(bug.stack) : "",
      );
    }
    const { violations, lines, tally } = sim;
    const events = kernel.eventCount;
    const traceHash = hash("sha256", JSON.stringify([lines, events, kernel.random.u32()]));
    await sim.world
      .end()
      .catch((error: unknown) => sim.fail("closing the apps failed", String(error)));
    process.off("unhandledRejection", onRejection);
    return { options, violations, lines, tally, events, traceHash };
  });
}

function inTime<T>(stage: string, work: Promise<T>): Promise<T> {
  const { promise, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Violation(`${stage} never finishes`)), stageMsMax);
  return Promise.race([work, promise]).finally(() => clearTimeout(timer));
}

async function setUp(sim: Simulation, people: number): Promise<void> {
  const { model } = sim;
  const turn = new Turn(sim, await sim.addPerson("Ana"), new Prng(0));
  const workspace = new Audience(
    "the workspace",
    "workspace",
    await turn.app.createSpace("Garden"),
  );
  model.audiences.push(workspace);
  model.rule(turn.did("creates the workspace"), workspace, turn.person, "owner");
  const space = turn.space(workspace);
  model.channels.push(new Channel(workspace, turn.pick(space.chat.channels.get()).id));
  await sim.until("a new space does not sync", () => space.sync.get().equal);
  const link = await invite(turn, "editor");
  for (let count = 1; count < people; count++) await join(turn, link, "editor");
  await sim.sync();
}

async function takeStep(sim: Simulation, [name, stepSeed, pause]: Step): Promise<void> {
  const action = actions[name];
  if (action === undefined) throw new RangeError(`There is no action named ${name}.`);
  const random = new Prng(stepSeed);
  const { by = members } = action;
  const devices = sim.inUse.filter((device) => device.isRunning && by(device, sim.model, random));
  if (devices.length === 0) return;
  const turn = new Turn(sim, random.pick(devices), random);
  turn.tab.active.set(true);
  try {
    await action.run(turn);
  } catch (error) {
    if (!(error instanceof Skipped)) throw error;
    if (error instanceof Refused) judgeRefusal(turn, name, error);
    return;
  }
  if (turn.hasEffect) increment(sim.tally.tookEffect, name);
  if (pause === "sync") await sim.sync();
  else if (pause > 0) await sim.kernel.sleep(pause);
}

function judgeRefusal(turn: Turn, action: string, { message, isAllowed }: Refused): void {
  const { sim, device } = turn;
  turn.log(`is refused ${action}: ${message}`);
  increment(sim.tally.refused, action);
  if (isAllowed === "maybe") sim.excuse("a refusal depends on what the device has received");
  if (isAllowed === "yes")
    throw new Violation(`an allowed action is refused: ${action}\n    ${device.name}: ${message}`);
}

async function finish(sim: Simulation, options: AppOptions): Promise<void> {
  const { seed, outlivesRelay, isLargeSpace, steps } = options;
  const random = new Prng(seed);
  await sim.endFaults();
  await sim.kernel.sleep(healingMs);
  await sim.sync();
  // A message that arrives after its expiry can be read for a day.
  if (sim.world.aheadMs > 0) await passDays(sim, 2);
  const probes = await writeProbes(sim);
  await sim.sync();

  await recordLateRows(sim);
  const survey = await takeSurvey(sim);
  await checkDelivery(sim, survey);
  checkRoles(sim, survey);
  checkConvergence(sim, survey);
  await checkWarnings(sim, survey);
  await checkReaders(sim, probes);
  for (const devices of Map.groupBy(sim.inUse.filter(members), ({ person }) => person).values()) {
    const exporter = random.pick(devices);
    await checkExport(sim, exporter, exporter.app);
  }
  await checkProfiles(sim, survey);
  await checkQuiet(sim);
  countRaces(sim);
  settleDeletions(sim, survey);
  await checkErasure(sim, survey);
  await checkSurvival(sim, survey);
  await checkLinks(sim);
  if (sim.violations.length > 0) return;
  if (isLargeSpace !== true && steps.some(([name]) => name === "limitFiles"))
    await wipeAfterEviction(sim);
  const oldKey = outlivesRelay === true ? await outliveRelay(sim, random) : undefined;
  await checkRelayCopy(sim, survey, random);
  if (oldKey !== undefined) checkOldKey(sim, oldKey);
}
