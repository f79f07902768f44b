/** The short member list in the sidebar. The full list is in members-panel.tsx. */
import { compareText } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { ListTitle } from "../common/list-title.tsx";
import { Avatar } from "../../ui/avatar.tsx";
import { BareButton } from "../../ui/bare-button.tsx";
import { type ShownMember, useMembers } from "../common/members.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { useNow } from "../../ui/observable.ts";
import { JoinRequestsRow } from "./join-requests-row.tsx";
import { presenceText } from "./member-presence-text.ts";
import { disambiguatedName } from "../../engine/api/members.ts";
import "./members-list.css";

const RemovedMembers = later(async () => (await import("./managing.tsx")).RemovedMembers);

/** The maximum number of members in the sidebar. The panel shows the rest. */
const listedMax = 8;

/** On phones (`heading`), this is a full page that lists every member and opens their cards. */
export function MembersList({ heading = false }: { readonly heading?: boolean }) {
  const { show, setSide } = useAppNavigation();
  const members = inOrder(useMembers());
  const nowMs = useNow(30_000);
  const listed = heading ? members : members.slice(0, listedMax);
  const programs = listed.filter(({ isProgram }) => isProgram);
  const open = ({ id }: ShownMember): void =>
    heading ? show({ kind: "member", member: id }) : setSide({ kind: "members" });
  const row = (member: ShownMember) => (
    <li key={member.id} className="row">
      <BareButton className="row-link" onPress={() => open(member)}>
        <Avatar id={member.id} name={member.name} size={24} presence={member.presence} />
        <bdi className="row-label">{disambiguatedName(member)}</bdi>
        <span className={heading ? "truncated member-aside" : "visually-hidden"}>
          {presenceText(member, nowMs)}
        </span>
      </BareButton>
    </li>
  );
  return (
    <section aria-label={t("Members")}>
      <div className="list-head">
        <ListTitle section="members" heading={heading}>
          {t("Members")}
        </ListTitle>
      </div>
      <ul>
        <JoinRequestsRow />
        {listed.filter(({ isProgram }) => !isProgram).map(row)}
        {programs.length > 0 && (
          <li>
            <div className="list-head" aria-hidden>
              <span className="list-title">{t("Programs")}</span>
            </div>
            <ul aria-label={t("Programs")}>{programs.map(row)}</ul>
          </li>
        )}
        {members.length > listed.length && (
          <li className="row">
            <BareButton className="row-link" onPress={() => setSide({ kind: "members" })}>
              <span className="row-label">
                {t("{members, plural, one {# more} other {# more}}", {
                  members: members.length - listed.length,
                })}
              </span>
            </BareButton>
          </li>
        )}
      </ul>
      {heading && (
        <Meanwhile>
          <RemovedMembers />
        </Meanwhile>
      )}
    </section>
  );
}

const rank = { online: 0, away: 1, offline: 2 } as const;

/** Sorts the user first, then by presence, then by name. Programs come last. */
export function inOrder<T extends ShownMember>(members: readonly T[]): T[] {
  return members.toSorted(
    (a, b) =>
      Number(b.isMe) - Number(a.isMe) ||
      Number(a.isProgram === true) - Number(b.isProgram === true) ||
      rank[a.presence] - rank[b.presence] ||
      compareText(a.name, b.name),
  );
}
