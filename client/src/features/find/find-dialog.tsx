/**
 * The Ctrl/⌘+K palette. It matches the names of notes, channels, members and commands, and lists
 * full-text results from notes and messages below them.
 */
import { tagOf } from "@skein/shared/catalog/catalog-view.ts";
import { useId, useMemo, useState, type ReactNode } from "react";
import {
  type LucideIcon,
  Download,
  FolderInput,
  FlaskConical,
  FileText,
  Hash,
  History,
  Inbox,
  ListChecks,
  MessageSquare,
  Plus,
  RefreshCw,
  Settings,
  UserPlus,
  Users,
  WifiOff,
  HardDriveDownload,
  Keyboard,
  Lock,
  LogOut,
  MonitorSmartphone,
} from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation, type Overlay } from "../common/app-context.ts";
import { rich } from "../../ui/rich.tsx";
import { attempt } from "../../ui/attempt.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { isComposing } from "../../ui/keys.ts";
import { useMayWrite } from "../common/may-write.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { threadInList } from "../common/comment-requests.ts";
import { messageJumpRequest } from "../common/message-jump.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";
import { type TextSearchResult, Excerpt, SearchLimits, useFoundTexts } from "./found-texts.tsx";
import { ConversationIcon } from "../channels/channel-item.tsx";
import { useNewNote } from "../notes/tree/new-note.ts";
import { type Findable, foundApart } from "../../model/search/palette-search.ts";
import { noteLabel } from "../../model/note/note-labels.ts";
import { audienceWith, everyNote, noteAudiences } from "../../runtime/api/audiences.ts";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { newNoteFor } from "../common/fresh-note.ts";
import { each } from "../../platform/observable.ts";
import { audienceSuffix, outsidersOf } from "../notes/sharing/audience-text.ts";
import "./find-dialog.css";

interface Row {
  readonly id: string;
  readonly kind: string;
  readonly icon: ReactNode;
  readonly run: () => void;
  readonly words?: ReactNode;
}

interface Entry extends Findable, Omit<Row, "words"> {
  /** The tags, if the entry is a note. */
  readonly tags?: readonly string[];
}

/** The most name matches. Typing another character is faster than scrolling further. */
const shownMax = 40;
/** The maximum number of name matches once text is typed, to leave room for full-text results. */
const namesMax = 8;

interface FindDialogProps {
  /** The initial search text. */
  readonly typed: string | undefined;
  readonly onClose: () => void;
}

export function FindDialog({ typed: initialText = "", onClose }: FindDialogProps) {
  const entries = useEntries();
  const [typed, setTyped] = useState(initialText);
  const [index, setIndex] = useState(0);
  const listId = useId();
  const result = useFoundTexts(typed);
  const texts = useTextRows(result);
  const isTyped = typed.trim() !== "";
  // A `tag:` query lists the notes with that tag instead of matching names.
  const tag = tagOf(/^\s*tag:(\S+)\s*$/iu.exec(typed)?.[1] ?? "");
  const isTagged = (entry: Entry) =>
    entry.tags?.some((noteTag) => noteTag.startsWith(tag ?? "")) === true;
  const { close, loose } =
    tag === undefined ? foundApart(entries, typed) : { close: entries.filter(isTagged), loose: [] };
  const named = [...close, ...loose]
    .slice(0, isTyped && tag === undefined ? namesMax : shownMax)
    .map(({ id, kind, icon, label, run: go }): Row => ({
      id,
      kind,
      icon,
      run: go,
      words: <bdi className="row-label">{label}</bdi>,
    }));
  const found = isTyped ? named.toSpliced(close.length, 0, ...texts) : named;
  const active = Math.min(index, found.length - 1);
  const run = (entry: Row | undefined) => {
    if (entry === undefined) return;
    onClose();
    entry.run();
  };
  return (
    <Dialog title={t("Find")} size="wide" hidesTitle onClose={onClose}>
      <input
        className="find-input"
        role="combobox"
        aria-label={t("Find notes, channels, members, commands and messages")}
        aria-expanded="true"
        aria-controls={listId}
        aria-autocomplete="list"
        {...(found[active] !== undefined && { "aria-activedescendant": `${listId}-${active}` })}
        placeholder={t("Search notes, messages, people and commands")}
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the only field of the dialog
        autoFocus
        spellCheck={false}
        value={typed}
        onChange={(event) => {
          setTyped(event.target.value);
          setIndex(0);
        }}
        onKeyDown={(event) => {
          if (isComposing(event.nativeEvent)) return;
          if (event.key === "Enter") run(found[active]);
          else if (event.key === "ArrowDown") setIndex(Math.min(active + 1, found.length - 1));
          else if (event.key === "ArrowUp") setIndex(Math.max(active - 1, 0));
          else return;
          event.preventDefault();
        }}
      />
      {/* A native select would take the focus from the field. */}
      {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
      <div className="find-list" role="listbox" id={listId} aria-label={t("Results")}>
        {found.map((entry, position) => (
          // The field keeps the focus; options are reached through aria-activedescendant.
          // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus
          <div
            key={entry.id}
            id={`${listId}-${position}`}
            // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- part of the custom listbox
            role="option"
            aria-selected={position === active}
            className="find-option"
            ref={position === active ? intoView : undefined}
            onPointerMove={() => setIndex(position)}
            onClick={() => run(entry)}
          >
            {entry.icon}
            {entry.words}
            <span className="find-kind">{entry.kind}</span>
          </div>
        ))}
      </div>
      <output className="find-none">
        {found.length === 0 && result?.typed === typed && result.found?.isReading === false && (
          <span>
            {rich(
              "No results. You can filter with {from}, {in}, {tag}, {before}, {link} and {file}.",
              {
                from: <code>from:ana</code>,
                in: <code>in:general</code>,
                tag: <code>tag:garden</code>,
                before: <code>before:2026-12-24</code>,
                link: <code>has:link</code>,
                file: <code>has:file</code>,
              },
            )}
          </span>
        )}
        {isTyped && result !== undefined && <SearchLimits found={result.found} />}
      </output>
    </Dialog>
  );
}

function intoView(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: "nearest" });
}

function useTextRows(result: TextSearchResult | undefined): Row[] {
  const { go, setSide } = useAppNavigation();
  const space = useSpace();
  const channels = useObservable(space.channels);
  const conversations = useObservable(space.conversations);
  const members = useObservable(space.members);
  const nowMs = useNow(60_000);
  if (result?.found === undefined) return [];
  const { words, found } = result;
  return found.texts.flatMap((text): Row[] => {
    const { document, excerpt } = text;
    const holder = audienceWith(space, document)?.space ?? space;
    const row = (id: string, where: string, who: string, atMs: number) => ({
      id: `text:${id}`,
      words: (
        <span className="find-text">
          <Excerpt text={excerpt} typed={words} />
          <span className="text-caption truncated">
            <bdi>{where}</bdi> · {who !== "" && <bdi>{who}</bdi>} {formatTimeAgo(atMs, nowMs)}
          </span>
        </span>
      ),
    });
    if (text.kind === "message") {
      const note = holder.noteCommentedIn(document);
      if (note !== undefined && !note.trashed) {
        const where = t("Comments on {title}", { title: noteLabel(holder.tree.get(), note.id) });
        return [
          {
            ...row(`${document} ${text.message}`, where, text.authorName, text.atMs),
            kind: t("Comment", { context: "noun" }),
            icon: <MessageSquare aria-hidden />,
            run: () => {
              threadInList.set({ note: note.id, name: text.message });
              go({ kind: "note", space: holder.tag, note: note.id });
              setSide({ kind: "comments", note: note.id });
            },
          },
        ];
      }
      const conversation = conversations.find((each) => each.channel === document);
      const channel = conversation ?? channels.find(({ id }) => id === document);
      if (channel === undefined) return [];
      const where = conversation === undefined ? `#${channel.name}` : channel.name;
      return [
        {
          ...row(`${document} ${text.message}`, where, text.authorName, text.atMs),
          kind: t("Message"),
          icon: <MessageSquare aria-hidden />,
          run: () => {
            messageJumpRequest.set({ channel: document, message: text.message });
            const within = conversation?.space ?? space.tag;
            go({ kind: "channel", space: within, channel: document });
          },
        },
      ];
    }
    const note = holder.notes.get().find(({ id, trashed }) => id === document && !trashed);
    if (note === undefined) return [];
    const author = members.find(({ id }) => id === note.createdBy)?.name ?? "";
    return [
      {
        ...row(document, noteLabel(holder.tree.get(), note.id), author, note.createdMs),
        kind: t("In a note"),
        icon: <FileText aria-hidden />,
        run: () => go({ kind: "note", space: holder.tag, note: document }),
      },
    ];
  });
}

function useEntries(): Entry[] {
  const ways = useAppNavigation();
  const { app, go, show, setSide } = ways;
  const space = useSpace();
  const audiences = useObservable(noteAudiences(space));
  useObservable(useMemo(() => everyNote(space), [space]));
  useObservable(useMemo(() => each(noteAudiences(space), (one) => one.space.guestLinks), [space]));
  const channels = useObservable(space.channels);
  const conversations = useObservable(space.conversations);
  const members = useObservable(space.members);
  const locks = useObservable(app.lock.state).hasPassphrase;
  const spaces = useObservable(app.spaces);
  const network = useObservable(app.network);
  const { make } = useNewNote();
  const mayWrite = useMayWrite();
  const isGuest = useIsGuestSpace();
  const role = useObservable(space.myRole);
  const offline = network.kind === "off";
  const command = (
    label: string,
    Icon: LucideIcon,
    action: Overlay | (() => void),
    words = "",
  ): Entry => ({
    id: `command:${label}:${words}`,
    label,
    words,
    kind: t("Command"),
    icon: <Icon aria-hidden />,
    run: typeof action === "function" ? action : () => show(action),
  });
  // Untranslated: the keywords of commands, which match in addition to their labels.
  return [
    ...audiences.flatMap((audience) =>
      audience.space.notes
        .get()
        .filter(({ trashed }) => !trashed)
        .map(({ id, tags }): Entry => ({
          id,
          tags,
          label: noteLabel(audience.space.tree.get(), id),
          kind: `${t("Note")}${audienceSuffix(audience, outsidersOf(audience.space, id))}`,
          icon: <FileText aria-hidden />,
          run: () => go({ kind: "note", space: audience.space.tag, note: id }),
        })),
    ),
    ...channels.map(({ id, name, topic = "", archived }): Entry => ({
      id,
      label: name,
      words: topic,
      kind: archived ? t("Archived channel") : t("Channel"),
      icon: <Hash aria-hidden />,
      run: () => go({ kind: "channel", space: space.tag, channel: id }),
    })),
    ...conversations
      .filter((row) => !row.isDuplicate)
      .map((row): Entry => ({
        id: row.space,
        label: row.name,
        words: row.topic ?? "",
        kind: row.kind === "private" ? t("Private channel") : t("Direct message"),
        icon: <ConversationIcon row={row} />,
        run: () => go({ kind: "channel", space: row.space, channel: row.channel }),
      })),
    ...members.map(({ id, name }): Entry => ({
      id,
      label: name,
      kind: t("Member"),
      icon: <Avatar id={id} name={name} size={20} />,
      run: () => setSide({ kind: "members" }),
    })),
    ...spaces
      .filter(({ tag }) => tag !== space.tag)
      .map(({ tag, name }): Entry => ({
        id: tag,
        label: name,
        kind: t("Space"),
        icon: <Users aria-hidden />,
        run: () => go({ kind: "space", space: tag, list: undefined }),
      })),
    command(
      t("Unread and mentions"),
      Inbox,
      () => go({ kind: "space", space: space.tag, list: "unread" }),
      "inbox new while you were away",
    ),
    command(
      t("Tasks"),
      ListChecks,
      () => go({ kind: "space", space: space.tag, list: "tasks" }),
      "todo due assigned",
    ),
    ...(mayWrite && !isGuest
      ? [
          command(t("New note"), Plus, make, "create write"),
          command(t("New folder"), Plus, { kind: "new folder", parent: undefined }, "create notes"),
          command(t("New channel"), Plus, { kind: "new channel" }, "create chat"),
          command(
            t("Import notes"),
            FolderInput,
            { kind: "import" },
            "obsidian notion markdown zip folder vault bring upload",
          ),
          command(t("Invite"), UserPlus, { kind: "invite" }, "link qr share"),
        ]
      : []),
    command(
      t("Note activity"),
      History,
      { kind: "activity" },
      "what was changed history undo restore moved renamed",
    ),
    ...(isGuest
      ? []
      : [
          command(
            t("New private note"),
            Lock,
            () => newNoteFor(ways, space.tag, "me"),
            "only me draft",
          ),
          command(
            t("New conversation"),
            Plus,
            { kind: "converse", conversation: undefined },
            "direct private message talk",
          ),
        ]),
    command(t("New space"), Plus, { kind: "new space" }, "create group"),
    command(t("Join with a link"), UserPlus, { kind: "join", link: undefined }),
    command(
      t("Export this space"),
      Download,
      { kind: "export" },
      "save archive zip markdown backup download private direct conversations",
    ),
    ...(locks ? [command(t("Lock Skein"), Lock, () => void app.lock.lockNow(), "passphrase")] : []),
    command(t("Leave or delete this space"), LogOut, { kind: "part" }, "remove part quit storage"),
    command(
      t("Convergence lab"),
      FlaskConical,
      () => location.assign("#/lab"),
      "simulate network crdt test partition",
    ),
    command(t("Members"), Users, () => setSide({ kind: "members" }), "people presence"),
    ...(role === "owner"
      ? [
          command(
            t("Member history"),
            Users,
            { kind: "member history" },
            "members history audit removed joined invite devices",
          ),
        ]
      : []),
    command(t("Sync"), RefreshCw, () => setSide({ kind: "sync" }), "devices outbox storage"),
    command(t("Sync now"), RefreshCw, () => {
      app.connectNow();
      space.syncNow();
    }),
    command(
      offline ? t("Work online") : t("Work offline"),
      WifiOff,
      () => attempt(app.setOffline(!offline), t("The setting could not be saved.")),
      "network disconnect",
    ),
    command(
      t("Settings"),
      Settings,
      { kind: "settings" },
      "name profile devices recovery notifications privacy appearance theme dark light language",
    ),
    command(
      t("Link a device"),
      MonitorSmartphone,
      { kind: "link device", link: undefined },
      "telephone computer second another",
    ),
    command(t("Back up this device"), HardDriveDownload, { kind: "backup" }, "backup save restore"),
    command(t("Keyboard shortcuts"), Keyboard, { kind: "shortcuts" }, "keys help"),
  ];
}
