/** Deleted text cannot be recovered from a reader's disk or from the relay, even with the keys. */
import { recoverableAtRelay, recoverableOnDevice } from "../../../support/recoverable.ts";
import type { Audience, Model, Note } from "../model/model.ts";
import { endsTrue, lineCounts } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

interface Deleted {
  readonly token: string;
  /** Another space may rightly hold it, in the same database on a device. */
  readonly hasCopy: boolean;
}

export async function checkErasure(sim: Simulation, survey: Survey): Promise<void> {
  for (const audience of sim.model.audiences) {
    const deleted = [...deletedMessages(sim, audience), ...deletedLines(sim, audience)];
    if (deleted.length === 0) continue;
    for (const [index, { device }] of readersOf(survey, audience).entries()) {
      const core = device.tabs[0]?.app.space(audience.tag)?.core;
      if (core === undefined) continue;
      const onDisk = [await recoverableOnDevice(core), ...device.browser.marks.values()].join();
      const atRelay = index === 0 ? await recoverableAtRelay(core, sim.relay.store) : "";
      for (const { token, hasCopy } of deleted) {
        if (atRelay.includes(token)) sim.fail("deleted text stays at the relay", token);
        if (!onDisk.includes(token)) continue;
        if (hasCopy) sim.excuse("a deleted note has a moved or guest copy on the device");
        else sim.fail("deleted text stays on a device", `${token} on ${device.name}`);
      }
    }
  }
}

const deletedMessages = ({ model }: Simulation, audience: Audience): Deleted[] =>
  model.messages
    .filter(
      ({ channel, isDeleted }) => channel.audience === audience && endsTrue(isDeleted) === "yes",
    )
    .flatMap(({ token, edit }) => [token, ...edit.ever])
    .flatMap((token) => (token === undefined ? [] : { token, hasCopy: false }));

function deletedLines(sim: Simulation, audience: Audience): Deleted[] {
  const { model } = sim;
  const isGone = ({ isDeleted }: Note): boolean => endsTrue(isDeleted) === "yes";
  const hasGuests = (note: Note): boolean => model.links.some((link) => link.note === note);
  return model.lines.flatMap((line) => {
    const copies = copiesOf(model, line.note);
    const here = copies.filter((note) => note.audience === audience);
    if (here.length === 0 || !here.every(isGone)) return [];
    if (lineCounts(model, line) === "yes")
      return { token: line.token, hasCopy: !copies.every(isGone) || copies.some(hasGuests) };
    sim.excuse("an edit of a deleted note may never have been applied");
    return [];
  });
}

/** The note, and those that it was moved to. */
const copiesOf = ({ notes }: Model, note: Note): Note[] =>
  notes.filter(({ lineage }) => lineage.includes(note));
