/** The dialogs that move, tag or trash several notes. Trashing one folder asks in the same way. */
import { type ReactNode, useState } from "react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { removalBlocker } from "@skein/shared/catalog/note-lock.ts";
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";
import { ConfirmDialog } from "../../../ui/confirm-dialog.tsx";
import { SubmitAction } from "../../../ui/dialog-actions.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { Form } from "../../../ui/form.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useAppNavigation, useSpace } from "../../common/app-context.ts";
import { trashAndAnnounce, trashedText } from "../trash-note.ts";
import { FolderDialog } from "../tree/note-dialogs.tsx";
import { leaveNotes } from "../tree/note-gestures.ts";
import { setOpen } from "../tree/open-folders.ts";
import { moveNotes, outermost, tagNotes, trashNotes } from "./bulk-edits.ts";
import { reportEdit } from "./report-edit.ts";

interface Props {
  readonly notes: readonly DocumentId[];
  readonly onClose: () => void;
}

export function MoveNotesDialog({ notes, onClose }: Props): ReactNode {
  const space = useSpace();
  return (
    <FolderDialog
      title={t("Move to a folder")}
      notes={notes}
      onClose={onClose}
      onChoose={({ folder, label }) => {
        if (folder !== undefined) setOpen(space.tag, folder, true);
        reportEdit(moveNotes(space, notes, folder), ({ length: count }) =>
          t("{count, plural, one {# item was} other {# items were}} moved to “{folder}”.", {
            count,
            folder: label,
          }),
        );
      }}
    />
  );
}

export function TagNotesDialog({ notes, onClose }: Props): ReactNode {
  const space = useSpace();
  const [typed, setTyped] = useState("");
  const tags = [...new Set(typed.split(",").flatMap((each) => tagOf(each) ?? []))];
  const submit = (): void => {
    if (tags.length === 0) return;
    reportEdit(tagNotes(space, notes, tags), ({ length: count }) =>
      t("{count, plural, one {# note was} other {# notes were}} tagged.", { count }),
    );
    onClose();
  };
  return (
    <Dialog title={t("Add tags")} onClose={onClose}>
      <Form className="dialog-content" onSubmit={submit}>
        <TextField
          label={t("Tags, separated by commas")}
          value={typed}
          onChange={setTyped}
          maxLength={200}
          startsFocused
        />
        <SubmitAction isDisabled={tags.length === 0}>{t("Add")}</SubmitAction>
      </Form>
    </Dialog>
  );
}

export function TrashNotesDialog({ notes, onClose }: Props): ReactNode {
  const space = useSpace();
  const { go } = useAppNavigation();
  const tree = useObservable(space.catalog.tree);
  const tops = outermost(tree, notes);
  const going = tops.flatMap(({ id }) => (removalBlocker(tree, id) ? [] : id));
  const isPage = ({ kind }: CatalogNote): boolean => kind === "page";
  // Archived notes go to the trash with their folder.
  const count = tree.notes.filter(
    (note) =>
      isPage(note) &&
      !tree.is("trashed", note.id) &&
      going.some((id) => tree.isWithin(note.id, id)),
  ).length;
  const [only] = tops.length === 1 ? tops : [];
  const trash = async (): Promise<void> => {
    leaveNotes(space, go, going);
    reportEdit(
      trashNotes(space, notes, (id, isTrashed) => trashAndAnnounce(space, id, isTrashed)),
      (changed) => trashedText(space, changed),
    );
  };
  return (
    <ConfirmDialog
      title={
        only === undefined
          ? t("Move the selected notes to the trash?")
          : t("Move “{name}” to the trash?", { name: shownTitle(only.title) })
      }
      action={t("Move to trash")}
      isDisabled={going.length === 0}
      onConfirm={trash}
      onClose={onClose}
    >
      <p>
        {t("This moves {count, plural, one {# note} other {# notes}} to the trash.", { count })}
      </p>
      {going.length < tops.length && (
        <p>{t("Locked notes, and the folders that hold them, stay.")}</p>
      )}
    </ConfirmDialog>
  );
}
