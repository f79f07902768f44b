/** Adds gestures to a list of messages: a swipe replies, and a long press shows all actions. */
import { type ReactNode, type RefObject, useEffect, useEffectEvent, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { partsOf } from "../../runtime/conversations/api.ts";
import { Failure } from "../../ui/failure.tsx";
import { SpaceContext, useApp, useSpace } from "../common/app-context.ts";
import { useMayPost } from "../common/moderating.tsx";
import { useConversing } from "../common/writing.ts";
import type { MessageInChannel } from "./message-keys.ts";
import { watchGestures } from "./watch-gestures.ts";
import { MessageSheet } from "./message-sheet.tsx";
import "./message-gestures.css";

export interface MessageGesturesProps {
  readonly list: RefObject<HTMLElement | null>;
  readonly channel: DocumentId;
  readonly find: (key: string) => MessageInChannel | undefined;
}

export function MessageGestures({ list, channel, find }: MessageGesturesProps): ReactNode {
  const [app, space] = [useApp(), useSpace()];
  const { write } = useConversing();
  const mayPost = useMayPost(channel);
  const [heldKey, setHeldKey] = useState<string>();
  const findUsable = (key: string): MessageInChannel | undefined => {
    const found = find(key);
    return found?.message.isDeleted || found?.message.pending ? undefined : found;
  };
  const swipe = useEffectEvent((key: string) => {
    const found = mayPost ? findUsable(key) : undefined;
    return found && (() => write("answer", found.message));
  });
  const hold = useEffectEvent((key: string) => findUsable(key) && (() => setHeldKey(key)));
  useEffect(() => {
    if (list.current === null) return undefined;
    return watchGestures(list.current, { swipe: (key) => swipe(key), hold: (key) => hold(key) });
  }, [list]);

  const held = heldKey === undefined ? undefined : findUsable(heldKey);
  const close = (): void => setHeldKey(undefined);
  if (held === undefined) {
    if (heldKey !== undefined) close();
    return null;
  }
  // Duplicate conversations share a list, and each message acts in the space that stores it.
  const part = partsOf(app, space, channel).find(({ id }) => id === held.channel.id);
  return (
    <SpaceContext value={part?.space ?? space}>
      <Failure title={t("This menu could not be shown")} onClose={close}>
        <MessageSheet channel={held.channel} message={held.message} onClose={close} />
      </Failure>
    </SpaceContext>
  );
}
