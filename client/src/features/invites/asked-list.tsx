/** Lists the user's requests to join spaces, with the status of each. */
import type { AskedRow } from "../../runtime/api/invites.ts";
import { useApp } from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import "./asked-list.css";

export function JoinRequestList() {
  const app = useApp();
  const asked = useObservable(app.asked);
  return (
    <ul className="stack" aria-label="Spaces you asked to join">
      {asked.map((row) => (
        <li key={row.id} className="asked-row">
          <div>
            <bdi className="asked-space">{row.space}</bdi>
            <p className="asked-words">{joinRequestText(row)}</p>
          </div>
          <Button
            size="small"
            look="quiet"
            label={isOpen(row) ? `Cancel request to join ${row.space}` : `Remove ${row.space}`}
            onPress={() =>
              attempt(app.forgetAsked(row.id), "That could not be saved. Please try again.")
            }
          >
            {isOpen(row) ? "Cancel request" : "Remove"}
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
      return "Not sent yet. Your request will be sent when this device connects.";
    case "waiting":
      return `Waiting for ${inviter} or another owner to approve. You will join automatically, so you can close this page.`;
    case "declined":
      return "An owner declined. You can ask again with the same link.";
    case "closed":
      return "No one responded, and this link is no longer valid. Ask for a new one.";
  }
}

/** @public Former names, for programs written against earlier releases. */
export { JoinRequestList as AskedList };
