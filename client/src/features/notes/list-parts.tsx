/** The screens of lists, connected to the actions on notes that they need. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { audienceWith } from "../../runtime/audiences/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import type { NoteActions } from "../lists/list-context.ts";
import { ListView, type ListViewProps } from "../lists/list-view.tsx";
import { RowForm } from "../lists/row-form.tsx";
import { noteNamed } from "./source/named-links.ts";
import { trashWithUndo } from "./trash-note.ts";

function useNoteActions(): NoteActions {
  const space = useSpace();
  const { app, go } = useAppNavigation();
  const open = async (title: string, stored: string | undefined): Promise<void> => {
    const outer = spaceOfNotes(app, space);
    const note = await noteNamed(space, title, stored, outer);
    if (note === undefined) return showNotice(t("No note is called “{title}”.", { title }));
    go({ kind: "note", space: (audienceWith(outer, note)?.space ?? space).tag, note });
  };
  return {
    trash: (note) => void trashWithUndo(space, note),
    openNamed: (title, stored) => attempt(open(title, stored), t("The note could not be opened.")),
  };
}

export function NoteListView(props: Omit<ListViewProps, "notes">): ReactNode {
  return <ListView {...props} notes={useNoteActions()} />;
}

export function NoteRowForm(props: Pick<ListViewProps, "note" | "readOnly">): ReactNode {
  return <RowForm {...props} notes={useNoteActions()} />;
}
