/** The one-line quote of the parent message above a reply. Pressing it jumps to the parent. */
import type { ReactNode } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { MessageLine } from "../common/message-line.tsx";
import { withByline } from "../../model/chat/byline.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import type { Message, Quote } from "../../runtime/chat/api.ts";
import { MissingMessageText } from "./channel-retention.tsx";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { useConversing } from "../common/writing.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import "./message-quote.css";
import { translateMarkers } from "../../model/chat/markers.ts";

/** The maximum excerpt length in UTF-16 code units. One line never shows more. */
const unitsMax = 300;
/** How much Markdown is parsed for an excerpt. It leaves room for the longest allowed link URL. */
const readMax = 3_000;

export function MessageQuote({
  channel,
  quote: stored,
  isStop,
}: {
  readonly channel: DocumentId;
  readonly quote: Quote;
  readonly isStop: boolean;
}) {
  const { seek } = useConversing();
  const quote = withByline(stored);
  return (
    <BareButton
      className="quote"
      excludeFromTabOrder={!isStop}
      onPress={() => seek(quote.message)}
      isDisabled={quote.state === "not here" || quote.state === "gone"}
    >
      <span className="visually-hidden">{t("Reply to")} </span>
      {quote.authorName !== "" && <bdi className="truncated quote-author">{quote.authorName}</bdi>}
      <MessageLine className="truncated quote-words">{quotedText(quote, channel)}</MessageLine>
    </BareButton>
  );
}

function quotedText({ state, text }: Quote, channel: DocumentId): ReactNode {
  switch (state) {
    case "here":
      return excerpt(text);
    case "deleted":
      return t("Message deleted");
    case "awaited":
      return "…";
    case "gone":
    case "not here":
      return <MissingMessageText channel={channel} isGone={state === "gone"} />;
  }
}

export const textOrFileNames = ({ text, files }: Pick<Message, "text" | "files">): string =>
  text || files.map(({ name }) => fileLabel(name)).join(", ");

/** Returns the start of a message as one line of plain text. */
export const excerpt = (text: string): string =>
  messagePlainText(translateMarkers(text.slice(0, readMax)))
    .slice(0, unitsMax)
    .toWellFormed();
