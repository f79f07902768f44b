/** The list of the user's direct conversations in a space. */
import { Plus } from "lucide-react";
import { t } from "../../language/t.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { IconButton } from "../../ui/button.tsx";
import { useIsArriving } from "../common/use-is-arriving.ts";
import { ListTitle } from "../common/list-title.tsx";
import { useMembers } from "../common/members.ts";
import { useObservable } from "../../ui/observable.ts";
import { ConversationItem } from "./channel-item.tsx";
import type { Place } from "../../model/places/place.ts";
import { RequestList } from "./request-list.tsx";

export function DirectList({ place }: { readonly place: Place }) {
  const space = useSpace();
  const { show } = useAppNavigation();
  const rows = useObservable(space.conversations.rows).filter(
    ({ kind, archived, isDuplicate }) => kind === "direct" && !archived && !isDuplicate,
  );
  const senders = useObservable(space.requests.senders);
  const isAlone = useMembers().length < 2;
  const isRemoved = useObservable(space.isRemoved);
  const isArriving = useIsArriving();
  if ((isAlone || isRemoved) && rows.length === 0) return null;
  return (
    <section aria-label={t("Direct messages")} className="chat-section">
      {senders.length > 0 && <RequestList requests={space.requests} />}
      <div className="list-head">
        <ListTitle section="direct">{t("Direct messages")}</ListTitle>
        {!isRemoved && (
          <IconButton
            label={t("New conversation")}
            onPress={() => show({ kind: "converse", conversation: undefined })}
          >
            <Plus aria-hidden />
          </IconButton>
        )}
      </div>
      {rows.length === 0 && (
        <p className="list-empty">
          {isArriving
            ? t("Conversations appear here as soon as they arrive.")
            : t("Press + to start a conversation.")}
        </p>
      )}
      <ul>
        {rows.map((row) => (
          <ConversationItem key={row.space} row={row} place={place} />
        ))}
      </ul>
    </section>
  );
}
