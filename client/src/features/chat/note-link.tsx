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
}

export function NoteLink({ note, text }: NoteLinkProps) {
  const space = spaceOfNotes(useApp(), useSpace());
  const row = useObservable(space.notes).find(({ id }) => id === note);
  if (row === undefined) return <bdi>{text}</bdi>;
  return (
    <a className="note-link" href={`#${pathOf({ kind: "note", space: space.tag, note })}`}>
      <FileText aria-hidden />
      <bdi>{row.title.trim() || "Untitled"}</bdi>
      {row.trashed && " (in the trash)"}
    </a>
  );
}
