/** The open menu of a note or folder in the list. */
import type { ReactNode } from "react";
import {
  Archive,
  Copy,
  Download,
  FilePlus2,
  FolderInput,
  FolderPlus,
  Lock,
  Pencil,
  Plus,
  Smile,
  SquareCheck,
  Star,
  StarOff,
  Table,
  Trash2,
} from "lucide-react";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { t } from "../../../language/t.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import type { MenuEntry, Opened } from "../../../ui/menu.tsx";
import { MenuPopover } from "../../../ui/popovers.tsx";
import { useMayWrite } from "../../common/may-write.ts";
import { showNotice } from "../../../ui/notices.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { useMuteEntries } from "../../unread/mute-entry.tsx";
import { newList } from "../../lists/new-list.ts";
import { useNewNote } from "./new-note.ts";
import { documentOf, placeOf } from "../../../model/places/place.ts";
import { lockEntry } from "../locking/lock-actions.tsx";
import { titleEntries } from "../other-titles.tsx";
import { toggleSelected } from "../selection/change-selection.ts";
import type { NoteActions } from "./note-actions.ts";
import { noteGestures } from "./note-gestures.ts";

export interface NoteMenuProps {
  readonly note: CatalogNote;
  readonly gestures: NoteActions;
  readonly onRename: () => void;
}

export function NotePopover({
  note,
  gestures: { name },
  onRename,
  ...popover
}: NoteMenuProps & Opened & { readonly label: string }): ReactNode {
  const { id, kind, template } = note;
  const { show, go } = useAppNavigation();
  const space = useSpace();
  const { duplicate, archive, trash } = noteGestures(space, { go, show }, note);
  const { makeIn } = useNewNote();
  const mayWrite = useMayWrite();
  const isFavourite = useObservable(space.notes.favourites).includes(id);
  const mute = useMuteEntries(id);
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
        space.notes.setFavourite(id, !isFavourite),
        t("The favourites could not be changed. Please try again."),
      ),
  );
  const asTemplate = entry(
    template ? t("Remove from templates") : t("Use as a template"),
    <FilePlus2 aria-hidden />,
    () => {
      const failed = t("The note could not be changed. Please try again.");
      attempt(space.catalog.makeTemplate(id, !template), failed);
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
  const isLocked = useObservable(space.catalog.tree).is("locked", id);
  const select = entry(t("Select"), <SquareCheck aria-hidden />, () =>
    toggleSelected(space.tag, id),
  );
  const copy = entry(t("Duplicate"), <Copy aria-hidden />, duplicate);
  const share = entry(t("Who can see it"), <Lock aria-hidden />, () =>
    show({ kind: "share note", note: id }),
  );
  const ofPage = (...entries: MenuEntry[]): MenuEntry[] => (kind === "folder" ? [] : entries);
  return (
    <MenuPopover
      {...popover}
      placement="bottom end"
      groups={
        !mayWrite
          ? [[...ofPage(favourite, save), ...mute, select]]
          : isLocked
            ? [
                [
                  ...ofPage(favourite, copy, asTemplate, share, save),
                  ...mute,
                  lockEntry(space, note),
                  select,
                ],
              ]
            : [
                ...(note.otherTitles ? [titleEntries(space, note)] : []),
                ...(kind === "folder"
                  ? [
                      [
                        entry(t("New note inside"), <Plus aria-hidden />, () => makeIn(id)),
                        entry(t("New list inside"), <Table aria-hidden />, () =>
                          newList(space, go, id),
                        ),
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
                  ...ofPage(favourite, copy, asTemplate, share, save),
                  entry(t("Move to a folder"), <FolderInput aria-hidden />, () =>
                    show({ kind: "move note", note: id }),
                  ),
                  ...mute,
                  lockEntry(space, note),
                  select,
                ],
                [
                  entry(t("Archive"), <Archive aria-hidden />, archive),
                  {
                    ...entry(t("Move to trash"), <Trash2 aria-hidden />, trash),
                    isDangerous: true,
                  },
                ],
              ]
      }
    />
  );
}
