/** The list of pending join requests, which owners can approve or decline. */
import { useState } from "react";
import { t } from "../../language/t.ts";
import type { AskerRow } from "../../engine/api/invites.ts";
import { useSpace } from "../common/app-context.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { Button } from "../../ui/button.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { formatTimeAgo } from "../../ui/time-text.ts";

export function JoinRequests() {
  const askers = useObservable(useSpace().invites.askers);
  const nowMs = useNow(30_000);
  return (
    <section className="panel-section" aria-label={t("Join requests")}>
      <h3 className="panel-heading">{t("Join requests")}</h3>
      <ul className="members stack">
        {askers.map((asker) => (
          <JoinRequestItem key={asker.id} asker={asker} nowMs={nowMs} />
        ))}
      </ul>
    </section>
  );
}

function JoinRequestItem({ asker, nowMs }: { readonly asker: AskerRow; readonly nowMs: number }) {
  const space = useSpace();
  const [busy, setBusy] = useState<"in" | "out">();
  const { id, member, name, role, atMs, wasHere } = asker;
  const respond = (approves: boolean) => {
    setBusy(approves ? "in" : "out");
    const failed = () =>
      showNotice(t("The relay is not responding. Try again when you are connected."));
    space.invites
      .answer(id, approves)
      .then((isDelivered) => {
        if (!isDelivered) failed();
        else
          showNotice(
            approves
              ? t("{name} can now join.", { name })
              : t("{name} will see that you declined.", { name }),
          );
      }, failed)
      .finally(() => setBusy(undefined));
  };
  return (
    <li className="member">
      <Avatar id={member} name={name} size={32} />
      <div className="row-text">
        <bdi className="truncated member-name">{name}</bdi>
        <span className="truncated member-aside">
          {{ reader: t("as reader"), editor: t("as an editor"), owner: t("as an owner") }[role]},{" "}
          {formatTimeAgo(atMs, nowMs)}
        </span>
        {wasHere !== undefined && (
          <span className="truncated member-aside">
            {wasHere === "removed"
              ? t("Was removed from this space")
              : t("Was in this space before")}
          </span>
        )}
      </div>
      <div className="member-answers">
        <Button
          size="small"
          label={t("Approve {name}", { name })}
          isBusy={busy === "in"}
          isDisabled={busy !== undefined}
          onPress={() => respond(true)}
        >
          {t("Approve")}
        </Button>
        <Button
          size="small"
          look="quiet"
          label={t("Decline {name}", { name })}
          isBusy={busy === "out"}
          isDisabled={busy !== undefined}
          onPress={() => respond(false)}
        >
          {t("Decline")}
        </Button>
      </div>
    </li>
  );
}
