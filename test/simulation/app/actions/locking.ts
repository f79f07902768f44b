/** Locking and unlocking notes, and changing them through the steps that must respect a lock. */
import { Element, Text } from "@skein/client/model/content/content.ts";
import { NoteLocked } from "@skein/client/runtime/api/note-locked.ts";
import { changeNote } from "@skein/client/runtime/notes/change-note.ts";
import type { Note, Person } from "../model/model.ts";
import { counts } from "../model/rules.ts";
import { all, any, holds } from "../model/verdict.ts";
import { type Feature, skipUnless, type Turn } from "../turn.ts";
import { listedNotes, mayChange, pickNote } from "./notes.ts";

/** Who may have locked it, as far as this device knows. */
const lockers = (turn: Turn, note: Note): (Person | undefined)[] =>
  note.lockedBy.since(turn.model.history.knownTo(turn.device));

const pickLocked = (turn: Turn): Note => turn.pick(listedNotes(turn, false, true));

function record(turn: Turn, note: Note, by: Person | undefined): void {
  const act = turn.did(`${by ? "locks" : "unlocks"} ${note.title} in ${note.audience.name}`);
  note.lockedBy.write(act, by, () => counts(turn.model, act, note.audience, "editor"));
}

async function lockNote(turn: Turn): Promise<void> {
  const note = await pickNote(turn);
  const { notes, catalog, core } = turn.space(note.audience);
  await turn.attempt((await notes.locks()).lock(note.place.note), mayChange(turn, note));
  // Another member's lock can have arrived first.
  skipUnless(catalog.tree.get().get(note.place.note)?.locked === core.me);
  record(turn, note, turn.person);
}

async function unlockNote(turn: Turn): Promise<void> {
  const note = pickLocked(turn);
  const { notes, catalog } = turn.space(note.audience);
  const isLocker = holds(lockers(turn, note).filter(Boolean), (by) => by === turn.person);
  const isAllowed = all(
    turn.is("editor", note.audience),
    any(isLocker, turn.is("owner", note.audience)),
  );
  const locks = await notes.locks();
  skipUnless(catalog.tree.get().is("locked", note.place.note));
  await turn.attempt(locks.unlock(note.place.note), isAllowed);
  if (isAllowed === "no" && !lockers(turn, note).includes(undefined))
    turn.sim.fail("a member removed another's lock", `${note.title} on ${turn.device.name}`);
  record(turn, note, undefined);
}

async function changeLockedNote(turn: Turn): Promise<void> {
  const note = pickLocked(turn);
  // Otherwise an unlock could arrive meanwhile.
  skipUnless(!lockers(turn, note).includes(undefined));
  const { core, catalog, notes } = turn.space(note.audience);
  const [id, token] = [note.place.note, turn.sim.token("forbidden")];
  turn.log(`tries to change the locked ${note.title}`);
  const line = new Element("paragraph", {}, [new Text([{ text: token, marks: {} }])]);
  const isLocked = (error: unknown): boolean => error instanceof NoteLocked;
  const refusals = [
    await notes.rename(id, token).then(() => false, isLocked),
    await catalog.trashNote(id, true).then(() => false, isLocked),
    await changeNote({ core, notes: notes.loaded, note: id }, token, (now) => [...now, line]).then(
      ({ kind }) => kind === "refused",
    ),
  ];
  if (refusals.includes(false) && catalog.tree.get().get(id) !== undefined)
    turn.sim.fail("a locked note was changed", `${note.title} on ${turn.device.name}`);
}

export const locking: Feature = {
  lockNote: { weight: 3, run: lockNote },
  unlockNote: { weight: 2, needs: ["lockNote"], run: unlockNote },
  changeLockedNote: { weight: 2, needs: ["lockNote"], run: changeLockedNote },
};
