/** The layout of a space: sidebar, content and side panel, or one pane with tabs on phones. */
import { useEffect, type ReactNode } from "react";
import { FileText, MessageSquare, Settings, Users } from "lucide-react";
import { t } from "../language/t.ts";
import type { Space } from "../engine/space.ts";
import { ChannelView } from "../views/chat/channel-view.tsx";
import { MembersList } from "../views/presence/members-list.tsx";
import { SyncPill } from "../views/sync/sync-pill.tsx";
import {
  SpaceContext,
  useSpace,
  useAppNavigation,
  type Side,
} from "../views/common/app-context.ts";
import { useDefersPreloads } from "../views/common/use-defers-downloads.ts";
import { chatListPlace } from "../views/common/chat-list-place.ts";
import { useInboxSpaces } from "../views/common/use-inbox.ts";
import { inFront } from "../ui/attention.ts";
import { Avatar } from "../ui/avatar.tsx";
import { BareButton } from "../ui/bare-button.tsx";
import { Failure } from "../ui/failure.tsx";
import { later, Meanwhile } from "../ui/later.tsx";
import { useNarrow, usePhone } from "../ui/media.ts";
import { useObservable } from "../ui/observable.ts";
import { loadPopovers } from "../ui/menu.tsx";
import { InviteButton } from "../views/invites/invite-button.tsx";
import { NotesList } from "../views/notes/tree/notes-list.tsx";
import { documentOf, pathOf, type List, type Place } from "../model/places/place.ts";
import { FindButton, Sidebar, SidebarContent } from "./sidebar.tsx";
import { SkipLinks } from "./skip-links.tsx";
import { SpaceSwitcher } from "../views/spaces/space-switcher.tsx";
import { ProblemsBar } from "../views/spaces/problems-bar.tsx";
import { AgendaLink, isAgenda } from "../views/agenda/agenda-link.tsx";
import { TasksLink } from "../views/tasks/tasks-link.tsx";
import { UnreadLink } from "../views/unread/unread-link.tsx";
import { Unread } from "../views/unread/unread.tsx";
import { SavedLink } from "../views/chat/saved-link.tsx";
import { audienceWith } from "../runtime/audiences/api.ts";
import { ArchiveView } from "../views/spaces/archive-view.tsx";
import { VoiceBar } from "../views/files/voice-bar.tsx";
import { MarkNotes } from "../views/unread/mark-notes.ts";
import { loadComposerParts } from "../views/chat/lazy-composer-parts.ts";
import { CallLayer } from "../views/calls/call-entry.tsx";
import "./space-view.css";

const loadNote = () => import("../views/notes/note-view.tsx");
const NoteView = later(async () => (await loadNote()).NoteView);
const loadChats = () => import("../views/channels/chat-list.tsx");
const ChatList = later(async () => (await loadChats()).ChatList);
const loadHome = () => import("../views/spaces/home.tsx");
const Home = later(async () => (await loadHome()).Home);
const loadSide = () => import("./side-content.tsx");
const SideContent = later(async () => (await loadSide()).SideContent);
const SideBeside = later(async () => (await loadSide()).SideBeside);
const SideSheet = later(async () => (await loadSide()).SideSheet);
const TrashView = later(async () => (await import("../views/notes/tree/trash-view.tsx")).TrashView);
const BlockedConversation = later(
  async () => (await import("../views/presence/blocked-conversation.tsx")).BlockedConversation,
);
const SavedView = later(async () => (await import("../views/chat/saved-view.tsx")).SavedView);
const TasksView = later(async () => (await import("../views/tasks/tasks-view.tsx")).TasksView);
const AgendaView = later(async () => (await import("../views/agenda/agenda-view.tsx")).AgendaView);
const UnreadView = later(async () => (await import("../views/unread/unread-view.tsx")).UnreadView);

export interface SpaceViewProps {
  readonly space: Space;
  /** The space that holds the open document: `space` itself, or one of its conversations. */
  readonly open: Space;
  readonly place: Exclude<Place, { kind: "start" }>;
  /** Whether to render only the content. The sidebar stays empty until the next frame. */
  readonly isAlone: boolean;
}

export function SpaceView({ space, open, place, isAlone }: SpaceViewProps) {
  const phone = usePhone();
  const narrow = useNarrow();
  const { app, side, setSide } = useAppNavigation();
  const isGuest = useObservable(space.guestNote) !== undefined;
  useFocusOf(open, place);
  const defersPreloads = useDefersPreloads();
  useEffect(() => {
    if (defersPreloads) return;
    // Preload these in case the network goes away. A failure is reported only on use.
    void app.shown.then(() =>
      Promise.allSettled([
        loadNote(),
        loadChats(),
        loadSide(),
        loadPopovers(),
        loadComposerParts(),
        loadHome(),
      ]),
    );
  }, [app, defersPreloads]);
  return (
    <SpaceContext value={space}>
      {!phone && <SkipLinks hasChannels={!isGuest} />}
      {/* Both layouts share one tree, so rotating a phone does not remount the content. */}
      <div className={phone ? "phone" : "frame"}>
        {phone ? (
          <PhoneBar slim={!isGuest && documentOf(place) !== undefined} />
        ) : (
          <Sidebar>{!isAlone && <SidebarContent place={place} />}</Sidebar>
        )}
        <main className={phone ? "phone-main" : "main"} data-region="content">
          <ProblemsBar open={open} isTalking={place.kind === "channel"} />
          {!isAlone && <VoiceBar />}
          {!isAlone && <CallLayer />}
          {!isAlone && !defersPreloads && <MarkNotes />}
          {phone && place.kind === "space" && !isPage(place.list) ? (
            <PhoneList place={place} />
          ) : (
            <Content open={open} place={place} />
          )}
        </main>
        {phone && !isGuest && <PhoneTabs place={place} />}
        {!narrow && side !== undefined && (
          <Failure title={t("This panel could not be shown")} onClose={() => setSide(undefined)}>
            <Meanwhile>
              <SideBeside side={side}>
                <SidePart side={side} open={open}>
                  <SideContent side={side} />
                </SidePart>
              </SideBeside>
            </Meanwhile>
          </Failure>
        )}
      </div>
      {narrow && side !== undefined && (
        <SidePart side={side} open={open} onClose={() => setSide(undefined)}>
          <SideSheet side={side} />
        </SidePart>
      )}
    </SpaceContext>
  );
}

/** Reports the open document to the space, for presence, while the tab is in the foreground. */
function useFocusOf(space: Space, place: Place): void {
  const document = documentOf(place);
  const isInFront = useObservable(inFront);
  useEffect(() => {
    space.setFocus(isInFront ? document : undefined);
  }, [space, document, isInFront]);
  useEffect(() => () => space.setFocus(undefined), [space]);
}

function Content({ open, place }: Pick<SpaceViewProps, "open" | "place">) {
  if (useObservable(open.description).isBlocked) {
    return (
      <Failure key={open.tag} title={t("This page could not be shown")}>
        <Meanwhile>
          <SpaceContext value={open}>
            <BlockedConversation />
          </SpaceContext>
        </Meanwhile>
      </Failure>
    );
  }
  switch (place.kind) {
    case "note":
      return (
        <Failure key={open.tag + place.note} title={t("This note could not be shown")}>
          <SpaceContext value={open}>
            <Meanwhile>
              <NoteView id={place.note} />
            </Meanwhile>
          </SpaceContext>
        </Failure>
      );
    case "channel":
      return (
        <Failure key={place.channel} title={t("This channel could not be shown")}>
          <SpaceContext value={open}>
            <ChannelView id={place.channel} />
          </SpaceContext>
        </Failure>
      );
    case "space":
      return (
        <Failure
          key={open.tag + (isAgenda(place.list) ? "agenda" : place.list)}
          title={t("This page could not be shown")}
        >
          <Meanwhile>
            <SpaceContext value={open}>
              {place.list === "trash" && <TrashView />}
              {place.list === "archive" && <ArchiveView />}
            </SpaceContext>
            {!isPage(place.list) && <Home />}
            {place.list === "unread" && <UnreadView />}
            {place.list === "saved" && <SavedView />}
            {place.list === "tasks" && <TasksView />}
            {isAgenda(place.list) && <AgendaView list={place.list} />}
          </Meanwhile>
        </Failure>
      );
  }
}

/** Whether the list is shown as a full page, on phones too. */
const isPage = (list: List | undefined): boolean =>
  list === "trash" ||
  list === "archive" ||
  list === "unread" ||
  list === "saved" ||
  list === "tasks" ||
  isAgenda(list);

function SidePart({
  side,
  open,
  children,
  onClose,
}: {
  readonly side: Side;
  readonly open: Space;
  readonly children: ReactNode;
  readonly onClose?: () => void;
}) {
  const { app } = useAppNavigation();
  const space = useSpace();
  const conversations = useObservable(space.conversations.rows);
  const spaceOfSide = (): Space => {
    // The sync panel always covers the whole space.
    if (side.kind === "sync") return space;
    if ("note" in side && !open.catalog.tree.get().get(side.note))
      return audienceWith(space, side.note)?.space ?? space;
    if (!("channel" in side)) return open;
    // A channel's panel stays open beside a note, so look up the channel's own space.
    const row = conversations.find(({ channel }) => channel === side.channel);
    return (row && app.space(row.space)) ?? space;
  };
  return (
    <Failure
      key={side.kind}
      title={t("This panel could not be shown")}
      {...(onClose && { onClose })}
    >
      <SpaceContext value={spaceOfSide()}>
        <Meanwhile>{children}</Meanwhile>
      </SpaceContext>
    </Failure>
  );
}

const tabs: readonly {
  readonly list: List;
  readonly label: string;
  readonly icon: ReactNode;
}[] = [
  { list: "channels", label: t("Chats"), icon: <MessageSquare aria-hidden /> },
  { list: "notes", label: t("Notes"), icon: <FileText aria-hidden /> },
  { list: "members", label: t("Members"), icon: <Users aria-hidden /> },
];

function PhoneList({ place }: { readonly place: Extract<Place, { kind: "space" }> }) {
  const list = place.list ?? "channels";
  return (
    <div className="phone-list">
      {list === "notes" && <TasksLink place={place} />}
      {list === "notes" && <AgendaLink place={place} />}
      {list === "notes" && <NotesList place={place} heading />}
      {list === "channels" && (
        <Failure title={t("This list could not be shown")}>
          <Meanwhile>
            <ChatList place={place}>
              <UnreadLink place={place} />
              <SavedLink place={place} />
            </ChatList>
          </Meanwhile>
        </Failure>
      )}
      {list === "members" && <MembersList heading />}
      <InviteButton />
    </div>
  );
}

/** The top bar on phones. It is `slim` above a note or channel, which has its own header. */
function PhoneBar({ slim }: { readonly slim: boolean }) {
  const { app, show } = useAppNavigation();
  const me = useObservable(app.me);
  return (
    <header className={slim ? "phone-bar phone-bar-slim" : "phone-bar"} data-region="bar">
      {!slim && (
        <div className="phone-bar-line">
          <SpaceSwitcher />
          <FindButton />
          <BareButton className="icon-button" onPress={() => show({ kind: "settings" })}>
            {me === undefined ? (
              <Settings aria-hidden />
            ) : (
              <Avatar id={me.member} name={me.name} size={24} />
            )}
            <span className="visually-hidden">{t("Settings")}</span>
          </BareButton>
        </div>
      )}
      <SyncPill />
    </header>
  );
}

function PhoneTabs({ place }: Pick<SpaceViewProps, "place">) {
  const space = useSpace();
  const inbox = useInboxSpaces();
  const { app } = useAppNavigation();
  const unread = useObservable(app.spaces)
    .filter(({ tag }) => inbox.some((each) => each.tag === tag))
    .reduce((sum, each) => sum + each.unread, 0);
  const current: List =
    place.kind === "note"
      ? "notes"
      : place.kind === "channel"
        ? "channels"
        : place.list === "archive" || place.list === "unread" || place.list === "saved"
          ? "channels"
          : place.list === "trash" || place.list === "tasks" || isAgenda(place.list)
            ? "notes"
            : (place.list ?? "channels");
  return (
    <nav className="phone-tabs" data-region="tabs" aria-label={t("Space sections")}>
      {tabs.map(({ list, label, icon }) => (
        <a
          key={list}
          className="phone-tab"
          href={`#${pathOf(list === "channels" ? chatListPlace(app, space.tag) : { kind: "space", space: space.tag, list })}`}
          {...(current === list && { "aria-current": "page" as const })}
        >
          {icon}
          {label}
          {list === "channels" && <Unread count={unread} />}
        </a>
      ))}
    </nav>
  );
}
