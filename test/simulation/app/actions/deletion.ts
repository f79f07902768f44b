/** Deleting messages, and deleting notes permanently. */
import type { Note } from "../model/model.ts";
import { counts } from "../model/rules.ts";
import { all, any, holds, surelyIf, type Verdict } from "../model/verdict.ts";
import { type Feature, mostlyOwners, skipUnless, type Turn } from "../turn.ts";
import { withMessage } from "./chat.ts";
import { listedNotes, pickNote, setTrashed } from "./notes.ts";

export async function deleteNote(turn: Turn, note: Note): Promise<void> {
  const plan = await turn.attempt(
    turn.app.sharing.planDeletion(note.place.space, [note.place.note]),
    "yes",
  );
  // The trash does not offer a note whose lock crossed its trashing.
  skipUnless(!turn.space(note.audience).catalog.tree.get().is("locked", note.place.note));
  const isAllowed = turn.space(note.audience).deletion.isAllowed.get();
  // The originals are deleted first, so a refusal can come after some are gone.
  const act = turn.did(`deletes ${note.title} in ${note.audience.name}`);
  const known = new Set([...act.sees, ...turn.model.history.unpublishedBy(turn.device)]);
  for (const each of note.lineage) {
    // A restore that crosses the deletion can keep the note.
    const staysInTrash = (): Verdict => any(holds(each.isTrashed.since(known), Boolean), "maybe");
    const isOffered = each === note && isAllowed ? "yes" : "maybe";
    // The mover's device also has an original erased, if it learns that the moved note is deleted.
    const byMover = (): Verdict =>
      each === note ? "no" : all(counts(turn.model, act, note.audience, "owner"), "maybe");
    each.isDeleted.write(act, true, () =>
      any(
        all(counts(turn.model, act, each.audience, "owner"), staysInTrash(), isOffered),
        byMover(),
      ),
    );
  }
  // A restore that the device may have received since makes the refusal right.
  const isInTrash = surelyIf(note.isTrashed.since(act.sees).every(Boolean));
  await turn.attempt(plan.run(), all(turn.is("owner", note.audience), isInTrash));
}

export const deletion: Feature = {
  deleteMessage: {
    weight: 3,
    needs: ["post"],
    run: (turn) =>
      withMessage(
        turn,
        () => true,
        ({ token, act: posted, channel: { audience }, isDeleted }, open, key) => {
          open.remove(key);
          const act = turn.began(`deletes ${token}`);
          isDeleted.write(act, true, () => {
            if (posted.device.person === turn.person)
              return counts(turn.model, act, audience, "editor");
            return audience.kind === "workspace"
              ? counts(turn.model, act, audience, "owner")
              : "no";
          });
        },
      ),
  },
  deleteNote: {
    weight: 2,
    by: mostlyOwners,
    needs: ["labelNote"],
    async run(turn) {
      if (listedNotes(turn, true).length === 0) await setTrashed(turn, await pickNote(turn), true);
      await deleteNote(turn, turn.pick(listedNotes(turn, true)));
    },
  },
};
