/** The content of an open note: its notices, title and editor. */
import { useCallback, useRef, useState } from "react";
import { t } from "../../language/t.ts";
import type { NoteRow, OpenNote } from "../../runtime/notes/api.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import { useSpace } from "../common/app-context.ts";
import { Button } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useLate, useObservable } from "../../ui/observable.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { Breadcrumb } from "./breadcrumb.tsx";
import { trashedMessage } from "./trashed-message.ts";
import type { Reading } from "./use-reading.ts";
import { RowsFirst } from "./rows-first.tsx";
import { Title } from "./note-title.tsx";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { useIsUnlisted } from "../common/unlisted.ts";
import { setTrashed } from "./trash-note.ts";
import { NoteTags } from "./note-tags.tsx";
import { NoteEvent } from "./note-event.tsx";
import { NoteList } from "./note-list.tsx";
import { OtherTitles } from "./other-titles.tsx";
import { TrashedEditNews } from "./trashed-edits.tsx";
import { LockNews } from "./locking/lock-news.tsx";
import { MoveNews } from "./sharing/sharing-status.tsx";

const ChangedWhileAway = later(
  async () => (await import("./changes/unseen-changes.tsx")).ChangedWhileAway,
);
const EditorView = later(async () => (await import("./editor/editor-view.tsx")).EditorView);

interface OpenedProps {
  readonly note: OpenNote;
  readonly row: NoteRow | undefined;
  readonly me: React.ComponentProps<typeof EditorView>["me"];
  readonly reading: Reading;
  readonly isLocked: boolean;
}

export function Opened({ note, row, me, reading, isLocked }: OpenedProps) {
  const space = useSpace();
  const newer = useObservable(note.readOnly) && !isLocked;
  const problem = useObservable(note.trouble);
  const mayWrite = useMayWrite();
  const [hasUnknownContent, setHasUnknownContent] = useState(false);
  const focusText = useRef<(typed?: string) => void>(undefined);
  const focusTitle = useRef<() => void>(undefined);
  /** What was typed after Enter in the title, if the editor had not loaded by then. */
  const typedAhead = useRef<string>(undefined);
  const isGuest = useIsGuestSpace();
  const trashed = row?.trashed === true;
  // A member who shared the note by guest link edits the original, which overwrites this copy.
  const isHost = isGuest && space.within !== undefined;
  const isUnlisted = useIsUnlisted(space.catalog.notes, note.id);
  const mayComment = !(isUnlisted || isHost || newer || hasUnknownContent || trashed || !mayWrite);
  const readOnly = !mayComment || isLocked || reading !== undefined;
  const onStranger = useCallback(() => setHasUnknownContent(true), []);
  const onReady = useCallback((focus: (typed?: string) => void) => {
    focusText.current = focus;
    const typed = typedAhead.current;
    typedAhead.current = undefined;
    if (typed !== undefined) focus(typed);
  }, []);
  const onTitle = useCallback((focus: () => void) => {
    focusTitle.current = focus;
  }, []);
  return (
    <>
      {trashed && (
        <div className="note-news">
          <span>{trashedMessage(undefined, row?.published)}</span>
          {mayWrite && (
            <Button size="small" onPress={() => setTrashed(space, note.id, false)}>
              {t("Restore")}
            </Button>
          )}
        </div>
      )}
      <Meanwhile>{trashed && <TrashedEditNews note={note.id} />}</Meanwhile>
      {isUnlisted && (
        <p className="note-news">
          {t("This note is no longer available, or has not arrived yet.")}
        </p>
      )}
      {(newer || hasUnknownContent) && (
        <p className="note-news">
          {t(
            "A newer version of Skein edited this note. It is read-only until you update. Nothing is lost.",
          )}
        </p>
      )}
      <MoveNews note={note.id} />
      <Meanwhile>{isLocked && !trashed && <LockNews note={note.id} />}</Meanwhile>
      <Meanwhile>
        <ChangedWhileAway note={note.id} />
      </Meanwhile>
      {problem !== undefined && (
        <p className="note-news note-news-serious" role="alert">
          <span>
            <b>{troubleWords(problem, undefined).title}.</b>{" "}
            {troubleWords(problem, undefined).advice}
          </span>
        </p>
      )}
      <OtherTitles note={note.id} readOnly={!mayComment || isLocked} />
      <Breadcrumb note={note.id} />
      <Title
        onReady={onTitle}
        note={note.id}
        title={row?.title ?? ""}
        readOnly={readOnly || isGuest}
        onEnter={() => {
          if (focusText.current !== undefined) focusText.current();
          else if (!readOnly) typedAhead.current = typedAhead.current?.concat("\n") ?? "";
        }}
        onType={(text) => {
          if (typedAhead.current === undefined) return false;
          typedAhead.current += text;
          return true;
        }}
        onLeave={() => {
          if (typedAhead.current === "") typedAhead.current = undefined;
        }}
      />
      <Meanwhile fallback={<Skeleton />}>
        <NoteTags note={note.id} readOnly={readOnly || isGuest} />
        <NoteEvent note={note} readOnly={!mayComment || isLocked || reading === "chosen"} />
        <NoteList note={note} readOnly={!mayComment || isLocked || reading === "chosen"} />
        <RowsFirst key={note.id} note={note.id} fallback={<Skeleton />}>
          <EditorView
            note={note}
            me={me}
            readOnly={readOnly}
            mayComment={mayComment}
            mayTick={mayComment && !isLocked && reading === "at first"}
            onStranger={onStranger}
            onReady={onReady}
            onUp={() => focusTitle.current?.()}
          />
        </RowsFirst>
      </Meanwhile>
    </>
  );
}

export function Skeleton() {
  const late = useLate();
  return (
    <div className="note-skeleton" aria-busy="true" aria-label={t("Opening the note")}>
      {late &&
        ["45%", "92%", "86%", "60%"].map((width) => (
          <span key={width} style={{ width }} aria-hidden="true" />
        ))}
    </div>
  );
}
