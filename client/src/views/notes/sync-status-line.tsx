/** Says how far a note's last edit has got, or that the note is read-only. */
import { useMemo } from "react";
import { t } from "../../language/t.ts";
import type { NoteLevel, OpenNote } from "../../runtime/notes/api.ts";
import { heldSteady } from "../common/held-steady.ts";
import { useSpace } from "../common/app-context.ts";
import { useMembers } from "../common/members.ts";
import { usePhone } from "../../ui/media.ts";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { noteStatusRules, noteStatusLabel } from "./note-status-label.ts";
import { tasksIn } from "./note-tasks.ts";
import { unsavedTitle } from "./note-title.tsx";
import { useHasLinkEnded } from "../common/is-guest-space.ts";

export function SyncStatusLine({
  note,
  mayWrite,
}: {
  readonly note: OpenNote;
  readonly mayWrite: boolean;
}) {
  const members = useMembers();
  const phone = usePhone();
  const textLevel = useObservable(useMemo(() => heldSteady(note.level, noteStatusRules), [note]));
  const isTitleUnsaved = useObservable(unsavedTitle)?.note === note.id;
  const isAdding = useObservable(tasksIn(note)) > 0;
  const space = useSpace();
  const isPrivate = useObservable(space.kind) === "private notes";
  const isLeft = useObservable(space.isLeftElsewhere);
  const level: NoteLevel =
    isTitleUnsaved || isAdding ? { ...textLevel, level: "saving" } : textLevel;
  if (useHasLinkEnded()) return null;
  if (!mayWrite && level.level !== "does not count") {
    return (
      <p className="note-level">
        <span className="truncated">
          {phone ? t("Read-only") : t("You have read-only access to this note.")}
        </span>
      </p>
    );
  }
  const shown = noteStatusLabel(
    level,
    (member) => members.find(({ id }) => id === member)?.name,
    isPrivate && isLeft,
  );
  return (
    <output className="note-level" data-testid="note-level">
      {shown !== undefined && (
        <>
          <Shape of={shown.glyph} />
          <span className="truncated">{shown.words}</span>
        </>
      )}
    </output>
  );
}
