/**
 * The left sidebar: the space switcher, the lists of channels, notes and members, and the sync
 * status.
 */
import type { ReactNode } from "react";
import { Search, Settings } from "lucide-react";
import { t } from "../language/t.ts";
import { MembersList } from "../views/presence/members-list.tsx";
import { SyncPill } from "../views/sync/sync-pill.tsx";
import { useAppNavigation } from "../views/common/app-context.ts";
import { Avatar } from "../ui/avatar.tsx";
import { BareButton } from "../ui/bare-button.tsx";
import { IconButton } from "../ui/button.tsx";
import { mod } from "../ui/keys.ts";
import { useObservable } from "../ui/observable.ts";
import { ChannelsList } from "../views/channels/channels-list.tsx";
import { DirectList } from "../views/channels/direct-list.tsx";
import { InviteButton } from "../views/invites/invite-button.tsx";
import { NotesList } from "../views/notes/tree/notes-list.tsx";
import type { Place } from "../model/places/place.ts";
import { SpaceSwitcher } from "../views/spaces/space-switcher.tsx";
import { AgendaLink } from "../views/agenda/agenda-link.tsx";
import { TasksLink } from "../views/tasks/tasks-link.tsx";
import { UnreadLink } from "../views/unread/unread-link.tsx";
import { SavedLink } from "../views/chat/saved-link.tsx";
import { useIsGuestSpace } from "../views/common/is-guest-space.ts";
import "./sidebar.css";

export function Sidebar({ children }: { readonly children: ReactNode }) {
  return (
    <nav className="sidebar" data-region="sidebar" aria-label={t("Space")}>
      {children}
    </nav>
  );
}

export function SidebarContent({ place }: { readonly place: Place }) {
  const isGuest = useIsGuestSpace();
  return (
    <>
      <div className="sidebar-head">
        <SpaceSwitcher />
        {!isGuest && <FindButton />}
      </div>
      <div className="sidebar-lists">
        {!isGuest && (
          <>
            <div className="sidebar-pages">
              <UnreadLink place={place} />
              <TasksLink place={place} />
              <AgendaLink place={place} />
              <SavedLink place={place} />
            </div>
            <div className="sidebar-part">
              <ChannelsList place={place} />
              <DirectList place={place} />
            </div>
          </>
        )}
        <div className="sidebar-part">
          {!isGuest && <NotesList place={place} />}
          <MembersList />
        </div>
      </div>
      <div className="sidebar-foot">
        <InviteButton />
        <MeButton />
        <SyncPill />
      </div>
    </>
  );
}

export function FindButton() {
  const { show } = useAppNavigation();
  return (
    <IconButton label={t("Find")} keys={mod("K")} onPress={() => show({ kind: "find" })}>
      <Search aria-hidden />
    </IconButton>
  );
}

function MeButton() {
  const { app, show } = useAppNavigation();
  const me = useObservable(app.me);
  if (me === undefined) return null;
  return (
    <BareButton className="me" onPress={() => show({ kind: "settings" })}>
      <Avatar id={me.member} name={me.name} size={24} />
      <bdi className="row-label">{me.name}</bdi>
      <Settings aria-hidden />
      <span className="visually-hidden">, {t("settings")}</span>
    </BareButton>
  );
}
