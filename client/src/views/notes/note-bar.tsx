/** A note's header: its sync status, the members who are in it, and its menu. */
import { useEffect, useId, useMemo } from "react";
import {
  BookOpen,
  Diff,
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
import type { NoteRow, OpenNote, PublishedNote } from "../../runtime/notes/api.ts";
import { BackArrow } from "../common/back-arrow.tsx";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { suggestOnSelection } from "../common/comment-requests.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useMembers } from "../common/members.ts";
import { usePhone } from "../../ui/media.ts";
import { formatNames } from "../../language/formatting.ts";
import { useObservable } from "../../ui/observable.ts";
import { Menu } from "../../ui/menu.tsx";
import { Shape } from "../../ui/shape.tsx";
import { publishingStatus } from "./publishing-status.ts";
import { authorsShownIn, setReadingView } from "./reading.ts";
import type { Reading } from "./use-reading.ts";
import { lockEntry } from "./locking/lock-actions.tsx";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { trashWithUndo } from "./trash-note.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { SyncStatusLine } from "./sync-status-line.tsx";
import { AudienceButton } from "./sharing/sharing-status.tsx";

interface NoteBarProps {
  readonly id: DocumentId;
  readonly row: NoteRow | undefined;
  readonly note: OpenNote | undefined;
  readonly reading: Reading;
  readonly isLocked: boolean;
}

export function NoteBar({ id, row, note, reading, isLocked }: NoteBarProps) {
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
  const onSuggest = useObservable(suggestOnSelection);
  const suggesting = onSuggest && {
    id: "suggest",
    label: t("Suggest a change"),
    icon: <Diff aria-hidden />,
    onAction: onSuggest,
  };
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
      {note !== undefined && <AudienceButton note={id} />}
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
            ...(suggesting ? [suggesting] : []),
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
  const bridge = useObservable(space.publishing.bridges).get(note);
  const { needsPerson } = publishingStatus(published, bridge, useObservable(space.members));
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
