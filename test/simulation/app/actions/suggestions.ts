/** Suggesting an addition to a note, and accepting or declining it, also on two devices at once. */
import { FlatNote } from "@skein/client/model/suggestions/flat-note.ts";
import type { NoteComments } from "@skein/client/runtime/comments/api.ts";
import { NoteSuggestions } from "@skein/client/runtime/comments/suggestions-api.ts";
import { suggestedText } from "@skein/shared/note/suggestions.ts";
import type { Note } from "../model/model.ts";
import { type Feature, Refused, skipUnless, Turn } from "../turn.ts";
import { listedNotes, mayChange, pickNote } from "./notes.ts";

async function inComments(
  turn: Turn,
  { audience, place }: Note,
  task: (comments: NoteComments, suggestions: NoteSuggestions) => Promise<void> | void,
): Promise<void> {
  const space = turn.space(audience);
  const comments = await space.comments.open(place.note);
  try {
    await task(comments, new NoteSuggestions(space, comments));
  } finally {
    comments.close();
  }
}

async function suggest(turn: Turn): Promise<void> {
  const [note, token] = [await pickNote(turn), turn.sim.token("suggested")];
  await inComments(turn, note, async ({ doc }, suggestions) => {
    const flat = new FlatNote(doc);
    const { to } = turn.pick(flat.lines.filter(({ block }) => block.nodeName === "paragraph"));
    const act = turn.began(`suggests ${token} in ${note.title} of ${note.audience.name}`);
    note.labels.push({ tokens: [], act });
    turn.model.suggested.push(token);
    const isAllowed = mayChange(turn, note);
    const result = await turn.attempt(
      suggestions.suggest(flat.placeAt(to, to), ` ${token}`),
      isAllowed,
    );
    if (result !== "suggested") throw new Refused(result, isAllowed);
  });
}

/** Decides the oldest suggestion that this tab shows as open. */
const decide = (turn: Turn, note: Note, verb: "accepts" | "declines"): Promise<void> =>
  inComments(turn, note, ({ threads }, suggestions) => {
    const [open] = threads
      .get()
      .flatMap(({ suggestion }) => suggestion ?? [])
      .filter((each) => !each.decision && turn.model.suggested.includes(suggestedText(each).trim()))
      .toSorted((a, b) => a.atMs - b.atMs);
    skipUnless(open !== undefined);
    const token = suggestedText(open).trim();
    if (verb === "declines") suggestions.decline(open.name);
    else {
      const result = suggestions.accept(open.name);
      if (result !== "accepted") throw new Refused(result, mayChange(turn, note));
    }
    const act = turn.began(`${verb} ${token} in ${note.title} of ${note.audience.name}`);
    note.labels.push({ tokens: [], act });
    if (verb === "accepts")
      turn.model.lines.push({ token, note, link: undefined, act, file: undefined, wasSent: false });
  });

async function pickSuggested(turn: Turn): Promise<Note> {
  const found: Note[] = [];
  for (const note of listedNotes(turn))
    await inComments(turn, note, ({ threads }) => {
      if (threads.get().some(({ suggestion, mark }) => suggestion && !mark.isResolved))
        found.push(note);
    });
  if (found.length === 0) await suggest(turn);
  return found.length > 0 ? turn.pick(found) : pickSuggested(turn);
}

async function acceptTwice(turn: Turn): Promise<void> {
  const { sim, random, device } = turn;
  const note = await pickSuggested(turn);
  await sim.sync();
  const others = sim.inUse.filter(
    (each) => each !== device && each.isRunning && !each.person.isGuest,
  );
  const turns = [turn, new Turn(sim, turn.pick(others), random)];
  skipUnless(turns.every((each) => listedNotes(each).includes(note)));
  const results = await Promise.allSettled(turns.map((each) => decide(each, note, "accepts")));
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

export const suggestions: Feature = {
  suggest: { weight: 3, run: suggest },
  acceptSuggestion: {
    weight: 2,
    run: async (turn) => decide(turn, await pickSuggested(turn), "accepts"),
  },
  acceptTwice: { weight: 2, run: acceptTwice },
  declineSuggestion: {
    weight: 1,
    run: async (turn) => decide(turn, await pickSuggested(turn), "declines"),
  },
};
