/** Lists the user's requests to join spaces, with the status of each. */
import { t } from "../../language/t.ts";
import type { AskedRow } from "../../engine/api/invites.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import "./asked-list.css";

export function JoinRequestList() {
  const app = useApp();
  const asked = useObservable(app.asked);
  if (asked.length === 0) return null;
  return (
    <ul className="stack" aria-label={t("Spaces you asked to join")}>
      {asked.map((row) => (
        <li key={row.id} className="asked-row">
          <div>
            <bdi className="asked-space">{row.space}</bdi>
            <p className="asked-words">{joinRequestText(row)}</p>
          </div>
          <Button
            size="small"
            look="quiet"
            label={
              isOpen(row)
                ? t("Cancel request to join {space}", { space: row.space })
                : t("Remove {name}", { name: row.space })
            }
            onPress={() =>
              attempt(
                app.joining.forgetAsked(row.id),
                t("That could not be saved. Please try again."),
              )
            }
          >
            {isOpen(row) ? t("Cancel request") : t("Remove")}
          </Button>
        </li>
      ))}
    </ul>
  );
}

const isOpen = ({ state }: AskedRow): boolean => state === "new" || state === "waiting";

function joinRequestText({ state, inviter }: Pick<AskedRow, "state" | "inviter">): string {
  switch (state) {
    case "new":
      return t("Not sent yet. Your request will be sent when this device connects.");
    case "waiting":
      return t(
        "Waiting for {inviter} or another owner to approve. You will join automatically, so you can close this page.",
        { inviter },
      );
    case "declined":
      return t("An owner declined. You can ask again with the same link.");
    case "closed":
      return t("No one responded, and this link is no longer valid. Ask for a new one.");
  }
}
