/** Conversations that wait for the user's consent, by sender. */
import type { ReactNode } from "react";
import { counted } from "../../model/text/list-words.ts";
import type { ConversationRequests } from "../../runtime/api/conversations.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";

export function RequestList({ requests }: { readonly requests: ConversationRequests }): ReactNode {
  const authors = useSpace().authors();
  const bySender = Map.groupBy(useObservable(requests.senders), (sender) => sender);
  return (
    <section aria-label="Requests">
      <div className="list-head">
        <h2 className="list-title">Requests</h2>
      </div>
      <p className="list-empty">
        You have many conversations, so new ones wait until you accept them.
      </p>
      <ul>
        {Array.from(bySender, ([sender, { length }]) => {
          const name = authors.find(({ id }) => id === sender)?.name ?? "A member";
          return (
            <li key={sender} className="list-head">
              <span className="truncated text-aside">
                {length} from <bdi>{name}</bdi>
              </span>
              <Button
                size="small"
                onPress={() => attempt(requests.accept(sender), "That could not be saved.")}
              >
                Accept
                <span className="visually-hidden">{` ${counted(length, "conversation")} from ${name}`}</span>
              </Button>
            </li>
          );
        })}
      </ul>
    </section>
  );
}
