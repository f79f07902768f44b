/** The page of one note: a header with sync status and present members, title and editor. */
import { useCallback, useEffect, useId, useMemo, useRef, useState } from "react";
import {
  BookOpen,
  Download,
  FolderInput,
  Globe,
  History,
  Link2,
  MessageSquareText,
  MoreHorizontal,
  PenLine,
  Signature,
  Trash2,
  Users,
} from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { NoteLevel, NoteRow, OpenNote, PublishedNote } from "../../runtime/notes/api.ts";
import { troubleWords } from "../../runtime/api/problem-text.ts";
import { BackArrow } from "../common/back-arrow.tsx";
import { heldSteady } from "../common/held-steady.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { attention } from "../../ui/attention.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useMembers } from "../common/members.ts";
import { usePhone } from "../../ui/media.ts";
import { formatNames } from "../../language/formatting.ts";
import { useLate, useObservable, useShown } from "../../ui/observable.ts";
import { Menu } from "../../ui/menu.tsx";
import { later, Meanwhile } from "../../ui/later.tsx";
import { Shape } from "../../ui/shape.tsx";
import { useOpen } from "../../ui/use-open.ts";
import { Breadcrumb } from "./breadcrumb.tsx";
import { noteStatusRules, noteStatusLabel } from "./note-status-label.ts";
import { tasksIn } from "./note-tasks.ts";
import { until } from "../../platform/observable.ts";
import { publishingStatus } from "./publishing-status.ts";
import { trashedMessage } from "./trashed-message.ts";
import { authorsShownIn, setReadingView } from "./reading.ts";
import { type Reading, useReading } from "./use-reading.ts";
import { RowsFirst, usePreloadedRows } from "./rows-first.tsx";
import { lockEntry } from "./locking/lock-actions.tsx";
import { Title, unsavedTitle } from "./note-title.tsx";
import { useHasLinkEnded, useIsGuestSpace } from "../common/is-guest-space.ts";
import { useIsUnlisted } from "../common/unlisted.ts";
import { setTrashed, trashWithUndo } from "./trash-note.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import "./note-view.css";
import "./print.css";

const NoteTags = later(async () => (await import("./note-tags.tsx")).NoteTags);
const NoteEvent = later(async () => (await import("./note-event.tsx")).NoteEvent);
const LockNews = later(async () => (await import("./locking/lock-news.tsx")).LockNews);
const NoteList = later(async () => (await import("./note-list.tsx")).NoteList);
const loadSharing = () => import("./sharing/sharing-status.tsx");
const AudienceButton = later(async () => (await loadSharing()).AudienceButton);
const MoveNews = later(async () => (await loadSharing()).MoveNews);
const ChangedWhileAway = later(
  async () => (await import("./changes/unseen-changes.tsx")).ChangedWhileAway,
);
const EditorView = later(async () => (await import("./editor/editor-view.tsx")).EditorView);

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
          <span>{t("This note was permanently deleted.")}</span>
          <Button
            size="small"
            onPress={() => go({ kind: "space", space: within ?? tag, list: "notes" })}
          >
            {t("Back to notes")}
          </Button>
        </div>
        <Meanwhile>
          <MoveNews note={id} />
        </Meanwhile>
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

interface NoteBarProps {
  readonly id: DocumentId;
  readonly row: NoteRow | undefined;
  readonly note: OpenNote | undefined;
  readonly reading: Reading;
  readonly isLocked: boolean;
}

function NoteBar({ id, row, note, reading, isLocked }: NoteBarProps) {
  const space = useSpace();
  const { go, show, side, setSide } = useAppNavigation();
  const phone = usePhone();
  const mayWrite = useMayWrite();
  const isGuest = useIsGuestSpace();
  const members = useMembers();
  const here = members.filter(
    ({ where, isMe, presence }) => where === id && !isMe && presence !== "offline",
  );
  const name = shownTitle(row?.title);
  useEffect(() => {
    // Switch an open side panel to this note.
    if (side === undefined || !("note" in side) || side.note === id) return;
    setSide({ kind: side.kind, note: id });
  }, [side, id, setSide]);
  const newComments = useObservable(useMemo(() => space.comments.unreadCount(id), [space, id]));
  const commentWords =
    newComments === 0
      ? t("Comments")
      : t("Comments ({count, plural, one {# new} other {# new}})", { count: newComments });
  // A phone has no comments button, so the menu's button shows that there are new comments.
  const menuHasNews = phone && newComments > 0;
  const newsId = useId();
  const showsAuthors = useObservable(authorsShownIn) === id;
  const isJustRead = reading !== undefined;
  const listed = useObservable(space.catalog.tree).get(id);
  const locking = listed === undefined ? [] : [lockEntry(space, listed)];
  const showComments = () => setSide({ kind: "comments", note: id });
  const publishing = {
    id: "publish",
    label:
      row?.published === undefined ? t("Publish to other apps") : t("Published without encryption"),
    icon: <Globe aria-hidden />,
    onAction: () => show({ kind: "publish", note: id }),
  };
  const changes = [
    [
      {
        id: "read",
        label: isJustRead ? t("Edit note") : t("Reading view"),
        icon: <BookOpen aria-hidden />,
        onAction: () => setReadingView(id, !isJustRead),
      },
      {
        id: "move",
        label: t("Move to a folder"),
        icon: <FolderInput aria-hidden />,
        onAction: () => show({ kind: "move note", note: id }),
      },
      ...locking,
      publishing,
    ],
    [
      {
        id: "trash",
        label: t("Move to trash"),
        icon: <Trash2 aria-hidden />,
        isDangerous: true,
        onAction: () => {
          void trashWithUndo(space, id);
          go({ kind: "space", space: space.within ?? space.tag, list: "notes" });
        },
      },
    ],
  ];
  return (
    <header className="bar">
      {phone && !isGuest && <BackArrow list="notes" label={t("Back to notes")} />}
      <h1 className="visually-hidden" translate="no">
        {name}
      </h1>
      {note !== undefined && <SyncStatusLine note={note} mayWrite={mayWrite} />}
      <span className="bar-space" />
      {isJustRead && mayWrite && !isLocked && row?.trashed !== true && <WriteAgain note={id} />}
      {row?.published !== undefined && <PublishedButton note={id} published={row.published} />}
      {note !== undefined && (
        <Meanwhile>
          <AudienceButton note={id} />
        </Meanwhile>
      )}
      {here.length > 0 && (
        <span className="note-here">
          <span className="visually-hidden">
            {t("{names} in this note", { names: formatNames(here.map((member) => member.name)) })}
          </span>
          {here.slice(0, 4).map((member) => (
            <Avatar key={member.id} id={member.id} name={member.name} size={24} />
          ))}
        </span>
      )}
      {!phone && (
        <IconButton
          label={commentWords}
          className={newComments > 0 ? "has-news" : ""}
          isPressed={side?.kind === "comments"}
          onPress={() => (side?.kind === "comments" ? setSide(undefined) : showComments())}
        >
          <MessageSquareText aria-hidden />
        </IconButton>
      )}
      <IconButton
        label={t("Members ({count})", { count: members.length })}
        isPressed={side?.kind === "members"}
        onPress={() => setSide(side?.kind === "members" ? undefined : { kind: "members" })}
      >
        <Users aria-hidden />
      </IconButton>
      <Menu
        label={t("This note")}
        placement="bottom end"
        groups={[
          [
            {
              id: "comments",
              label: commentWords,
              icon: <MessageSquareText aria-hidden />,
              onAction: showComments,
            },
            {
              id: "history",
              label: t("History"),
              icon: <History aria-hidden />,
              onAction: () => setSide({ kind: "history", note: id }),
            },
            {
              id: "authors",
              label: showsAuthors ? t("Hide authors") : t("Show authors"),
              icon: <Signature aria-hidden />,
              onAction: () => authorsShownIn.set(showsAuthors ? undefined : id),
            },
            {
              id: "mentions",
              label: t("Links to this note"),
              icon: <Link2 aria-hidden />,
              onAction: () => setSide({ kind: "mentions", note: id }),
            },
            {
              id: "save",
              label: t("Save, copy or print"),
              icon: <Download aria-hidden />,
              onAction: () => show({ kind: "save note", note: id, isShown: true }),
            },
          ],
          ...(!mayWrite || isGuest ? [] : isLocked ? [[...locking, publishing]] : changes),
        ]}
      >
        <BareButton
          className={menuHasNews ? "icon-button has-news" : "icon-button"}
          aria-label={t("Note options")}
          aria-describedby={menuHasNews ? newsId : undefined}
        >
          <MoreHorizontal aria-hidden />
          {menuHasNews && (
            <span id={newsId} hidden>
              {commentWords}
            </span>
          )}
        </BareButton>
      </Menu>
    </header>
  );
}

/**
 * The Edit button in reading view. It stays visible, so the user can see why typing does nothing.
 */
function WriteAgain({ note }: { readonly note: DocumentId }) {
  const phone = usePhone();
  return (
    <Button
      size="small"
      icon={!phone && <PenLine aria-hidden />}
      onPress={() => setReadingView(note, false)}
    >
      {phone ? t("Edit") : t("Edit note")}
    </Button>
  );
}

/** Warns that the note is published without encryption. */
function PublishedButton({
  note,
  published,
}: {
  readonly note: DocumentId;
  readonly published: PublishedNote;
}) {
  const space = useSpace();
  const { show } = useAppNavigation();
  const phone = usePhone();
  const carrier = useObservable(space.publishing.carriers).get(note);
  const { needsPerson } = publishingStatus(published, carrier, useObservable(space.members));
  const words = needsPerson ? t("Publishing paused") : t("Not encrypted");
  const icon = needsPerson ? <Shape of="alert" /> : <Globe aria-hidden />;
  const open = () => show({ kind: "publish", note });
  return phone ? (
    <IconButton
      label={t("Published without encryption: {status}", { status: words })}
      onPress={open}
    >
      {icon}
    </IconButton>
  ) : (
    <Button size="small" look="quiet" icon={icon} onPress={open}>
      {words}
    </Button>
  );
}

function SyncStatusLine({
  note,
  mayWrite,
}: {
  readonly note: OpenNote;
  readonly mayWrite: boolean;
}) {
  const members = useMembers();
  const phone = usePhone();
  const textLevel = useObservable(useMemo(() => heldSteady(note.level, noteStatusRules), [note]));
  const isTitleUnsaved = useObservable(unsavedTitle)?.note === note.id;
  const isAdding = useObservable(tasksIn(note)) > 0;
  const space = useSpace();
  const isPrivate = useObservable(space.kind) === "private notes";
  const isLeft = useObservable(space.isLeftElsewhere);
  const level: NoteLevel =
    isTitleUnsaved || isAdding ? { ...textLevel, level: "saving" } : textLevel;
  if (useHasLinkEnded()) return null;
  if (!mayWrite && level.level !== "does not count") {
    return (
      <p className="note-level">
        <span className="truncated">
          {phone ? t("Read-only") : t("You have read-only access to this note.")}
        </span>
      </p>
    );
  }
  const shown = noteStatusLabel(
    level,
    (member) => members.find(({ id }) => id === member)?.name,
    isPrivate && isLeft,
  );
  return (
    <output className="note-level" data-testid="note-level">
      {shown !== undefined && (
        <>
          <Shape of={shown.glyph} />
          <span className="truncated">{shown.words}</span>
        </>
      )}
    </output>
  );
}

interface OpenedProps {
  readonly note: OpenNote;
  readonly row: NoteRow | undefined;
  readonly me: React.ComponentProps<typeof EditorView>["me"];
  readonly reading: Reading;
  readonly isLocked: boolean;
}

function Opened({ note, row, me, reading, isLocked }: OpenedProps) {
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
      <Meanwhile>
        <MoveNews note={note.id} />
      </Meanwhile>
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

function Skeleton() {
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
