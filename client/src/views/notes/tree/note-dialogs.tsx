/** The dialogs for creating a folder, choosing an icon and moving a note. */
import { useState } from "react";
import { CornerLeftUp, Folder } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { t } from "../../../language/t.ts";
import { useSpace } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { showNotice } from "../../../ui/notices.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { placeOfNote } from "./note-places.ts";
import { Meanwhile } from "../../../ui/later.tsx";
import { setOpen } from "./open-folders.ts";
import { findIn } from "../../../model/search/palette-search.ts";
import { Form } from "../../../ui/form.tsx";
import { useFormDraft } from "../../../ui/form-draft.ts";
import { SubmitAction } from "../../../ui/dialog-actions.tsx";
import { noteLabel, shownTitle } from "../../../model/note/note-labels.ts";
import { Picker } from "../../chat/emoji-panel.tsx";
import "./note-dialogs.css";

interface Closes {
  readonly onClose: () => void;
}

export function NewFolderDialog({
  parent,
  onClose,
}: Closes & { readonly parent: DocumentId | undefined }) {
  const space = useSpace();
  const draft = useFormDraft(`new-folder/${parent ?? space.tag}`, { name: "" });
  const { name } = draft.values;
  const [busy, setBusy] = useState(false);
  const create = async () => {
    setBusy(true);
    try {
      const folder = await space.catalog.createFolder(name.trim(), parent);
      for (const each of [parent, folder]) if (each) setOpen(space.tag, each, true);
      draft.discard();
      onClose();
    } catch {
      setBusy(false);
      showNotice(t("The folder could not be created. Please try again."));
    }
  };
  return (
    <Dialog title={t("New folder")} onClose={onClose}>
      <Form
        className="dialog-content"
        onSubmit={() => {
          if (name.trim() !== "" && !busy) void create();
        }}
      >
        <TextField
          label={t("Name")}
          value={name}
          onChange={(next) => draft.change({ name: next })}
          maxLength={200}
          startsFocused
        />
        <SubmitAction isDisabled={name.trim() === ""} isBusy={busy}>
          {t("Create folder")}
        </SubmitAction>
      </Form>
    </Dialog>
  );
}

/** The icon is shared with all members, like the title. */
export function NoteIconDialog({ note, onClose }: Closes & { readonly note: DocumentId }) {
  const space = useSpace();
  const { title, icon } = useObservable(space.catalog.tree).get(note) ?? {};
  const choose = (chosen: string | undefined) => {
    attempt(
      space.catalog.setNoteIcon(note, chosen),
      t("The icon could not be changed. Please try again."),
    );
    onClose();
  };
  return (
    <Dialog title={t("Icon for “{title}”", { title: shownTitle(title) })} onClose={onClose}>
      <div className="dialog-content">
        <Meanwhile fallback={<div className="emoji-picker" />}>
          <Picker onPick={choose} />
        </Meanwhile>
        {icon !== undefined && (
          <div className="dialog-actions">
            <Button onPress={() => choose(undefined)}>{t("No icon")}</Button>
          </div>
        )}
      </div>
    </Dialog>
  );
}

interface Target {
  readonly folder: DocumentId | undefined;
  readonly label: string;
  readonly depth: number;
  readonly isLocked?: boolean;
}

/** The number of targets from which the search field is shown. */
const searchFieldMin = 9;
const shownMax = 200;

export function MoveNoteDialog({ note, onClose }: Closes & { readonly note: DocumentId }) {
  const space = useSpace();
  const tree = useObservable(space.catalog.tree);
  const title = shownTitle(tree.get(note)?.title);
  const move = ({ folder, label }: Target) => {
    const before = placeOfNote(tree, note);
    const failed = t("The note could not be moved. Please try again.");
    attempt(
      space.catalog.moveNote(note, folder, "last").then(() => {
        if (folder !== undefined) setOpen(space.tag, folder, true);
        showNotice(
          folder === undefined
            ? t("“{title}” is now at the top level.", { title })
            : t("“{title}” is now in “{folder}”.", { title, folder: label }),
          {
            label: t("Undo"),
            run: () => attempt(space.catalog.moveNote(note, before.parent, before.place), failed),
          },
        );
      }),
      failed,
    );
  };
  return (
    <FolderDialog
      title={t("Move “{title}”", { title })}
      notes={[note]}
      onChoose={move}
      onClose={onClose}
    />
  );
}

interface FolderDialogProps extends Closes {
  readonly title: string;
  readonly notes: readonly DocumentId[];
  readonly onChoose: (target: Target) => void;
}

/** Asks where these notes should move. */
export function FolderDialog({ title, notes, onChoose, onClose }: FolderDialogProps) {
  const tree = useObservable(useSpace().catalog.tree);
  const [typed, setTyped] = useState("");
  const isHere = ({ folder }: Target): boolean => notes.every((id) => tree.parentOf(id) === folder);
  const targets = targetsFor(tree, new Set(notes));
  const found = findIn(targets, typed);
  const isLong = targets.length >= searchFieldMin;
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="dialog-content">
        {targets.length === 1 && (
          <p className="panel-quiet">
            {t("No folders yet. Create one with the button next to “Notes”.")}
          </p>
        )}
        {isLong && (
          <TextField
            label={t("Find a folder")}
            hidesLabel
            placeholder={t("Find by name")}
            value={typed}
            onChange={setTyped}
            startsFocused
          />
        )}
        <ul className="folders" aria-label={t("Folders")}>
          {found.slice(0, shownMax).map((target) => (
            <li key={target.folder ?? ""}>
              <BareButton
                className="folders-one"
                isDisabled={isHere(target) || target.isLocked}
                style={{
                  paddingInlineStart: 12 + (typed === "" ? 16 * Math.min(target.depth, 8) : 0),
                }}
                onPress={() => {
                  onChoose(target);
                  onClose();
                }}
              >
                {target.folder === undefined ? (
                  <CornerLeftUp aria-hidden />
                ) : (
                  <Folder aria-hidden />
                )}
                <bdi className="row-label">{target.label}</bdi>
                {target.isLocked && (
                  <span className="folders-here">{t("Locked", { context: "note" })}</span>
                )}
                {isHere(target) && (
                  <span className="folders-here">{t("current", { context: "folder" })}</span>
                )}
              </BareButton>
            </li>
          ))}
          {found.length === 0 && <li className="panel-quiet">{t("No folders found.")}</li>}
        </ul>
        {found.length > shownMax && (
          <p className="panel-quiet">{t("Type a name to find more folders.")}</p>
        )}
      </div>
    </Dialog>
  );
}

/** Lists the folders that the notes can move to, in list order. */
function targetsFor(tree: NoteTree, notes: ReadonlySet<DocumentId>): Target[] {
  const targets: Target[] = [{ folder: undefined, label: t("Top level"), depth: 0 }];
  const open = tree
    .childrenOf(undefined)
    .toReversed()
    .map((each) => ({ each, depth: 0 }));
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { each, depth } = next;
    if (notes.has(each.id) || !tree.isListed(each.id)) continue;
    if (each.kind === "folder") {
      const isLocked = tree.is("locked", each.id);
      targets.push({ folder: each.id, label: noteLabel(tree, each.id), depth, isLocked });
    }
    for (const child of tree.childrenOf(each.id).toReversed()) {
      open.push({ each: child, depth: depth + 1 });
    }
  }
  return targets;
}
