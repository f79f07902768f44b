/** Owners' controls for other members: menu entries, removed members, and confirming a removal. */
import { UserMinus } from "lucide-react";
import { useState } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { folded, type MemberRow, type Role } from "../../engine/api/members.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { EndLinksOption } from "./end-links-option.tsx";
import { rich } from "../../ui/rich.tsx";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import type { MenuEntry } from "../../ui/menu.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useObservable } from "../../ui/observable.ts";
import { Switch } from "../../ui/field.tsx";
import { until } from "../../platform/observable.ts";
import "./members-panel.css";

const roles: readonly Role[] = ["owner", "editor", "reader"];

const notSaved = t("That could not be saved on this device. Please try again.");

/** The owner-only groups of a member's menu. Empty for non-owners and in direct conversations. */
export function useManaging(member: MemberRow): readonly (readonly MenuEntry[])[] {
  const { id, name, role } = member;
  const { show } = useAppNavigation();
  const space = useSpace();
  const { kind, isDirect } = useObservable(space.description);
  const isOwner = useObservable(space.myRole) === "owner";
  const { primary, managesOwners } = useObservable(space.ownership);
  const bringBack = useBringBack(member);
  if (!isOwner || isDirect) return [];
  if (role === "owner" && !managesOwners) return bringBack;
  const make = async (given: Role) => {
    await space.setRole(id, given);
    const notices = {
      owner: t("{name} is an owner now.", { name }),
      editor: t("{name} is an editor now.", { name }),
      reader: t("{name} is a reader now.", { name }),
    };
    showNotice(notices[given]);
  };
  const others = roles.filter((each) => each !== role && (each !== "owner" || managesOwners));
  const handOver: MenuEntry = {
    // Untranslated: an identifier.
    id: "hand over",
    label: t("Make primary owner…"),
    onAction: () => show({ kind: "primary owner", space: space.tag, member: id }),
  };
  const remove: MenuEntry = {
    id: "remove",
    label: kind === "conversation" ? t("Remove from this channel…") : t("Remove from the space…"),
    icon: <UserMinus aria-hidden />,
    isDangerous: true,
    onAction: () => show({ kind: "remove member", space: space.tag, member: id }),
  };
  if (kind === "conversation") return [[remove]];
  return [
    ...(role === "owner" && primary !== undefined ? [[handOver]] : []),
    others.map((given) => ({
      // Untranslated: an identifier.
      id: `make ${given}`,
      label: { owner: t("Make owner"), editor: t("Make editor"), reader: t("Make reader") }[given],
      onAction: () => attempt(make(given), notSaved),
    })),
    ...bringBack,
    [remove],
  ];
}

/** The menu's group for a member who has lost everything, or who has joined again under their name. */
function useBringBack({ id, name, namesake, isProgram }: MemberRow): readonly MenuEntry[][] {
  const { show } = useAppNavigation();
  const space = useSpace();
  const kind = useObservable(space.kind);
  const known = [...useObservable(space.members), ...useObservable(space.people.removed)];
  if (kind !== "workspace" || isProgram) return [];
  const earlier =
    namesake && known.find((each) => each.id !== id && folded(each.name) === folded(name));
  const entries: MenuEntry[] = [
    {
      id: "link",
      label: t("Bring back on a new device…"),
      onAction: () => show({ kind: "bring back", member: id }),
    },
  ];
  if (earlier && earlier.id !== space.core.me)
    entries.unshift({
      id: "same",
      label: t("Same person as the earlier {name}…", { name }),
      onAction: () => show({ kind: "bring back", member: earlier.id, successor: id }),
    });
  return [entries];
}

/** Lists removed members, so that an owner can undo a mistake. */
export function RemovedMembers() {
  const { show } = useAppNavigation();
  const space = useSpace();
  const removed = useObservable(space.people.removed);
  const isOwner = useObservable(space.myRole) === "owner";
  const kind = useObservable(space.kind);
  const [chosen, setChosen] = useState<Pick<MemberRow, "id" | "name">>();
  if (!isOwner || removed.length === 0) return null;
  const restoreAccess = async (id: MemberId, name: string) => {
    await space.setRole(id, "editor");
    showNotice(t("{name} is a member again. Access resumes when they next open Skein.", { name }));
  };
  return (
    <section className="panel-section" aria-label={t("Removed")}>
      <h3 className="panel-heading">{t("Removed")}</h3>
      <ul className="members stack">
        {removed.map(({ id, name, by }) => (
          <li key={id} className="member">
            <div className="row-text">
              <bdi className="truncated member-name">{name}</bdi>
              <span className="truncated member-aside">
                {rich("by {name}", { name: <bdi>{by}</bdi>, context: "removed by" })}
              </span>
            </div>
            <Button
              size="small"
              label={t("Restore access for {name}", { name })}
              onPress={() => setChosen({ id, name })}
            >
              {t("Restore access")}
            </Button>
            {kind === "workspace" && (
              <div className="member-answers">
                <Button
                  size="small"
                  look="quiet"
                  onPress={() => show({ kind: "bring back", member: id })}
                >
                  {t("Bring back on a new device…")}
                </Button>
              </div>
            )}
          </li>
        ))}
      </ul>
      {chosen !== undefined && (
        <ConfirmDialog
          title={t("Restore access for {name}?", { name: chosen.name })}
          action={t("Restore access")}
          look="primary"
          onConfirm={() => restoreAccess(chosen.id, chosen.name)}
          onClose={() => setChosen(undefined)}
        >
          <p>
            {rich(
              "{name} returns as an editor and can read what was written since the removal. Their own edits from that time, and messages that they see as “Not sent”, will be delivered.",
              { name: <bdi>{chosen.name}</bdi> },
            )}
          </p>
          <p>
            {t(
              "This does not restore their private channels and group conversations. Someone in each must add them again.",
            )}
          </p>
        </ConfirmDialog>
      )}
    </section>
  );
}

export function RemoveMemberDialog({
  member,
  onClose,
}: {
  readonly member: MemberId;
  readonly onClose: () => void;
}) {
  const space = useSpace();
  const conversation = useObservable(space.conversation);
  const spaceName = useObservable(space.name);
  // Remember the name, because the member leaves the list before the dialog closes.
  const [name] = useState(() => space.members.get().find(({ id }) => id === member)?.name ?? "");
  const reversible = useObservable(space.people.reversible);
  const where = conversation === undefined ? spaceName : conversation.name;
  const { go, show } = useAppNavigation();
  const [endInvites, setEndInvites] = useState(true);
  const [deletes, setDeletes] = useState(false);
  const isLoading = useObservable(space.sync).coming > 0;
  const remove = async (): Promise<void> => {
    // On a retry, the member may already be removed, with only the messages left to delete.
    if (!space.people.removed.get().some(({ id }) => id === member))
      await space.removeMember(member, { endInvites });
    if (deletes) await (await space.moderation()).deleteMessagesOf(member);
    const removed = t("{name} was removed.", { name });
    if (!endInvites || conversation !== undefined) return showNotice(removed);
    const { isEndingLinks } = space;
    if (isEndingLinks.get())
      showNotice(
        `${removed} ${t("The links keep working until this device has synced with the relay.")}`,
      );
    void until(isEndingLinks, () => !isEndingLinks.get()).then(() =>
      showNotice(`${removed} ${t("Open invite links have ended.")}`, {
        label: t("Create a new link"),
        run: () => {
          // The user may have opened another space since.
          if (!location.hash.includes(space.tag))
            go({ kind: "space", space: space.tag, list: undefined });
          show({ kind: "invite" });
        },
      }),
    );
  };
  return (
    <ConfirmDialog
      title={t("Remove {name} from {where}?", { name, where })}
      action={deletes ? t("Remove and delete messages") : t("Remove", { context: "a member" })}
      onConfirm={remove}
      onClose={onClose}
    >
      <p>
        {conversation === undefined
          ? rich(
              "Once everyone has synced, {name} cannot write here or read anything new, except in one-to-one conversations.",
              { name: <bdi>{name}</bdi> },
            )
          : rich("Once everyone has synced, {name} cannot write here or read anything new.", {
              name: <bdi>{name}</bdi>,
            })}
      </p>
      <EndLinksOption isOn={endInvites} onChange={setEndInvites} />
      {reversible.includes(member) && (
        <p className="panel-quiet">
          {conversation === undefined
            ? t(
                "With a modified app, {name} could undo this removal. If you are worried about that, move to a new space.",
                { name },
              )
            : t(
                "With a modified app, {name} could undo this removal. If you are worried about that, move to a new channel.",
                { name },
              )}
        </p>
      )}
      <Disclosure label={conversation === undefined ? t("Details and options") : t("Details")}>
        <p className="panel-quiet">
          {deletes
            ? t("They keep what they have already received.")
            : t("They keep what they have already received, and what they wrote stays here.")}
          {conversation === undefined &&
            ` ${t("The invite links they used stop working, and they are removed from this space’s private channels.")}`}
        </p>
        {conversation === undefined && (
          <div className="field">
            <Switch isOn={deletes} onChange={setDeletes}>
              {t("Also delete their messages and comments")}
            </Switch>
            <p className="field-hint">
              {t("This cannot be undone. Notes and private conversations stay.")}
              {isLoading && ` ${t("Wait until the history has loaded.")}`}
            </p>
          </div>
        )}
      </Disclosure>
    </ConfirmDialog>
  );
}
