/** A member finds another's edit under *Unread*, and reads, dismisses or mutes it. */
import type { UnreadNotes } from "@skein/client/runtime/unread/api.ts";
import { asText } from "../../../support/recoverable.ts";
import type { Note } from "../model/model.ts";
import { type Feature, skipUnless, Turn } from "../turn.ts";
import { listedNotes, pickNote, type } from "./notes.ts";

/** Longer than it takes for a note on screen to count as read. */
const readingMs = 1_500;

async function isListed(turn: Turn, unread: UnreadNotes, { place, title }: Note): Promise<boolean> {
  const { state, lines } = await unread.read();
  if (state !== "current") turn.sim.fail("unread notes cannot be read", turn.device.name);
  const items = lines.flatMap((line) => line.items);
  if (items.some(({ by }) => by.includes(turn.person.id)))
    turn.sim.fail("an own change is unread", `${title} on ${turn.device.name}`);
  return items.some(({ note, suggestions }) => note === place.note && suggestions === undefined);
}

/** Another member's edit has reached the returned device, which lists it. */
async function missEdit(turn: Turn): Promise<{ reader: Turn; note: Note; unread: UnreadNotes }> {
  const { sim, random } = turn;
  const note = await pickNote(turn);
  await sim.sync();
  const others = sim.inUse.filter(
    (each) =>
      each.person !== turn.person &&
      each.isRunning &&
      !each.person.isGuest &&
      !each.browser.full &&
      sim.isConnected(each),
  );
  const reader = new Turn(sim, turn.pick(others), random);
  skipUnless([turn, reader].every((each) => listedNotes(each).includes(note)));
  const space = reader.space(note.audience);
  const unread = await space.unreadNotes();
  await unread.read();
  skipUnless(unread.hasCaughtUp.get() && !reader.app.isRevoked.get());
  const { token } = await type(turn, note);
  await sim.kernel.sleep(readingMs);
  await sim.sync();
  const { updates } = await space.core.device.models.document(space.tag, note.place.note);
  const update = updates.find(({ payload }) => asText(payload).includes(token));
  skipUnless(update !== undefined && listedNotes(reader).includes(note));
  // A note stays open until the user's last line in it is sent.
  skipUnless(update.id.seq > (space.reads.mark(note.place.note).get(update.id.replica) ?? 0));
  skipUnless(!space.core.rules.isBlocked(turn.person.id));
  if (!(await isListed(reader, unread, note)))
    sim.fail("another member's edit is not unread", `${token} on ${reader.device.name}`);
  return { reader, note, unread };
}

async function expectGone(reader: Turn, unread: UnreadNotes, note: Note): Promise<void> {
  if (await isListed(reader, unread, note))
    reader.sim.fail("a note stays unread", `${note.title} on ${reader.device.name}`);
}

export const catchingUp: Feature = {
  readChanges: {
    weight: 2,
    async run(turn) {
      const { reader, note, unread } = await missEdit(turn);
      reader.log(`reads the changes in ${note.title}`);
      reader.tab.active.set(true);
      const open = await reader.space(note.audience).notes.open(note.place.note);
      const stop = unread.view(note.place.note);
      await turn.sim.kernel.sleep(readingMs);
      await open.close();
      stop();
      await expectGone(reader, unread, note);
    },
  },
  markNotesRead: {
    weight: 1,
    async run(turn) {
      const { reader, note, unread } = await missEdit(turn);
      reader.log(`marks the notes of ${note.audience.name} as read`);
      await unread.dismissAll();
      await expectGone(reader, unread, note);
    },
  },
  muteNote: {
    weight: 1,
    async run(turn) {
      const { reader, note, unread } = await missEdit(turn);
      reader.log(`mutes and unmutes ${note.title}`);
      await unread.setMuted(note.place.note, true);
      await expectGone(reader, unread, note);
      await unread.setMuted(note.place.note, false);
      if (!(await isListed(reader, unread, note)))
        turn.sim.fail("an unmuted note is not unread", `${note.title} on ${reader.device.name}`);
    },
  },
};
