/** The open menu of the whole note list: templates, sort order, activity and import. */
import type { ReactNode } from "react";
import { ArrowDownWideNarrow, FilePlus2, FolderInput, History, Table } from "lucide-react";
import { t } from "../../../language/t.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { useMayWrite } from "../../common/may-write.ts";
import type { MenuEntry, Opened } from "../../../ui/menu.tsx";
import { MenuPopover } from "../../../ui/popovers.tsx";
import { useObservable } from "../../../ui/observable.ts";
import { newList } from "../../lists/new-list.ts";
import { useNewNote } from "./new-note.ts";
import { noteSorts, sortLabels } from "../../../model/note/note-sort.ts";
import { noteLabel } from "../../../model/note/note-labels.ts";

export function NotesPopover(opened: Opened): ReactNode {
  const space = useSpace();
  const { show, go } = useAppNavigation();
  const mayWrite = useMayWrite();
  const tree = useObservable(space.catalog.tree);
  const sort = useObservable(space.notes.sort);
  const { makeFrom } = useNewNote();
  const templates = tree.notes.filter(({ id, template }) => template && tree.isListed(id));
  const sorts = noteSorts.map((each): MenuEntry => ({
    id: each,
    label: sortLabels[each],
    icon: <ArrowDownWideNarrow aria-hidden />,
    isCurrent: each === sort,
    onAction: () => attempt(space.notes.setSort(each), t("The order could not be saved.")),
  }));
  const others: MenuEntry[] = [
    {
      id: "activity",
      label: t("Note activity"),
      icon: <History aria-hidden />,
      onAction: () => show({ kind: "activity", audience: space.tag }),
    },
  ];
  if (mayWrite && space.within === undefined) {
    others.push({
      id: "import",
      label: t("Import notes"),
      icon: <FolderInput aria-hidden />,
      onAction: () => show({ kind: "import" }),
    });
  }
  const made = mayWrite
    ? templates.map(({ id }): MenuEntry => ({
        id,
        label: t("New from “{template}”", { template: noteLabel(tree, id) }),
        icon: <FilePlus2 aria-hidden />,
        onAction: () => makeFrom(id),
      }))
    : [];
  if (mayWrite) {
    made.unshift({
      id: "new-list",
      label: t("New list"),
      icon: <Table aria-hidden />,
      onAction: () => newList(space, go),
    });
  }
  return (
    <MenuPopover
      {...opened}
      label={t("All notes")}
      placement="bottom end"
      groups={[...(made.length > 0 ? [made] : []), sorts, others]}
    />
  );
}
