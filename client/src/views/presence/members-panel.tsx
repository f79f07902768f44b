/** The side panel that lists a space's members with their roles, presence and devices. */
import { MessageSquare, ShieldCheck } from "lucide-react";
import { t } from "../../language/t.ts";
import type { ConversationRow } from "../../runtime/chat/api.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import { InviteButton } from "../invites/invite-button.tsx";
import { roleWords } from "../common/role-text.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button, IconButton } from "../../ui/button.tsx";
import { useMayWrite } from "../common/may-write.ts";
import { useNow, useObservable } from "../../ui/observable.ts";
import { namesakeWarning } from "../safety/safety-text.ts";
import { RemovedMembers } from "./managing.tsx";
import { MemberMenu } from "./member-menu.tsx";
import { inOrder } from "./members-list.tsx";
import { presenceText } from "./member-presence-text.ts";
import { PrimaryOwner } from "./primary-owner.tsx";
import { PanelHead } from "../common/panel-head.tsx";
import { BlockedMembers } from "./blocking.tsx";
import { useDirectMessage } from "./use-direct-message.ts";
import { hasGuests } from "../../runtime/audiences/api.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { JoinRequests } from "./join-requests.tsx";
import { SuccessorOffers } from "../common/successor-offers.tsx";
import "./members-panel.css";

export function MembersPanel() {
  const space = useSpace();
  const { show } = useAppNavigation();
  const role = useObservable(space.myRole);
  const members = inOrder(useObservable(space.members));
  const notes = useObservable(space.catalog.notes);
  const channels = useObservable(space.chat.channels);
  const conversation = useObservable(space.conversation);
  const { primary } = useObservable(space.ownership);
  const askers = useObservable(space.invites.askers);
  const lacksSuccessor = useObservable(space.people.lacksSuccessor);
  const kind = useObservable(space.kind);
  const showsRoles = kind === "workspace" || kind === "guest copy";
  const nowMs = useNow(15_000);
  const statusText = (member: MemberRow): string => {
    const { where, isMe, presence } = member;
    const status = presenceText(member, nowMs);
    if (where === undefined || isMe || presence === "offline") return status;
    const note = notes.find(({ id }) => id === where);
    const channel = channels.find(({ id }) => id === where);
    const place = note ? shownTitle(note.title) : channel && `#${channel.name}`;
    if (place === undefined) return status;
    if (note === undefined && kind === "conversation")
      return presence === "away"
        ? t("Away in this conversation")
        : t("Online in this conversation");
    return presence === "away"
      ? t("Away in {place}", { place })
      : t("Online in {place}", { place });
  };
  const programs = members.filter(({ isProgram }) => isProgram);
  const row = (member: MemberRow) => {
    return (
      <li key={member.id} className="member">
        <Avatar id={member.id} name={member.name} size={32} presence={member.presence} />
        <div className="row-text">
          <span className="member-line">
            <bdi className="truncated member-name">{member.name}</bdi>
            {member.isVerified && (
              <ShieldCheck className="member-verified" aria-label={t("Safety number verified")} />
            )}
            {member.role !== "editor" && showsRoles && (
              <span className="member-role">
                {member.id === primary ? t("Primary owner") : roleWords(member.role)}
              </span>
            )}
          </span>
          <span className="truncated member-aside">{statusText(member)}</span>
        </div>
        {!member.isMe && <DirectMessageButton member={member} />}
        {!member.isMe && <MemberMenu member={member} />}
        <Namesake member={member} />
      </li>
    );
  };
  return (
    <>
      <PanelHead title={t("Members")} />
      <div className="panel-body">
        {conversation === undefined ? <InviteButton /> : <OnlyThese row={conversation} />}
        {askers.length > 0 && <JoinRequests />}
        {lacksSuccessor && <SuccessorOffers />}
        <ul className="stack">{members.filter(({ isProgram }) => !isProgram).map(row)}</ul>
        {programs.length > 0 && (
          <section className="panel-section" aria-label={t("Programs")}>
            <h3 className="panel-heading">{t("Programs")}</h3>
            <ul className="stack">{programs.map(row)}</ul>
          </section>
        )}
        {kind === "workspace" && <PrimaryOwner />}
        {showsRoles && <RemovedMembers />}
        <BlockedMembers />
        {role === "owner" && members.length > 1 && (
          <Button
            look="quiet"
            size="small"
            onPress={() => show({ kind: "compare", member: undefined })}
          >
            {t("Safety number of all members")}
          </Button>
        )}
      </div>
    </>
  );
}

/** Warns of a name that an earlier member has: the same person with new keys, or an impostor. */
function Namesake({ member }: { readonly member: MemberRow }) {
  const { show } = useAppNavigation();
  const text = namesakeWarning(member);
  if (text === undefined) return null;
  return (
    <p className="member-namesake">
      <bdi>{text}</bdi>
      <Button size="small" onPress={() => show({ kind: "compare", member: member.id })}>
        {t("Compare")}
      </Button>
    </p>
  );
}

function OnlyThese({ row }: { readonly row: ConversationRow }) {
  const { show } = useAppNavigation();
  const mayWrite = useMayWrite();
  const space = useSpace();
  const links = useObservable(space.guestLinks);
  const isAnyShared = useObservable(space.catalog.notes).some(
    ({ id, published }) => published !== undefined || hasGuests(links, id),
  );
  return (
    <>
      {links && (
        <p className="panel-quiet">
          {isAnyShared
            ? t(
                "Only these members can read this, except for notes that have guest links or are published.",
              )
            : t("Only these members can read this.")}
        </p>
      )}
      {row.kind === "private" && mayWrite && (
        <Button onPress={() => show({ kind: "converse", conversation: row.space })}>
          {t("Add members")}
        </Button>
      )}
    </>
  );
}

function DirectMessageButton({ member: { id, name } }: { readonly member: MemberRow }) {
  const open = useDirectMessage(id);
  if (open === undefined) return null;
  return (
    <IconButton label={t("Send {name} a direct message", { name })} onPress={open}>
      <MessageSquare aria-hidden />
    </IconButton>
  );
}
