/** The header button that lists a channel's pinned messages. */
import { Pin } from "lucide-react";
import { t } from "../../language/t.ts";
import { withByline } from "../../model/chat/byline.ts";
import { MessageLine } from "../common/message-line.tsx";
import type { OpenChannel } from "../../runtime/chat/api.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { IconButton } from "../../ui/button.tsx";
import { useNow, useObservable } from "../../ui/observable.ts";
import { Panel } from "../../ui/menu.tsx";
import { formatDateTime } from "../../ui/time-text.ts";
import { excerpt, textOrFileNames } from "./message-quote.tsx";
import "./pinned-messages.css";

export interface PinnedMessagesProps {
  readonly channel: OpenChannel;
  readonly seek: (message: string) => void;
}

export function PinnedMessages({ channel, seek }: PinnedMessagesProps) {
  const pinned = useObservable(channel.pinned);
  const nowMs = useNow(60_000);
  return (
    <Panel
      label={t("Pinned messages")}
      content={(close) => (
        <ul className="pinned">
          {pinned.map(withByline).map((message) => (
            <li key={message.key}>
              <BareButton
                className="pinned-message"
                onPress={() => {
                  close();
                  seek(message.key);
                }}
              >
                <span className="text-caption">
                  <bdi className="row-author">{message.authorName}</bdi>{" "}
                  {formatDateTime(message.atMs, nowMs)}
                </span>
                <MessageLine className="pinned-words">
                  {message.isBlocked === true
                    ? t("Blocked message")
                    : excerpt(textOrFileNames(message))}
                </MessageLine>
              </BareButton>
            </li>
          ))}
        </ul>
      )}
    >
      <IconButton label={t("Pinned messages ({count})", { count: pinned.length })}>
        <Pin aria-hidden />
      </IconButton>
    </Panel>
  );
}
