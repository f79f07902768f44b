/** The screens of lists, connected to the actions on notes that they need. */
import type { ReactNode } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { spaceOfNotes } from "../../runtime/api/note-links.ts";
import { audienceWith } from "../../runtime/audiences/api.ts";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { SpaceContext, useAppNavigation, useSpace } from "../common/app-context.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useLinkTarget } from "../common/use-link-target.ts";
import type { NoteActions } from "../lists/list-context.ts";
import { type Embeds, ListView, type ListViewProps } from "../lists/list-view.tsx";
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

type NoteListProps = Omit<ListViewProps, "notes" | "elsewhere">;

export function NoteListView(props: NoteListProps): ReactNode {
  return (
    <ListView
      {...props}
      notes={useNoteActions()}
      elsewhere={(embeds, missing) => <MovedList {...props} embeds={embeds} missing={missing} />}
    />
  );
}

/** Finds an embedded list in another audience of this user, after it or the embedding note has moved. */
function MovedList(
  props: NoteListProps & { readonly embeds: Embeds; readonly missing: ReactNode },
): ReactNode {
  const { embeds, missing, readOnly, onRemove } = props;
  const { app } = useAppNavigation();
  const target = useLinkTarget(embeds.list as DocumentId);
  const space = target?.row.trashed === false ? app.space(target.space) : undefined;
  if (target === undefined || space === undefined) return missing;
  return (
    <SpaceContext value={space}>
      <ForeignList
        key={target.row.id}
        note={target.row.id}
        readOnly={readOnly}
        onRemove={onRemove}
        embedded={embeds}
      />
    </SpaceContext>
  );
}

function ForeignList(props: NoteListProps): ReactNode {
  const mayWrite = useMayWrite();
  return <ListView {...props} readOnly={props.readOnly || !mayWrite} notes={useNoteActions()} />;
}

export function NoteRowForm(props: Pick<ListViewProps, "note" | "readOnly">): ReactNode {
  return <RowForm {...props} notes={useNoteActions()} />;
}
