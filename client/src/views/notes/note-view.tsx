/** The page of one note. It opens the note, and closes it once its pending work is done. */
import { useCallback, useEffect } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { OpenNote } from "../../runtime/notes/api.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { attention } from "../../ui/attention.ts";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useLate, useObservable, useShown } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { tasksIn } from "./note-tasks.ts";
import { until } from "../../platform/observable.ts";
import { useReading } from "./use-reading.ts";
import { usePreloadedRows } from "./rows-first.tsx";
import { NoteBar } from "./note-bar.tsx";
import { Opened, Skeleton } from "./opened-note.tsx";
import { DeletionReason, MoveNews } from "./sharing/sharing-status.tsx";
import "./note-view.css";
import "./print.css";

export function NoteView({ id }: { readonly id: DocumentId }) {
  return useObservable(useSpace().catalog.deleted).has(id) ? (
    <DeletedNote id={id} />
  ) : (
    <ExistingNote id={id} />
  );
}

function DeletedNote({ id }: { readonly id: DocumentId }) {
  const { tag, within } = useSpace();
  const { go, side, setSide } = useAppNavigation();
  useEffect(() => {
    if (side !== undefined && "note" in side) setSide(undefined);
  }, [side, setSide]);
  return (
    <div className="note-scroll">
      <div className="note">
        <h1 className="visually-hidden">{t("Deleted note")}</h1>
        <div className="note-news">
          <DeletionReason note={id} />
          <Button
            size="small"
            onPress={() => go({ kind: "space", space: within ?? tag, list: "notes" })}
          >
            {t("Back to notes")}
          </Button>
        </div>
        <MoveNews note={id} />
      </div>
    </div>
  );
}

function ExistingNote({ id }: { readonly id: DocumentId }) {
  const space = useSpace();
  const { app } = useAppNavigation();
  const me = useObservable(app.me);
  const row = useObservable(space.catalog.notes).find((note) => note.id === id);
  const mayWrite = useMayWrite();
  const rewinds = useObservable(space.notes.rewinds);
  // oxlint-disable-next-line react/exhaustive-deps -- a new role or a rewind needs a new document
  const open = useCallback(() => space.notes.open(id), [space, id, mayWrite, rewinds]);
  const opening = useOpen(open, close);
  const note = opening.kind === "open" ? opening.value : undefined;
  const isLooking = useObservable(attention);
  useEffect(() => (isLooking ? undefined : note?.cover()), [note, isLooking]);
  const reading = useReading(id, row, note);
  const isLocked = useShown(space.catalog.tree, (tree) => tree.is("locked", id));
  usePreloadedRows(id);
  if (opening.kind === "failed") throw opening.error;
  return (
    <>
      <NoteBar id={id} row={row} note={note} reading={reading} isLocked={isLocked} />
      <div className="note-scroll">
        <div className="note">
          {note !== undefined && me !== undefined ? (
            <Opened note={note} row={row} me={me} reading={reading} isLocked={isLocked} />
          ) : (
            <>
              <SyncingNotice />
              <Skeleton />
            </>
          )}
        </div>
      </div>
    </>
  );
}

/** A separate component, so that sync progress does not re-render an open note. */
function SyncingNotice() {
  const { coming } = useObservable(useSpace().sync);
  const late = useLate(1_500);
  if (!late || coming === 0) return null;
  return (
    <p className="note-news">
      {t("This note is still syncing. Stay connected and it will open automatically.")}
    </p>
  );
}

function close(note: OpenNote): void {
  const tasks = tasksIn(note);
  const isIdle = (): boolean => tasks.get() === 0;
  // Changes that arrive while it stays open must not be marked as read.
  note.cover();
  const closing = isIdle() ? note.close() : until(tasks, isIdle).then(() => note.close());
  attempt(closing, t("Your last change to a note was not saved."));
}
