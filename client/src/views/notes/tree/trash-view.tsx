/** The trash: editors restore its notes and folders, and owners delete them permanently. */
import { useState } from "react";
import { FileText, Folder, RotateCcw, Trash2 } from "lucide-react";
import { t } from "../../../language/t.ts";
import { useSpace, useAppNavigation } from "../../common/app-context.ts";
import { attempt } from "../../../ui/attempt.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { useMayWrite } from "../../common/may-write.ts";
import { Meanwhile } from "../../../ui/later.tsx";
import { useObservable } from "../../../ui/observable.ts";
import type { Deletion } from "./delete-dialog.tsx";
import { erasableNotes } from "./erasable-notes.ts";
import { flaggedRows } from "./flagged-rows.ts";
import { noteLabel } from "../../../model/note/note-labels.ts";
import { formatNames } from "../../../language/formatting.ts";
import { trashAndAnnounce } from "../trash-note.ts";
import { DeleteDialog } from "./delete-dialog.tsx";
import { TrashedEditList } from "./trashed-edit-list.tsx";
import "./trash-view.css";

const rowsAtOnce = 200;

export function TrashView() {
  const space = useSpace();
  const { go } = useAppNavigation();
  const mayWrite = useMayWrite();
  const [countMax, setCountMax] = useState(rowsAtOnce);
  const tree = useObservable(space.catalog.tree);
  const rows = flaggedRows(tree, "trashed");
  const mayDelete = useObservable(space.deletion.isAllowed);
  const [deletion, setDeletion] = useState<Deletion>();
  const moved = useObservable(space.deletion.awaitingOwner);
  const erasable = erasableNotes(tree);
  const all = [...erasable];
  return (
    <>
      {deletion !== undefined && mayDelete && (
        <DeleteDialog {...deletion} onClose={() => setDeletion(undefined)} />
      )}
      <header className="bar">
        <Trash2 className="bar-icon" aria-hidden />
        <h1 className="bar-title">{t("Trash")}</h1>
        <span className="bar-space" />
        {mayDelete && all.length > 0 && (
          <Button
            size="small"
            onPress={() => setDeletion({ title: t("Empty the trash?"), notes: all })}
          >
            {t("Empty trash")}
          </Button>
        )}
      </header>
      <div className="trash">
        {moved.length > 0 && (
          <p className="panel-quiet">
            {t(
              "Moved to fewer readers, but still readable here until an owner deletes the original: {titles}",
              {
                titles: formatNames(
                  moved.map((id) => t("“{name}”", { name: noteLabel(tree, id) })),
                ),
              },
            )}
          </p>
        )}
        <Meanwhile>
          <TrashedEditList />
        </Meanwhile>
        {rows.length === 0 ? (
          <p className="panel-quiet">
            {t("The trash is empty. Deleted notes appear here and can be restored.")}
          </p>
        ) : (
          <ul>
            {rows.slice(0, countMax).map(({ note: { id, kind }, depth }) => {
              const name = noteLabel(tree, id);
              return (
                <li
                  key={id}
                  className="trash-row"
                  style={{ paddingInlineStart: 24 * Math.min(depth, 6) }}
                >
                  {kind === "folder" ? (
                    <Folder className="bar-icon" aria-hidden />
                  ) : (
                    <FileText className="bar-icon" aria-hidden />
                  )}
                  <bdi className="row-label">{name}</bdi>
                  {tree.is("locked", id) && (
                    <span className="text-aside">{t("Locked", { context: "note" })}</span>
                  )}
                  {mayWrite && (
                    <Button
                      size="small"
                      icon={<RotateCcw aria-hidden />}
                      label={t("Restore {name}", { name })}
                      onPress={() => {
                        attempt(
                          trashAndAnnounce(space, id, false),
                          t("The note could not be restored."),
                        );
                        if (kind === "page") go({ kind: "note", space: space.tag, note: id });
                      }}
                    >
                      {t("Restore")}
                    </Button>
                  )}
                  {mayDelete && erasable.has(id) && (
                    <IconButton
                      label={t("Delete {name} permanently", { name })}
                      onPress={() =>
                        setDeletion({
                          title: t("Delete “{name}” permanently?", { name }),
                          notes: all.filter((each) => space.catalog.tree.get().isWithin(each, id)),
                        })
                      }
                    >
                      <Trash2 aria-hidden />
                    </IconButton>
                  )}
                </li>
              );
            })}
          </ul>
        )}
        {rows.length > countMax && (
          <Button look="quiet" onPress={() => setCountMax(countMax + rowsAtOnce)}>
            {t("Show more ({count})", { count: rows.length - countMax })}
          </Button>
        )}
      </div>
    </>
  );
}
