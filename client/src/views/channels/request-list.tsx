/** Conversations that wait for the user's consent, by sender. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import type { ConversationRequests } from "../../runtime/conversations/api.ts";
import { rich } from "../../ui/rich.tsx";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

export function RequestList({ requests }: { readonly requests: ConversationRequests }): ReactNode {
  const authors = useSpace().people.authors();
  const bySender = Map.groupBy(useObservable(requests.senders), (sender) => sender);
  return (
    <section aria-label={t("Requests")}>
      <div className="list-head">
        <h2 className="list-title">{t("Requests")}</h2>
      </div>
      <p className="list-empty">
        {t("You have many conversations, so new ones wait until you accept them.")}
      </p>
      <ul>
        {Array.from(bySender, ([sender, { length }]) => {
          const name = authors.find(({ id }) => id === sender)?.name ?? t("A member");
          return (
            <li key={sender} className="list-head">
              <span className="truncated text-aside">
                {t("{count, number} from {name}", { count: length, name })}
              </span>
              <Button
                size="small"
                onPress={() => attempt(requests.accept(sender), t("That could not be saved."))}
              >
                {rich(
                  "Accept<hidden> {count, plural, one {# conversation} other {# conversations}} from {name}</hidden>",
                  { count: length, name, hidden: <span className="visually-hidden" /> },
                )}
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
