/**
 * The members panel's section about the primary (highest-ranking) owner: problems with the role,
 * and buttons to request or approve it.
 */
import type { ReactNode } from "react";
import type { MemberId } from "@skein/shared/id/id.ts";
import { formatList } from "../../language/format.ts";
import { t } from "../../language/t.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";

export function PrimaryOwner(): ReactNode {
  const { show } = useAppNavigation();
  const space = useSpace();
  const members = useObservable(space.members);
  const { primary, isContested, proposals } = useObservable(space.ownership);
  const me = members.find(({ isMe }) => isMe);
  const isGone = primary !== undefined && !members.some(({ id }) => id === primary);
  const needsOwners = primary === undefined || isGone;
  if (me === undefined || !(isContested || (needsOwners && me.role === "owner"))) return null;
  const names = (ids: readonly MemberId[]): ReactNode => (
    <bdi>
      {formatList(
        members.flatMap(({ id, name, isMe }) =>
          ids.includes(id) ? (isMe ? t("you", { context: "in a list of names" }) : name) : [],
        ),
      )}
    </bdi>
  );
  const button = (member: MemberId, label: string): ReactNode => (
    <Button size="small" onPress={() => show({ kind: "primary owner", space: space.tag, member })}>
      {label}
    </Button>
  );
  return (
    <section className="panel-section stack" aria-label={t("Primary owner")}>
      <h3 className="panel-heading">{t("Primary owner")}</h3>
      {isContested && (
        <p className="field-problem">
          {t(
            "There are conflicting records of who became the primary owner. Devices keep the first one they saw, so newer devices may show other members. Move to a new space.",
          )}
        </p>
      )}
      {isGone && (
        <p className="panel-quiet">
          {t(
            "The primary owner has left, so no one can appoint or remove owners. Invite them back to hand the role over, or move to a new space.",
          )}
        </p>
      )}
      {primary === undefined && (
        <p className="panel-quiet">
          {t("This space has no primary owner, so its owners can remove each other.")}
        </p>
      )}
      {proposals.map(({ primary: id, awaited }) => (
        <div key={id} className="stack">
          <p>
            {id === me.id
              ? rich("You asked to become the primary owner. Waiting for {names}.", {
                  names: names(awaited),
                })
              : rich("{name} asked to become the primary owner. Waiting for {names}.", {
                  name: names([id]),
                  names: names(awaited),
                })}
          </p>
          {awaited.includes(me.id) && button(id, t("Review request…"))}
        </div>
      ))}
      {primary === undefined &&
        proposals.every((each) => each.primary !== me.id) &&
        button(me.id, t("Become primary owner…"))}
    </section>
  );
}
