/** Creating, replacing and revoking guest links, and what guests do with them. */
import type { GuestLink, NoteSharing } from "@skein/client/runtime/audiences/sharing-api.ts";
import { Audience, type Link, type Note } from "../model/model.ts";
import { Register } from "../model/register.ts";
import { counts, isLinkOpen, isUnrevoked, rotatesAtOnce } from "../model/rules.ts";
import { all } from "../model/verdict.ts";
import { type Feature, Refused, skipUnless, Turn } from "../turn.ts";
import { isListed, mayChange, pickNote, type } from "./notes.ts";

const guestNames = ["Gus", "Hal"];

async function withSharing(
  turn: Turn,
  { place }: Note,
  task: (sharing: NoteSharing) => Promise<void>,
): Promise<void> {
  const sharing = await turn.attempt(turn.app.sharing.open(place.space, place.note), "yes");
  await task(sharing).finally(() => sharing.close());
}

function withLink(
  turn: Turn,
  task: (link: Link, shown: GuestLink, sharing: NoteSharing) => Promise<void>,
): Promise<void> {
  const link = turn.pick(turn.model.links.filter(({ note }) => isListed(turn, note)));
  return withSharing(turn, link.note, (sharing) => {
    const shown = sharing.links.get().filter(({ space }) => space === link.guests.tag);
    return task(link, turn.pick(shown), sharing);
  });
}

export async function createLink(turn: Turn, of?: Note): Promise<void> {
  const [note, role] = [of ?? (await pickNote(turn)), turn.pick(["reader", "editor"] as const)];
  const { model } = turn;
  await withSharing(turn, note, async (sharing) => {
    const url = await turn.attempt(
      sharing.createLink(role),
      all(mayChange(turn, note), turn.is("editor"), turn.reachesRelay),
    );
    const isNew = ({ space }: GuestLink): boolean =>
      model.audiences.every(({ tag }) => tag !== space);
    const { space } = turn.pick(sharing.links.get().filter(isNew));
    const guests = new Audience(turn.sim.token("link"), "guests", space);
    const created = turn.did(`creates ${guests.name} for ${role}s of ${note.title}`);
    const isRevoked = new Register(false);
    guests.roleOf(turn.person).write(created, "owner");
    model.audiences.push(guests);
    const invites = [{ name: guests.name, url, created, isRevoked }];
    model.links.push({ note, role, guests, created, isRevoked, invites });
  });
}

export async function visit({ sim, model, random }: Turn, link: Link): Promise<void> {
  const name = random.pick(guestNames);
  const device =
    sim.devices.find(({ person }) => person.name === name) ?? (await sim.addPerson(name, true));
  skipUnless(device.isRunning);
  const turn = new Turn(sim, device, random);
  skipUnless(turn.app.space(link.guests.tag) === undefined);
  const invite = turn.pick(link.invites);
  const result = await turn.app.join(invite.url);
  if (typeof result !== "string") {
    const isOpen = all(isLinkOpen(model, link), isUnrevoked(model, invite));
    throw new Refused(result.reason, sim.isConnected(device) ? isOpen : "no");
  }
  const act = turn.did(`opens ${link.guests.name}`);
  // A revocation, or a removal that ends links, may cross the join and leave the guest outside.
  const crosses = (): boolean =>
    [...model.revocations.values(), ...model.endings].some(
      (each) => !each.sees.has(act) && !act.sees.has(each),
    ) ||
    [...model.revocations.values()].some(
      (each) => !each.sees.has(act) && !rotatesAtOnce(model, each),
    );
  link.guests.roleOf(turn.person).write(act, link.role, () => (crosses() ? "maybe" : "yes"));
}

export const guests: Feature = {
  createLink: { weight: 3, run: createLink },
  visit: {
    weight: 3,
    async run(turn) {
      if (turn.model.links.length === 0) await createLink(turn);
      await visit(turn, turn.pick(turn.model.links));
    },
  },
  typeAsGuest: {
    weight: 3,
    needs: ["visit"],
    by: ({ person }) => person.isGuest,
    async run(turn) {
      const isShown = ({ guests: copy }: Link): boolean =>
        turn.offersWriting(copy) && turn.space(copy).catalog.notes.get().length > 0;
      const link = turn.pick(turn.model.links.filter(isShown));
      await type(turn, link.note, { link });
    },
  },
  revokeLink: {
    weight: 1.5,
    run: (turn) =>
      withLink(turn, async ({ note, guests: copy, isRevoked }, shown, sharing) => {
        await turn.attempt(sharing.revokeLink(shown.space), mayChange(turn, note));
        const act = turn.did(`revokes ${copy.name}`);
        isRevoked.write(act, true, () => counts(turn.model, act, note.audience, "editor"));
      }),
  },
  replaceLink: {
    weight: 2,
    needs: ["createLink", "revokeDevice"],
    run: (turn) =>
      withLink(turn, async (link, shown, sharing) => {
        const { guests: copy, invites, isRevoked } = link;
        skipUnless(
          turn
            .space(copy)
            .invites.rows.get()
            .every(({ revoked }) => revoked),
        );
        const url = await turn.attempt(
          sharing.renewLink(shown),
          all(isLinkOpen(turn.model, link), turn.reachesRelay),
        );
        const name = `${copy.name} (${invites.length + 1})`;
        invites.push({ name, url, isRevoked, created: turn.did(`replaces ${copy.name}`) });
      }),
  },
};
