/** The parts of a row in the phone's chat list that the sidebar does not have. */
import type { ReactNode } from "react";
import { t } from "../../language/t.ts";
import { withByline } from "../../model/chat/byline.ts";
import type { ChatRow } from "../../runtime/conversations/chat-list-api.ts";
import type { Receipt } from "../../runtime/chat/api.ts";
import { useObservable } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { clockTime, formatTimeAgo, sameDay } from "../../ui/time-text.ts";
import { useSpace } from "../common/app-context.ts";
import { MessageLine } from "../common/message-line.tsx";
import { tickOf } from "../common/tick.ts";
import { previewText } from "./preview-text.ts";

export function SpaceLabel(): ReactNode {
  return (
    <span className="chat-space">
      <bdi className="truncated">{useObservable(useSpace().name)}</bdi>
    </span>
  );
}

/** The draft or else the last message. An unsent message has its status in place of its time. */
export function ChatPreview({
  row,
  nowMs,
}: {
  readonly row: ChatRow;
  readonly nowMs: number;
}): ReactNode {
  const { last, unsent } = row;
  return (
    <>
      {unsent && <UnsentMark receipt={unsent} />}
      {last && !unsent && (
        <span className="chat-time">
          {sameDay(last.atMs, nowMs) ? clockTime(last.atMs) : formatTimeAgo(last.atMs, nowMs)}
        </span>
      )}
      <span className="truncated chat-preview">
        <PreviewLine row={row} />
      </span>
    </>
  );
}

function UnsentMark({ receipt }: { readonly receipt: Receipt }): ReactNode {
  const { glyph, label } = tickOf(receipt);
  return (
    <span className="chat-time chat-unsent" data-level={receipt.level}>
      <Shape of={glyph} />
      {label}
    </span>
  );
}

function PreviewLine({ row }: { readonly row: ChatRow }): ReactNode {
  const { last, hasOnlyBlocked, draft, conversation } = row;
  if (draft) {
    return (
      <>
        <span className="chat-draft">{t("Draft")}</span>:{" "}
        <MessageLine className="truncated">{previewText(draft)}</MessageLine>
      </>
    );
  }
  if (last === undefined) return hasOnlyBlocked ? t("Blocked message") : <NoMessages />;
  const isPair = conversation?.kind === "direct" && conversation.others.length === 1;
  const shown = withByline(last);
  const ownAuthor = last.isMine ? t("You") : !isPair && last.authorName;
  const author = shown === last ? ownAuthor : shown.authorName;
  return (
    <>
      {author && (
        <>
          <bdi className="truncated chat-author">{author}</bdi>:{" "}
        </>
      )}
      <MessageLine className="truncated">{previewText(shown)}</MessageLine>
    </>
  );
}

function NoMessages(): ReactNode {
  return useObservable(useSpace().sync).isArriving ? t("Loading …") : t("No messages");
}
