/**
 * The Ctrl/⌘+K palette. It matches the names of notes, channels, members and commands, and lists
 * full-text results from notes and messages below them, from all of the user's spaces or from one.
 */
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import { useId, useMemo, useRef, useState } from "react";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import {
  type LucideIcon,
  Download,
  FolderInput,
  FlaskConical,
  History,
  Inbox,
  CalendarDays,
  ListChecks,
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
import { useObservable } from "../../ui/observable.ts";
import { Dialog } from "../../ui/dialog.tsx";
import {
  type Entry,
  type Row,
  useDocumentEntries,
  useEventNotes,
  useTextRows,
} from "./find-rows.tsx";
import { SearchLimits, useFoundTexts } from "./found-texts.tsx";
import { useInboxSpaces } from "../common/use-inbox.ts";
import { SpaceFilter } from "../unread/space-filter.tsx";
import { newList } from "../lists/new-list.ts";
import { useNewNote } from "../notes/tree/new-note.ts";
import { foundApart } from "../../model/search/palette-search.ts";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { newNoteFor } from "../common/fresh-note.ts";
import "./find-dialog.css";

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
  const current = useSpace();
  const inbox = useInboxSpaces();
  const [filter, setFilter] = useState<SpaceTag>();
  const chosen = inbox.find((space) => space.tag === filter);
  // Of equally good matches, that of the current space comes first.
  const spaces = useMemo(
    () => (chosen ? [chosen] : [current, ...inbox.filter((space) => space !== current)]),
    [chosen, current, inbox],
  );
  const [typed, setTyped] = useState(initialText);
  const [index, setIndex] = useState(0);
  const listId = useId();
  const field = useRef<HTMLInputElement>(null);
  const result = useFoundTexts(typed, spaces);
  const events = useEventNotes(spaces);
  const texts = useTextRows(result, spaces, events);
  const isTyped = typed.trim() !== "";
  // Before the user types, the rows of lists and the notes of other spaces would only push the commands out of the list.
  const listed = useMemo(() => (isTyped ? spaces : spaces.slice(0, 1)), [isTyped, spaces]);
  const entries = [
    ...useDocumentEntries(listed, events, isTyped),
    ...useEntries(spaces.includes(current)),
  ];
  // A `tag:` query lists the notes with that tag instead of matching names.
  const tag = tagOf(/^\s*tag:(\S+)\s*$/iu.exec(typed)?.[1] ?? "");
  const isTagged = (entry: Entry) =>
    entry.tags?.some((noteTag) => noteTag.startsWith(tag ?? "")) === true;
  const { close, loose } =
    tag === undefined ? foundApart(entries, typed) : { close: entries.filter(isTagged), loose: [] };
  const named = [...close, ...loose]
    .slice(0, isTyped && tag === undefined ? namesMax : shownMax)
    .map(({ id, kind, icon, label, spaceName, run: go }): Row => ({
      id,
      spaceName,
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
        ref={field}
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
      <SpaceFilter
        chosen={chosen?.tag}
        onChoose={(space) => {
          setFilter(space);
          setIndex(0);
          field.current?.focus();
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
            <span className="find-kind">
              {entry.kind}
              {entry.spaceName !== undefined && (
                <bdi className="find-space truncated">{entry.spaceName}</bdi>
              )}
            </span>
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
        {isTyped && result !== undefined && <SearchLimits found={result.found} spaces={spaces} />}
      </output>
    </Dialog>
  );
}

function intoView(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: "nearest" });
}

/** The members of the current space, the other spaces and the commands. */
function useEntries(listsMembers: boolean): Entry[] {
  const ways = useAppNavigation();
  const { app, go, show, setSide } = ways;
  const space = useSpace();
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
    ...(listsMembers ? members : []).map(({ id, name }): Entry => ({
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
    ...(isGuest
      ? []
      : [
          command(
            t("Agenda"),
            CalendarDays,
            () => go({ kind: "space", space: space.tag, list: "agenda" }),
            "calendar events month",
          ),
        ]),
    ...(mayWrite && !isGuest
      ? [
          command(t("New note"), Plus, make, "create write"),
          command(t("New list"), Plus, () => newList(space, go), "create database table board"),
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
    ...(isGuest || app.isRevoked.get()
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
      t("Advanced: convergence lab"),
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
      space.network.syncNow();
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
