/** The side panel with a message, all its replies and a field to add one. */
import { type ReactNode, useCallback, useEffect, useMemo, useRef, useState } from "react";
import { Reply } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Message, OpenThread } from "../../runtime/chat/api.ts";
import {
  type AppNavigation,
  AppNavigationContext,
  useSpace,
  useAppNavigation,
} from "../common/app-context.ts";
import { attempt } from "../../ui/attempt.ts";
import { Button } from "../../ui/button.tsx";
import { useMayPost } from "../common/moderating.tsx";
import { useNarrow } from "../../ui/media.ts";
import { useMaybeObservable, useObservable, useShown } from "../../ui/observable.ts";
import { useOpen } from "../../ui/use-open.ts";
import { MentionContext, useMentionable } from "./message-content.tsx";
import { messageJumpRequest } from "../common/message-jump.ts";
import {
  type Conversing,
  ConversingContext,
  draftBesideThread,
  replyRequest,
  startReplyOrEdit,
  type WritingKind,
} from "../common/writing.ts";
import { PanelHead } from "../common/panel-head.tsx";
import { openChannels } from "../common/open-channels.ts";
import { RetentionHint } from "./channel-retention.tsx";
import { Composer } from "./composer.tsx";
import { distantChannel } from "./distant-channel.ts";
import { SplitDraft } from "./thread-draft.ts";
import { ThreadList } from "./thread-list.tsx";
import "./thread-panel.css";

export interface ThreadPanelProps {
  readonly channel: DocumentId;
  /** The name (stable id) of any message in the thread. */
  readonly message: string;
}

export function ThreadPanel({ channel, message }: ThreadPanelProps) {
  const space = useSpace();
  const open = useCallback(
    async () => (await space.chat.openThread(channel, message)) ?? notFound,
    [space, channel, message],
  );
  const thread = useOpen(open, close);
  const mentionable = useMentionable();
  return (
    <MentionContext value={mentionable}>
      <PanelHead title={t("Thread")} />
      <div className="panel-body thread-body">
        {thread.kind === "failed" && (
          <p className="panel-quiet">
            {t("The thread could not be loaded. Close it and try again.")}
          </p>
        )}
        {thread.kind === "open" &&
          (thread.value === notFound ? (
            <p className="panel-quiet">
              {t("That message has disappeared, or has not arrived yet.")}
            </p>
          ) : (
            <Messages channel={channel} thread={thread.value} chosen={message} />
          ))}
      </div>
    </MentionContext>
  );
}

const notFound = "nowhere";

function close(thread: OpenThread | typeof notFound): void {
  if (thread !== notFound) thread.close();
}

interface MessagesProps {
  readonly channel: DocumentId;
  readonly thread: OpenThread;
  /** The name of the message from which the thread was opened. */
  readonly chosen: string;
}

function Messages({ channel, thread, chosen }: MessagesProps): ReactNode {
  const space = useSpace();
  const navigation = useAppNavigation();
  const { go, setSide } = navigation;
  const isNarrow = useNarrow();
  const isDeserted = useShown(space.conversation, (row) => row?.isDeserted === true);
  const mayPost = useMayPost(channel) && !isDeserted;
  const messages = useObservable(thread.messages);
  const isCut = useObservable(thread.isCut);
  const [first] = messages;
  // Fixed, so that the draft stays if the first message disappears.
  const [root] = useState(() => (first && thread.nameOf(first.key)) ?? chosen);
  // Undefined while the panel is beside something else, such as a note.
  const shown = useObservable(openChannels).find(
    (open) => (open.partOf?.(root) ?? open).id === channel,
  );
  const part = shown?.partOf?.(root) ?? shown;
  const distant = useMemo(() => distantChannel(space, channel, thread), [space, channel, thread]);
  const split = useMemo(
    () => (shown && mayPost ? new SplitDraft(shown, thread, root) : undefined),
    [shown, mayPost, thread, root],
  );
  const drafting = split?.inThread;
  const edited = useMaybeObservable(drafting?.draft)?.edit?.message;
  useEffect(() => {
    if (shown === undefined || split === undefined) return;
    draftBesideThread.set({ channel: shown, drafting: split.inChannel });
    return () => {
      split.close();
      draftBesideThread.set(undefined);
    };
  }, [shown, split]);
  const [asked, setAsked] = useState(0);
  const newestOwn = messages.findLast(({ isMine }) => isMine);
  const list = useRef<HTMLOListElement>(null);
  const isReplyAwaited = useRef(false);
  useEffect(() => {
    if (isReplyAwaited.current) list.current?.lastElementChild?.scrollIntoView();
    isReplyAwaited.current = false;
  }, [newestOwn?.key]);
  const goToChannel = useCallback(() => {
    go({ kind: "channel", space: space.tag, channel });
    // On narrow screens the panel covers the channel.
    if (isNarrow) setSide(undefined);
  }, [go, space, channel, isNarrow, setSide]);
  const conversing = useMemo((): Conversing => {
    // Messages are passed on by name, because they may be outside the channel's loaded range.
    const nameOf = (key: string): string => thread.nameOf(key) ?? part?.nameOf(key) ?? key;
    const write = (kind: WritingKind, { key }: Message): void => {
      const name = nameOf(key);
      if (drafting !== undefined) {
        startReplyOrEdit(drafting, kind, name);
        return setAsked((count) => count + 1);
      }
      const starting = distant.withMessage(name, (open) => startReplyOrEdit(open, kind, name));
      attempt(starting.then(goToChannel), notLoaded);
    };
    const seek = (key: string): void => {
      messageJumpRequest.set({ channel, message: nameOf(key) });
      goToChannel();
    };
    return { write, seek, isThread: true };
  }, [thread, part, drafting, distant, channel, goToChannel]);
  // The info panel shows only a message that the displayed channel has loaded.
  const withInfo = useMemo((): AppNavigation => {
    const showInfo = async (key: string): Promise<void> => {
      const message = await shown?.reach(thread.nameOf(key) ?? key);
      if (message === undefined) conversing.seek(key);
      else navigation.setSide({ kind: "message", message });
    };
    return {
      ...navigation,
      setSide: (side) =>
        side?.kind === "message"
          ? attempt(showInfo(side.message), notLoaded)
          : navigation.setSide(side),
    };
  }, [navigation, shown, thread, conversing]);
  const reply = (): void => {
    replyRequest.set({ channel, name: root });
    goToChannel();
  };
  return (
    <>
      <AppNavigationContext value={withInfo}>
        <ConversingContext value={conversing}>
          <ThreadList {...{ list, thread, root, chosen, distant }} shown={part} />
        </ConversingContext>
      </AppNavigationContext>
      {isCut && <p className="panel-quiet">{t("There may be more replies in the channel.")}</p>}
      {!mayPost && <p className="panel-quiet">{t("You cannot reply here.")}</p>}
      {shown && drafting && (
        <div className="thread-foot">
          <RetentionHint channel={shown.id} />
          <Composer
            key={edited}
            channel={shown}
            thread={drafting}
            name="thread"
            asked={asked}
            onSent={() => (isReplyAwaited.current = true)}
          />
        </div>
      )}
      {mayPost && !shown && first?.isDeleted === false && (
        <Button icon={<Reply aria-hidden />} onPress={reply}>
          {t("Reply")}
        </Button>
      )}
    </>
  );
}

const notLoaded = t("Those messages could not be loaded. Try again.");
