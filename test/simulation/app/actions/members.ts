/** Inviting, joining, changing roles, removing and leaving. */
import type { Role } from "@skein/client/engine/api/members.ts";
import { copyKeys } from "../keys.ts";
import type { Act } from "../model/history.ts";
import type { Audience, Invite, Person } from "../model/model.ts";
import { Register } from "../model/register.ts";
import { counts, hasRole } from "../model/rules.ts";
import { all, type Verdict } from "../model/verdict.ts";
import { Violation } from "../simulation.ts";
import { type Feature, mostlyOwners, Refused, skipUnless, Turn } from "../turn.ts";

/** The least time that a user needs to open a dialog and confirm it. */
const dialogMs = 500;

const names = ["Ana", "Ben", "Cleo", "Dan", "Eva", "Finn", "Ida", "Jon"];

export async function invite(turn: Turn, role: Role): Promise<Invite> {
  const { model } = turn;
  const options = { role, expiresMs: undefined, uses: undefined };
  const isAllowed = all(turn.is("editor"), turn.reachesRelay);
  const link = await turn.attempt(turn.space(model.workspace).createInvite(options), isAllowed);
  if (link.kind !== "link") throw new Refused(link.detail, isAllowed);
  const name = turn.sim.token("invite");
  const created = turn.did(`creates ${name} for ${role}s`);
  const made = { name, id: link.id, url: link.url, created, isRevoked: new Register(false) };
  model.invites.push(made);
  return made;
}

/** A new person joins with an invite that has just been created. */
export async function join(
  inviter: Turn,
  { name, url }: Invite,
  role: Role,
  joiner?: string,
): Promise<void> {
  const { sim, model, random } = inviter;
  const number = model.people.filter((person) => names.includes(person.name)).length;
  const turn = new Turn(
    sim,
    await sim.addPerson(joiner ?? inviter.pick(names.slice(number, number + 1))),
    random,
  );
  const tag = await turn.app.join(url);
  if (typeof tag !== "string")
    throw new Violation(`a new invite admits nobody\n    ${name}: ${tag.reason}`);
  model.rule(turn.did(`joins as ${role}`), model.workspace, turn.person, role);
}

export async function leave(turn: Turn, audience: Audience): Promise<void> {
  const { device, model } = turn;
  await turn.sim.kernel.sleep(dialogMs);
  device.savedKeys = (await copyKeys(turn.sim, device)).spaces;
  // The host of a guest link has to be connected.
  const isHost = model.links.some(({ created }) => created.device.person === turn.person);
  const mayLeave = all(turn.is("reader", audience), isHost ? turn.reachesRelay : "yes");
  await turn.attempt(turn.app.leave(audience.tag), mayLeave);
  model.rule(turn.did(`leaves ${audience.name}`), audience, turn.person, undefined);
}

/** Only the founder, who is the primary owner, may appoint and remove owners. */
function mayRule({ model, person }: Turn, target: Person, role: Role | undefined): boolean {
  const isOwner = (each: Person): boolean => hasRole(model.workspace, each, "owner") === "yes";
  return person === model.people[0] || (isOwner(person) && !isOwner(target) && role !== "owner");
}

/** Gives a role, or removes the member. The caller records the outcome in the model. */
export async function rule(
  turn: Turn,
  { id, name }: Person,
  role: Role | undefined,
  isAllowed: Verdict,
  endInvites = false,
): Promise<Act> {
  const space = turn.space(turn.model.workspace);
  await turn.attempt(
    role ? space.setRole(id, role) : space.removeMember(id, { endInvites }),
    isAllowed,
  );
  return turn.did(role ? `makes ${name} ${role}` : `removes ${name}`);
}

export async function changeRole(
  turn: Turn,
  role: Role | undefined,
  endInvites = false,
): Promise<void> {
  await turn.prepareRuling();
  const [target, { model }] = [turn.otherMember(), turn];
  const verdict = mayRule(turn, target, role) ? "yes" : "no";
  const act = await rule(turn, target, role, verdict, endInvites);
  model.rule(act, model.workspace, target, role, () => verdict);
  if (endInvites) model.endings.push(act);
}

export const endingLinks: Feature = {
  removeAndEndLinks: {
    weight: 1.5,
    by: mostlyOwners,
    async run(turn) {
      if (turn.sim.isConnected(turn.device)) await invite(turn, "reader");
      await changeRole(turn, undefined, true);
    },
  },
};

export const roles: Feature = {
  setRole: {
    weight: 4,
    by: mostlyOwners,
    run: (turn) => changeRole(turn, turn.pick(["owner", "editor", "reader"])),
  },
  removeMember: { weight: 1, by: mostlyOwners, run: (turn) => changeRole(turn, undefined) },
  leaveWorkspace: {
    weight: 1,
    by: ({ person }, model) => !person.isGuest && person !== model.people[0],
    async run(turn) {
      await turn.prepareRuling();
      skipUnless(hasRole(turn.model.workspace, turn.person, "reader") === "yes");
      await leave(turn, turn.model.workspace);
    },
  },
};

export const invites: Feature = {
  createInvite: { weight: 1, run: async (turn) => void (await invite(turn, "reader")) },
  addMember: {
    weight: 1,
    async run(turn) {
      skipUnless(turn.sim.isConnected(turn.device));
      await turn.sim.sync();
      await turn.prepareRuling();
      const role = turn.pick(["editor", "reader"] as const);
      await join(turn, await invite(turn, role), role);
    },
  },
  revokeInvite: {
    weight: 1,
    async run(turn) {
      await turn.prepareRuling();
      const { model } = turn;
      const own = model.invites.filter(({ created }) => created.device.person === turn.person);
      const { id, name, created, isRevoked } = turn.pick(own);
      // The user cannot choose an invite that is still on its way from their other device.
      const { invites: listed } = turn.space(model.workspace).core.membership.get();
      skipUnless(
        created.device === turn.device ||
          model.history.knownTo(turn.device).has(created) ||
          listed.some((each) => each.invite === id),
      );
      const isAllowed = all(turn.is("editor"), turn.reachesRelay);
      const result = await turn.attempt(turn.space(model.workspace).invites.revoke(id), isAllowed);
      if (result.kind !== "done") throw new Refused(result.detail, isAllowed);
      const act = turn.did(`revokes ${name}`);
      isRevoked.write(act, true, () => counts(model, act, model.workspace, "editor"));
    },
  },
};
