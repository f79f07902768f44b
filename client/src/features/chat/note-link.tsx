/** A note that a message names, by the title that it has now. */
import { FileText } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { pathOf } from "../../model/places/place.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { useObservable } from "../../ui/observable.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";

export interface NoteLinkProps {
  readonly note: DocumentId;
  /** What stands there where the note is not on this device. */
  readonly text: string;
  /** Shown instead of the title and the anchor. */
  readonly label?: string;
  readonly anchor?: string;
  readonly onFollow?: () => void;
}

export function NoteLink({ note, text, label, anchor, onFollow }: NoteLinkProps) {
  const space = spaceOfNotes(useApp(), useSpace());
  const row = useObservable(space.notes).find(({ id }) => id === note);
  if (row === undefined) return <bdi>{label || text}</bdi>;
  return (
    <a
      className="note-link"
      onClick={onFollow}
      href={`#${pathOf({ kind: "note", space: space.tag, note })}`}
    >
      <FileText aria-hidden />
      <bdi>{label || row.title.trim() || "Untitled"}</bdi>
      {!label && anchor && ` › ${anchor}`}
      {row.trashed && " (in the trash)"}
    </a>
  );
}
