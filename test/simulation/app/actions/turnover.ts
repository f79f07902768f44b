/** Restoring a removed member's access, two owners' concurrent rulings, and long absences. */
import type { Role } from "@skein/client/engine/api/members.ts";
import { changeMember } from "@skein/client/engine/keys/key-change.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Device } from "../device.ts";
import type { Act } from "../model/history.ts";
import type { Model, Person } from "../model/model.ts";
import { hasRole } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { type Feature, founder, Refused, skipUnless, Turn } from "../turn.ts";
import { changeRole, rule } from "./members.ts";

/** Of concurrent rulings on one member, the first in this list wins. */
const outcomes: readonly (Role | undefined)[] = [undefined, "reader", "editor"];

interface Ruling {
  readonly target: Person;
  /** Undefined for a removal. */
  readonly role: Role | undefined;
}

const missedRotations = 12;

/** A group conversation drops a removed member once one of its other members has synced. */
function mayLoseGroups(model: Model, person: Person, act: Act): void {
  for (const audience of model.audiences) {
    const size = model.people.filter((each) => audience.roleOf(each).ever.some(Boolean)).length;
    if (audience.kind === "private" || (audience.kind === "direct" && size > 2))
      audience.roleOf(person).write(act, undefined, () => "maybe");
  }
}

async function readmit(turn: Turn): Promise<void> {
  const { model, sim } = turn;
  skipUnless(sim.isConnected(turn.device));
  await turn.prepareRuling();
  const {
    core,
    people: { removed: removedMembers },
  } = turn.space(model.workspace);
  const withDevices = (): readonly { readonly id: string }[] =>
    removedMembers
      .get()
      // The model cannot undo a replacement.
      .filter(({ id }) => core.personOf(id) === id)
      .filter(({ id }) => sim.inUse.some(({ person }) => person.id === id));
  if (withDevices().length === 0) await changeRole(turn, undefined);
  await turn.prepareRuling();
  const { id } = turn.pick(withDevices());
  const person = turn.pick(model.people.filter((each) => each.id === id));
  const devices = sim.inUse.filter((device) => device.person === person);
  skipUnless(devices.every((device) => sim.isConnected(device)));
  const act = await rule(turn, person, "editor", "yes");
  model.rule(act, model.workspace, person, "editor");
  mayLoseGroups(model, person, act);
  await sim.sync();
  await retryAccess(sim, person);
  await acknowledgeReturn(turn, devices);
}

/** Every device that has access again says so, until the user closes the notice on one of them. */
async function acknowledgeReturn(
  { sim, model, random }: Turn,
  devices: readonly Device[],
): Promise<void> {
  const back = devices.flatMap(({ name, app }) => {
    const space = app.space(model.workspace.tag);
    return space === undefined || space.isRemoved.get() ? [] : { name, people: space.people };
  });
  if (back.length === 0) return;
  const untilShown = (summary: string, isShown: boolean): Promise<void> => {
    const wrong = (): string[] =>
      back.flatMap(({ name, people }) => (people.isBack.get() === isShown ? [] : name));
    return sim.until(
      summary,
      () => wrong().length === 0,
      () => wrong().join(", "),
    );
  };
  await untilShown("a readmitted member is not told", true);
  const { name, people } = random.pick(back);
  await people.acknowledgeReturn();
  sim.log(`${name} closes the notice of its user's return`);
  await untilShown("the notice of a return stays", false);
}

/** A removed device asks for keys only hourly, unless its user retries or reopens the app. */
async function retryAccess(sim: Simulation, person: Person): Promise<void> {
  for (const device of sim.inUse)
    if (device.person === person && device.isRunning) device.app.connectNow();
  await sim.sync();
}

/** A connected device of another owner, who is appointed if necessary. */
export async function secondOwner(turn: Turn): Promise<Turn> {
  const { model, sim } = turn;
  const person = turn.otherMember();
  const device = turn.pick(
    sim.inUse.filter((each) => each.person === person && sim.isConnected(each)),
  );
  if (hasRole(model.workspace, person, "owner") === "no")
    model.rule(await rule(turn, person, "owner", "yes"), model.workspace, person, "owner");
  await sim.sync();
  return new Turn(sim, device, turn.random);
}

async function ruleConcurrently(turn: Turn): Promise<void> {
  const { model, sim } = turn;
  const { workspace, people } = model;
  skipUnless(sim.isConnected(turn.device));
  await turn.prepareRuling();
  const other = await secondOwner(turn);
  const targets = people.filter(
    (each) =>
      hasRole(workspace, each, "reader") === "yes" && hasRole(workspace, each, "owner") === "no",
  );
  const pickRuling = (among: readonly Person[]): Ruling => {
    const target = turn.pick(among);
    const current = workspace.roleOf(target).final;
    return turn.pick(outcomes.flatMap((role) => (current.includes(role) ? [] : { target, role })));
  };
  const [ours, theirs] = [pickRuling([...targets, other.person]), pickRuling(targets)];

  for (const { device } of [turn, other]) sim.disconnect(device);
  const ourAct = await rule(turn, ours.target, ours.role, "yes");
  const theirAct = await rule(other, theirs.target, theirs.role, "yes");
  if (ours.target === theirs.target) {
    const least = outcomes.find((role) => role === ours.role || role === theirs.role);
    model.rule(ourAct, workspace, ours.target, least);
  } else {
    model.rule(ourAct, workspace, ours.target, ours.role);
    // Losing the owner role voids a concurrent ruling.
    if (ours.target !== other.person) model.rule(theirAct, workspace, theirs.target, theirs.role);
    else if (theirs.role !== "editor") model.voidRulings.push(theirAct);
  }
  for (const { device } of turn.random.chance(0.5) ? [turn, other] : [other, turn]) {
    device.network.restore();
    await sim.kernel.sleep(turn.pick([0, 2_000]));
  }
  // Owners wait 30 seconds before they replace keys from a void ruling.
  await sim.kernel.sleep(45_000);
  await sim.sync();
  if (ours.target === other.person && theirs.role === undefined)
    await retryAccess(sim, theirs.target);
}

/** Changes the keys as that many departures would. */
export async function rotate({ sim, tab, model }: Turn, count: number): Promise<void> {
  const space = tab.app.space(model.workspace.tag);
  skipUnless(space !== undefined);
  const { core, sync } = space;
  for (let done = 0; done < count; done++) {
    if (!(await changeMember(core, undefined, true))) throw new Refused("no owner keys", "yes");
    await core.untilApplied(core.head.get());
    await sim.until(
      "new keys do not reach the relay",
      () => core.record.get().ahead === undefined && sync.get().network.kind === "connected",
    );
  }
}

/** A device whose certificates no longer fit in a hello misses more rotations than the relay stores. */
async function missRotations(turn: Turn): Promise<void> {
  const { sim, model } = turn;
  const { certificates = [] } = turn.tab.app.space(model.workspace.tag)?.core.record.get() ?? {};
  // This is slow, so it happens once in a run.
  skipUnless(certificates.length < limits.certificatesMax);
  const person = turn.otherMember();
  const absent = turn.pick(sim.inUse.filter((device) => device.person === person));
  await sim.endFaults();
  await rotate(turn, limits.certificatesMax + 1 - certificates.length);
  await sim.sync();
  sim.disconnect(absent);
  turn.log(`rotates the keys many times while ${absent.name} is away`);
  await rotate(turn, missedRotations);
  await sim.endFaults();
  await sim.until(
    "a returning member is locked out",
    () => absent.app.space(model.workspace.tag)?.sync.get().network.kind === "connected",
    () => absent.name,
  );
  await sim.sync();
}

export const turnover: Feature = {
  missRotations: { weight: 0.5, by: founder, run: missRotations },
  readmit: { weight: 2, by: founder, run: readmit },
  ruleConcurrently: { weight: 2, by: founder, run: ruleConcurrently },
};
