/** Shown instead of the messages and notes of a conversation that a block hides. */
import { type ReactNode, useEffect } from "react";
import { t } from "../../language/t.ts";
import { readersInWords, spaceTitle } from "../../engine/api/space-text.ts";
import { rich } from "../../ui/rich.tsx";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BlockedMembers } from "./blocking.tsx";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { LinkList } from "../notes/sharing/guest-links.tsx";
import { useSharing } from "../notes/sharing/use-sharing.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import "./blocked-conversation.css";
import "./members-panel.css";

export function BlockedConversation(): ReactNode {
  const { description, guestLinks, within, tag } = useSpace();
  const { go, side, setSide } = useAppNavigation();
  useEffect(() => {
    if (side !== undefined && ("note" in side || "channel" in side)) setSide(undefined);
  }, [side, setSide]);
  const conversation = useObservable(description);
  const links = useObservable(guestLinks);
  const shared = new Set(links?.flatMap(({ note, state }) => (state === "ended" ? [] : note)));
  return (
    <>
      <header className="bar">
        <h1 className="bar-title">
          <bdi>{spaceTitle(conversation)}</bdi>
        </h1>
        <span className="bar-space" />
        <Button
          size="small"
          onPress={() => go({ kind: "space", space: within ?? tag, list: "channels" })}
        >
          {t("Close")}
        </Button>
      </header>
      <div className="blocked-conversation">
        <p>
          {t("This conversation is hidden because you blocked a member.")}{" "}
          {links && (
            <>
              {rich("Its messages and notes are still visible to {readers}.", {
                readers: <bdi>{readersInWords(conversation)}</bdi>,
              })}{" "}
            </>
          )}
          {shared.size > 0 &&
            `${t("Anyone with a guest link below can also still open its note.")} `}
          {t("Unblock the member to open the conversation.")}
        </p>
        <BlockedMembers />
        {Array.from(shared, (note) => (
          <SharedNote key={note} note={note} />
        ))}
      </div>
    </>
  );
}

function SharedNote({ note }: { readonly note: DocumentId }): ReactNode {
  const title = shownTitle(useObservable(useSpace().catalog.tree).get(note)?.title);
  const sharing = useSharing(note);
  return (
    <section className="stack-loose">
      <h3 className="panel-heading">
        {rich("Guest links to “{title}”", { title: <bdi>{title}</bdi> })}
      </h3>
      {sharing && <LinkList sharing={sharing} mayRenew={false} isCreating={false} />}
    </section>
  );
}
