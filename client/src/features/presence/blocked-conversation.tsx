/** Shown instead of the messages and notes of a conversation that a block hides. */
import { type ReactNode, useEffect } from "react";
import { readersInWords, spaceTitle } from "../../runtime/api/space-text.ts";
import { Button } from "../../ui/button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { useSpace, useAppNavigation } from "../common/app-context.ts";
import { BlockedMembers } from "./blocking.tsx";
import "./blocked-conversation.css";
import "./members-panel.css";

export function BlockedConversation(): ReactNode {
  const { description, within, tag } = useSpace();
  const { go, side, setSide } = useAppNavigation();
  useEffect(() => {
    if (side !== undefined && ("note" in side || "channel" in side)) setSide(undefined);
  }, [side, setSide]);
  const conversation = useObservable(description);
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
          Close
        </Button>
      </header>
      <div className="blocked-conversation">
        <p>
          This conversation is hidden because you blocked a member. Its messages and notes are still
          visible to <bdi>{readersInWords(conversation)}</bdi>. Unblock the member to open them.
        </p>
        <BlockedMembers />
      </div>
    </>
  );
}
