/** The actions and context menu of a note or folder in the list. */
import { useEffect, useRef, useState } from "react";
import {
  Archive,
  Copy,
  Download,
  FilePlus2,
  FolderInput,
  FolderPlus,
  Lock,
  MoreHorizontal,
  Pencil,
  Plus,
  Smile,
  Star,
  StarOff,
  Trash2,
} from "lucide-react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { t, withoutIsolates } from "../../../language/t.ts";
import { trashWithUndo } from "../trash-note.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { isComposing } from "../../../ui/keys.ts";
import { Menu, type MenuEntry } from "../../../ui/menu.tsx";
import { useMayWrite } from "../../common/may-write.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useNewNote } from "./new-note.ts";
import { documentOf, placeOf } from "../../../model/places/place.ts";
import { translatedTitle, shownTitle } from "../../../model/note/note-labels.ts";

export interface NoteActions {
  readonly name: string;
  /** Undefined leaves the title unchanged. */
  readonly rename: (title: string | undefined) => void;
  readonly duplicate: () => void;
  readonly archive: () => void;
  readonly trash: () => void;
}

export function useNoteActions({ id, title }: CatalogNote): NoteActions {
  const space = useSpace();
  const { go } = useAppNavigation();
  const name = shownTitle(title);
  const failed = t("The note could not be moved. Please try again.");
  const archive = (archived: boolean) => attempt(space.archiveNote(id, archived), failed);
  return {
    name,
    rename(to) {
      if (to === undefined || to === title || to === translatedTitle(title)) return;
      attempt(space.renameNote(id, to), t("The note could not be renamed."));
    },
    duplicate() {
      const copied = space
        .duplicateNote(id, withoutIsolates(t("{name} (copy)", { name })))
        .then((copy) => {
          if (copy !== undefined) return go({ kind: "note", space: space.tag, note: copy });
          return showNotice(
            t("A newer version of Skein wrote “{name}”. Update this app to duplicate it.", {
              name,
            }),
          );
        });
      attempt(copied, t("The note could not be duplicated. Please try again."));
    },
    archive() {
      archive(true);
      showNotice(
        space.kind.get() === "workspace"
          ? t("“{name}” was archived for everyone.", { name })
          : t("“{name}” was archived.", { name }),
        {
          label: t("Undo"),
          run: () => archive(false),
        },
      );
    },
    trash() {
      const read = documentOf(placeOf(location.hash.slice(1)));
      if (read !== undefined && space.tree.get().isWithin(read, id)) {
        go({ kind: "space", space: space.within ?? space.tag, list: "notes" });
      }
      void trashWithUndo(space, id, name);
    },
  };
}

export function NoteMenu({
  note: { id, kind, template },
  gestures: { name, duplicate, archive, trash },
  onRename,
}: {
  readonly note: CatalogNote;
  readonly gestures: NoteActions;
  readonly onRename: () => void;
}) {
  const { show } = useAppNavigation();
  const space = useSpace();
  const { makeIn } = useNewNote();
  const mayWrite = useMayWrite();
  const isFavourite = useObservable(space.favourites).includes(id);
  const StarIcon = isFavourite ? StarOff : Star;
  const entry = (label: string, icon: MenuEntry["icon"], onAction: () => void): MenuEntry => ({
    id: label,
    label,
    icon,
    onAction,
  });
  const favourite = entry(
    isFavourite ? t("Remove from favourites") : t("Add to favourites"),
    <StarIcon aria-hidden />,
    () =>
      attempt(
        space.setFavourite(id, !isFavourite),
        t("The favourites could not be changed. Please try again."),
      ),
  );
  const asTemplate = entry(
    template ? t("Remove from templates") : t("Use as a template"),
    <FilePlus2 aria-hidden />,
    () => {
      const failed = t("The note could not be changed. Please try again.");
      attempt(space.makeTemplate(id, !template), failed);
      if (!template)
        showNotice(
          t("“{name}” is now a template. Use it from the menu above the notes.", { name }),
        );
    },
  );
  const save = entry(t("Save or copy"), <Download aria-hidden />, () => {
    const isShown = documentOf(placeOf(location.hash.slice(1))) === id;
    show({ kind: "save note", note: id, isShown });
  });
  if (!mayWrite && kind === "folder") return null;
  return (
    <Menu
      label={t("Options for {name}", { name })}
      placement="bottom end"
      groups={
        !mayWrite
          ? [[favourite, save]]
          : [
              ...(kind === "folder"
                ? [
                    [
                      entry(t("New note inside"), <Plus aria-hidden />, () => makeIn(id)),
                      entry(t("New folder inside"), <FolderPlus aria-hidden />, () =>
                        show({ kind: "new folder", parent: id, audience: space.tag }),
                      ),
                    ],
                  ]
                : []),
              [
                entry(t("Rename"), <Pencil aria-hidden />, onRename),
                entry(t("Icon"), <Smile aria-hidden />, () =>
                  show({ kind: "note icon", note: id }),
                ),
                ...(kind === "folder"
                  ? []
                  : [
                      favourite,
                      entry(t("Duplicate"), <Copy aria-hidden />, duplicate),
                      asTemplate,
                      entry(t("Who can see it"), <Lock aria-hidden />, () =>
                        show({ kind: "share note", note: id }),
                      ),
                      save,
                    ]),
                entry(t("Move to a folder"), <FolderInput aria-hidden />, () =>
                  show({ kind: "move note", note: id }),
                ),
              ],
              [
                entry(t("Archive"), <Archive aria-hidden />, archive),
                { ...entry(t("Move to trash"), <Trash2 aria-hidden />, trash), isDangerous: true },
              ],
            ]
      }
    >
      <BareButton className="icon-button row-menu" aria-label={t("Options for {name}", { name })}>
        <MoreHorizontal aria-hidden />
      </BareButton>
    </Menu>
  );
}

interface RenameInputProps {
  readonly value: string;
  /** Receives undefined if renaming was cancelled. */
  readonly onDone: (value: string | undefined) => void;
  /** Called when editing ends with Enter or Escape, but not on blur. */
  readonly onKeyedOut: () => void;
}

export function RenameInput({ value, onDone, onKeyedOut }: RenameInputProps) {
  const [text, setText] = useState(translatedTitle(value));
  const field = useRef<HTMLInputElement>(null);
  // `autoFocus` comes too early: the page is inert until the effects of the menu that led here are cleaned up.
  useEffect(() => field.current?.focus(), []);
  return (
    <input
      ref={field}
      className="row-input"
      aria-label={t("Note name")}
      dir="auto"
      value={text}
      maxLength={200}
      onFocus={(event) => event.target.select()}
      onChange={(event) => setText(event.target.value)}
      onBlur={() => onDone(text.trim())}
      onKeyDown={(event) => {
        const { key, nativeEvent } = event;
        if (isComposing(nativeEvent) || (key !== "Enter" && key !== "Escape")) return;
        onDone(key === "Enter" ? text.trim() : undefined);
        onKeyedOut();
      }}
    />
  );
}

/** @public Former names, for programs written against earlier releases. */
export { type NoteActions as NoteGestures, useNoteActions as useNoteGestures };
