/** A thread's messages, as the same rows that the channel shows. Arrow keys move between them. */
import { memo, type ReactNode, type RefObject, useMemo, useState } from "react";
import { t } from "../../language/t.ts";
import type { Message, MessageChannel, OpenChannel, OpenThread } from "../../runtime/chat/api.ts";
import { attention, attentionInSheet } from "../../ui/attention.ts";
import { letterOf } from "../../ui/keys.ts";
import { useNarrow } from "../../ui/media.ts";
import { useMaybeObservable, useNow, useObservable } from "../../ui/observable.ts";
import { formatDateTime } from "../../ui/time-text.ts";
import { useAppNavigation } from "../common/app-context.ts";
import { type MessageInChannel, useMessageKeys } from "./message-keys.ts";
import { MessageRow, type MessageRowProps } from "./message-row.tsx";
import { ReadWatch } from "./read-watch.ts";
import { TouchGestures } from "./touch-gestures.tsx";

interface ThreadListProps {
  readonly list: RefObject<HTMLOListElement | null>;
  readonly thread: OpenThread;
  /** The name of the thread's first message. */
  readonly root: string;
  /** The name of the message from which the thread was opened. */
  readonly chosen: string;
  /** The displayed channel, if any. Messages that it has loaded act through it. */
  readonly shown: OpenChannel | undefined;
  /** Acts on all other messages. */
  readonly distant: MessageChannel;
}

interface ThreadRow extends MessageInChannel {
  /** The message's key in the thread. The channel can have another key for an own message. */
  readonly key: string;
  readonly name: string | undefined;
}

const steps: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  Home: -Infinity,
  End: Infinity,
};

export function ThreadList(props: ThreadListProps): ReactNode {
  const { list, thread, root, chosen, distant } = props;
  const { setSide } = useAppNavigation();
  const onMessageKey = useMessageKeys(distant.id);
  const nowMs = useNow(30_000);
  const isNarrow = useNarrow();
  const rows = useRows(props);
  const watch = useMemo(
    () => new ReadWatch(isNarrow ? attentionInSheet : attention, (key) => thread.markRead(key)),
    [isNarrow, thread],
  );
  const [active, setActive] = useState<string>();
  const find = (key: string | undefined): ThreadRow | undefined =>
    rows.find(({ message }) => message.key === key);
  const stop = find(active) ?? rows.find(({ name }) => name === chosen) ?? rows[0];
  const newestOwn = rows.findLast(({ message }) => message.isMine);
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const { target, currentTarget } = event;
    // Ignore key events that bubble through React portals from a row's popovers.
    if (!(target instanceof HTMLElement) || !currentTarget.contains(target)) return;
    if (stop === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    const step = steps[event.key];
    if (step !== undefined) {
      event.preventDefault();
      const to = Math.max(0, Math.min(rows.length - 1, rows.indexOf(stop) + step));
      currentTarget.children[to]?.querySelector<HTMLElement>("[data-message]")?.focus();
    } else if (letterOf(event.nativeEvent) === "v" && event.shiftKey) {
      event.preventDefault();
      setSide({ kind: "message", message: stop.message.key });
    } else if (target.matches("[data-message]")) {
      onMessageKey(event, stop);
    }
  };
  return (
    <>
      {/* The list handles the arrow keys itself and moves the focus between its rows. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions */}
      <ol ref={list} className="thread" aria-label={t("Thread messages")} onKeyDown={onKeyDown}>
        {rows.map((row) => (
          <li
            key={row.key}
            className="thread-message"
            ref={row.name === chosen ? bringIntoView : undefined}
          >
            <ThreadMessage
              channel={row.channel}
              message={row.message}
              root={root}
              time={formatDateTime(row.message.atMs, nowMs)}
              isStop={row === stop}
              isNewestOwn={row === newestOwn}
              watch={watch}
              onFocus={setActive}
            />
          </li>
        ))}
      </ol>
      <TouchGestures list={list} channel={distant.id} find={find} />
    </>
  );
}

function useRows({ thread, shown, distant }: ThreadListProps): readonly ThreadRow[] {
  const messages = useObservable(thread.messages);
  const loaded = useMaybeObservable(shown?.messages);
  return useMemo(() => {
    const byName = new Map(loaded?.map((message) => [shown?.nameOf(message.key), message]));
    return messages.map((message) => {
      const name = thread.nameOf(message.key);
      const same = byName.get(name);
      const inChannel = shown && same ? { channel: shown, message: same } : undefined;
      return { key: message.key, name, channel: distant, message, ...inChannel };
    });
  }, [messages, loaded, thread, shown, distant]);
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "start" });
}

interface ThreadMessageProps extends Omit<
  MessageRowProps,
  "opensRun" | "isSought" | "isFirstUnread"
> {
  readonly root: string;
}

const ThreadMessage = memo(function ThreadMessage({ root, message, ...row }: ThreadMessageProps) {
  // The thread itself shows the replies, and what a direct reply refers to.
  const shown = useMemo((): Message => {
    const answers = message.answers?.message === root ? undefined : message.answers;
    return { ...message, answers, answered: 0 };
  }, [message, root]);
  return <MessageRow {...row} message={shown} opensRun isSought={false} isFirstUnread={false} />;
});
