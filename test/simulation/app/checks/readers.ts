/**
 * The readers that the app names are exactly those who can decrypt. A fresh token is written in each
 * audience, and every device's keys are tried on the relay's store.
 */
import { outsidersOf } from "@skein/client/views/notes/sharing/audience-text.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { type } from "../actions/notes.ts";
import type { Device } from "../device.ts";
import { decryptable } from "../keys.ts";
import { marksOf, placesOpenTo } from "../model/marks.ts";
import type { Audience, Note, Person } from "../model/model.ts";
import { hasRole, noteExists, reads } from "../model/rules.ts";
import { contradicts } from "../model/verdict.ts";
import type { Simulation } from "../simulation.ts";
import { Turn } from "../turn.ts";

/** The tokens written in audiences, and in notes that have or had guests. */
export type Probes = ReadonlyMap<Audience | Note, string>;

export async function writeProbes(sim: Simulation): Promise<Probes> {
  const { model } = sim;
  const probes = new Map<Audience | Note, string>();
  const writerIn = (audience: Audience): Device | undefined =>
    sim.inUse.find(
      ({ person, app }) =>
        reads(model, audience, person) === "yes" &&
        hasRole(audience, person, "owner") === "yes" &&
        app.space(audience.tag) !== undefined,
    );
  for (const audience of model.audiences.filter(({ kind }) => kind !== "guests")) {
    const space = writerIn(audience)?.app.space(audience.tag);
    const [first] = space?.chat.channels.get() ?? [];
    if (space === undefined || first === undefined) continue;
    const [channel, token] = [await space.chat.open(first.id), sim.token("probe")];
    await channel.post(token);
    channel.close();
    probes.set(audience, token);
  }
  for (const note of new Set(model.links.map((link) => link.note))) {
    const writer = writerIn(note.audience);
    if (writer === undefined || noteExists(model, note) !== "yes") continue;
    probes.set(
      note,
      (await type(new Turn(sim, writer, new Prng(0)), note, { ignoresLock: true })).token,
    );
  }
  return probes;
}

export async function checkReaders(sim: Simulation, probes: Probes): Promise<void> {
  const plaintexts = new Map<Device, string>();
  for (const device of sim.devices.filter(({ isLost }) => !isLost)) {
    const text = await decryptable(sim, device);
    plaintexts.set(device, text);
    checkSecrecy(sim, device, text);
  }
  for (const [subject, token] of probes) {
    const devices = [...plaintexts].flatMap(([device, text]) =>
      text.includes(token) ? [device] : [],
    );
    for (const device of devices.filter((each) => sim.model.revocations.has(each))) {
      sim.fail("a revoked device decrypts new content", `${device.name} decrypts ${token}`);
    }
    const people = new Set(devices.map(({ person }) => person));
    if ("title" in subject) await checkGuestLabel(sim, subject, people);
    else checkAudience(sim, subject, devices, people);
  }
}

function checkAudience(
  sim: Simulation,
  audience: Audience,
  devices: Device[],
  people: Set<Person>,
): void {
  for (const device of sim.inUse) {
    const decrypts = devices.includes(device);
    const verdict = reads(sim.model, audience, device.person);
    if (contradicts(verdict, decrypts)) {
      const summary = decrypts ? "an outsider decrypts new content" : "a reader cannot decrypt";
      sim.fail(summary, `${device.name} in ${audience.name}`);
    }
    const space = device.app.space(audience.tag);
    if (space === undefined || verdict !== "yes") continue;
    const named = new Set([device.person.id, ...namedReaders(space)]);
    // A conversation says which of its members have not received it yet.
    // A blocked one has no row, and the lists of all audiences use its description instead.
    const { awaited } = space.conversation.get() ?? space.description.get();
    for (const person of sim.model.people.filter(
      (each) => named.has(each.id) !== people.has(each),
    )) {
      const isAwaited = awaited.includes(person.id) || leftWhileAwaited(sim, audience, person);
      if (isAwaited && !people.has(person)) {
        sim.excuse("an awaited member lacks a conversation's keys");
        continue;
      }
      const summary = people.has(person)
        ? "a reader is not named"
        : "a named reader cannot decrypt";
      sim.fail(summary, `${person.name} in ${audience.name} on ${device.name}`);
    }
  }
}

/** Only the member who added them is told. The conversation drops them after a grace period. */
const leftWhileAwaited = (
  { model, inUse }: Simulation,
  { tag }: Audience,
  person: Person,
): boolean =>
  hasRole(model.workspace, person, "reader") === "no" &&
  inUse.some(({ app }) => app.space(tag)?.description.get().awaited.includes(person.id));

function namedReaders(space: Space): MemberId[] {
  const { kind, others } = space.description.get();
  return (kind === "workspace" ? space.members.get() : others).map(({ id }) => id);
}

async function checkGuestLabel(sim: Simulation, note: Note, people: Set<Person>): Promise<void> {
  const guest = [...people].find((person) => reads(sim.model, note.audience, person) === "no");
  for (const { app, person, name } of guest ? sim.inUse : []) {
    const space = app.space(note.audience.tag);
    if (space === undefined || reads(sim.model, note.audience, person) !== "yes") continue;
    await space.guestLinks.read();
    if (outsidersOf(space, note.place.note)?.hasGuests !== true) {
      sim.fail("a note's guests are not named", `${guest?.name} reads ${note.title}, on ${name}`);
    }
  }
}

/** Nobody decrypts anything of an audience that they were never in. */
function checkSecrecy(sim: Simulation, device: Device, plaintext: string): void {
  for (const mark of marksOf(sim.model)) {
    if (placesOpenTo(mark, device.person).length === 0 && plaintext.includes(mark.token))
      sim.fail("an outsider decrypts content", `${device.name} decrypts ${mark.token}`);
  }
}
