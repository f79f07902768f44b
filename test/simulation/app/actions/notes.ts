/** Creating notes, typing in them, and moving them to the trash and back. */
import { Element, Text } from "@skein/client/model/content/content.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { fieldsByNote } from "../model/lists.ts";
import { type Audience, type Line, type Link, Note } from "../model/model.ts";
import { counts } from "../model/rules.ts";
import { all, surelyIf, type Verdict } from "../model/verdict.ts";
import { changeContent, isSent } from "../screen.ts";
import { type Feature, Refused, type Turn } from "../turn.ts";
import type { Attachment } from "./chat.ts";

export const pickAudience = (turn: Turn): Audience =>
  turn.pick(
    turn.model.audiences.filter((each) => each.kind !== "guests" && turn.offersWriting(each)),
  );

/** Whether the tab lists the note and lets its user change it, in or outside the trash. */
export const isListed = (turn: Turn, { audience, place }: Note, isTrashed = false): boolean =>
  turn.offersWriting(audience) &&
  turn
    .space(audience)
    .catalog.notes.get()
    .some(({ id, trashed }) => id === place.note && trashed === isTrashed);

/** Without lists and their rows, which move together and have their own actions. */
export function listedNotes(turn: Turn, isTrashed = false, isLocked = false): Note[] {
  const inLists = fieldsByNote(turn.model.lists);
  return turn.model.notes
    .filter((note) => !inLists.has(note) && isListed(turn, note, isTrashed))
    .filter(
      ({ audience, place }) =>
        isTrashed || turn.space(audience).catalog.tree.get().is("locked", place.note) === isLocked,
    );
}

/** Whether the app must accept a command on a listed note, which others may be moving or deleting. */
export function mayChange(turn: Turn, { audience, isTrashed, isDeleted, lockedBy }: Note): Verdict {
  const known = turn.model.history.knownTo(turn.device);
  const mayBeGone = [...isTrashed.since(known), ...isDeleted.since(known)].includes(true);
  return all(
    turn.is("editor", audience),
    surelyIf(!mayBeGone && !lockedBy.since(known).some(Boolean)),
  );
}

async function createNote(turn: Turn): Promise<Note> {
  const [audience, title] = [pickAudience(turn), turn.sim.token("note")];
  const id = await turn.attempt(
    turn.space(audience).catalog.createNote(title),
    turn.is("editor", audience),
  );
  const note = new Note(title, audience, id, turn.did(`creates ${title} in ${audience.name}`));
  turn.model.notes.push(note);
  await type(turn, note);
  return note;
}

/** Creates one if the tab has none. */
export async function pickNote(turn: Turn): Promise<Note> {
  const notes = listedNotes(turn);
  return notes.length > 0 ? turn.pick(notes) : createNote(turn);
}

export interface Typing {
  /** Types in the guests' copy behind this link. */
  readonly link?: Link;
  readonly attachment?: Attachment;
  /** The file is in the note's space already. */
  readonly isPasted?: boolean;
  /** For a probe of who can decrypt the note, which a lock does not change. */
  readonly ignoresLock?: boolean;
}

/** Appends a paragraph. The note stays open until it is shown as sent. */
export async function type(turn: Turn, note: Note, typing: Typing = {}): Promise<Line> {
  const { link, attachment, isPasted = false } = typing;
  const audience = link?.guests ?? note.audience;
  const open = await turn
    .space(audience)
    .notes.open(link ? guestNoteId(audience.tag) : note.place.note);
  // After a demotion the editor is read-only, and its document is a copy that is never saved.
  if (link === undefined && turn.space(audience).myRole.get() === "reader") {
    await open.close();
    throw new Refused("The note is read-only.", turn.is("editor", audience));
  }
  if (!typing.ignoresLock && turn.space(audience).catalog.tree.get().is("locked", open.id)) {
    await open.close();
    throw new Refused("The note is locked.", note.lockedBy.ever.some(Boolean) ? "maybe" : "yes");
  }
  const token = turn.sim.token("line");
  const blocks = [new Element("paragraph", {}, [new Text([{ text: token, marks: {} }])])];
  if (attachment !== undefined) {
    const { file } = attachment;
    if (!isPasted) await turn.attempt(open.files.attach([file]), turn.is("editor", audience));
    blocks.push(new Element("file", { file: nameOfObject(file.object), name: file.name }, []));
  }
  changeContent(open, (content) => [...content, ...blocks]);
  const act = turn.began(
    `types ${token} ${attachment?.token ?? ""} in ${note.title} of ${audience.name}`,
  );
  const line = { token, note, link, act, file: attachment?.token, wasSent: false };
  turn.model.lines.push(line);
  const stop = open.level.subscribe(() => {
    if (!isSent(open.level.get().level)) return;
    line.wasSent = true;
    stop();
    // It rejects if the user has become a reader while another line was being saved.
    open.close().catch(() => {});
  });
  return line;
}

export async function setTrashed(turn: Turn, note: Note, isTrashed: boolean): Promise<void> {
  await turn.attempt(
    turn.space(note.audience).catalog.trashNote(note.place.note, isTrashed),
    turn.is("editor", note.audience),
  );
  const act = turn.did(
    `${isTrashed ? "trashes" : "restores"} ${note.title} in ${note.audience.name}`,
  );
  note.isTrashed.write(act, isTrashed, () => counts(turn.model, act, note.audience, "editor"));
}

export const notes: Feature = {
  createNote: { weight: 2, run: async (turn) => void (await createNote(turn)) },
  type: { weight: 5, run: async (turn) => void (await type(turn, await pickNote(turn))) },
  trashNote: {
    weight: 1,
    needs: ["createNote"],
    run: (turn) => setTrashed(turn, turn.pick(listedNotes(turn)), true),
  },
  restoreNote: {
    weight: 1,
    needs: ["createNote", "trashNote"],
    run: (turn) => setTrashed(turn, turn.pick(listedNotes(turn, true)), false),
  },
};
