/** What the composer is for at the moment, and how the messages around it may change that. */
import { createContext, useContext } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Message, OpenChannel } from "../../runtime/api/chat.ts";
import type { Space } from "../../runtime/api/space.ts";
import { Cell } from "../../platform/observable.ts";
import type { Side } from "./app-context.ts";
import { announce } from "../../ui/announce.tsx";
import { attempt } from "../../ui/attempt.ts";
import { tell } from "../../ui/notices.tsx";
import { openChannels } from "./open-channels.ts";
import { forgetPlace } from "./reading-place.ts";
import { type ChannelPart, openTimeline } from "../../runtime/api/conversations.ts";

/** What is done to a message. */
export type WritingKind = "answer" | "edit";

export interface Conversing {
  readonly write: (kind: WritingKind, message: Message) => void;
  /** Goes to a message, by its key or as a quote names it. */
  readonly seek: (message: string) => void;
}

export const ConversingContext = createContext<Conversing | undefined>(undefined);

export function useConversing(): Conversing {
  const conversing = useContext(ConversingContext);
  if (conversing === undefined) throw new Error("a message outside a conversation");
  return conversing;
}

export const mayChange = ({ isMine, isDeleted, pending }: Message): boolean =>
  isMine && !isDeleted && !pending;

/** Editing a poll would change what people have voted for. */
export const mayEdit = (message: Message): boolean => mayChange(message) && !message.poll;

export function removeMessage(channel: OpenChannel, message: Message): void {
  const undo = channel.remove(message.key);
  tell("Message deleted.", {
    label: "Undo",
    run: () => {
      if (!undo()) tell("Too late to undo. The message was deleted for everyone.");
    },
  });
}

/** Somebody wants to answer from beside the channel, which takes that. */
export const answerWanted = new Cell<
  { readonly channel: DocumentId; readonly name: string } | undefined
>(undefined);

/** For this person alone: what they have no time for now meets them again. */
export function markUnread(channel: OpenChannel, message: Message): void {
  forgetPlace(channel.id);
  attempt(channel.markUnread(message.key), "That could not be saved.");
  announce("Marked unread from this message");
}

/** The same of a whole channel, whether it is on the screen or not: from the newest one that others wrote. */
export function markNewestUnread(
  space: Space,
  id: DocumentId,
  parts: readonly ChannelPart[] = [{ space, id }],
): void {
  inChannel(parts, id, async (channel) => {
    // It may stand at a message of long ago that somebody was led to.
    if (channel.hasNewer.get()) await channel.toNewest();
    const newest = channel.messages
      .get()
      .findLast(({ isMine, isDeleted, pending }) => !isMine && !isDeleted && !pending);
    if (newest !== undefined) return channel.markUnread(newest.key);
    tell(`No one else has posted there ${channel.hasOlder.get() ? "lately" : "yet"}.`);
  });
}

/** A mark covers what one device wrote: who jumps to the end has not read those who said nothing there. */
export function markAllRead(space: Space, id: DocumentId): void {
  inChannel([{ space, id }], id, async (channel) => {
    await channel.markAllRead();
    announce("Marked as read");
  });
}

function inChannel(
  parts: readonly ChannelPart[],
  id: DocumentId,
  act: (channel: OpenChannel) => Promise<void>,
): void {
  forgetPlace(id);
  const opened = async () => {
    const shown = openChannels.get().find((each) => each.id === id);
    if (shown !== undefined) return act(shown);
    const channel = await openTimeline(parts);
    return act(channel).finally(() => channel.close());
  };
  attempt(opened(), "That could not be saved.");
}

/** The composer turns to a message, by its name. Words of an edit that have to make way can be had back. */
export function turnTo(channel: OpenChannel, kind: WritingKind, message: string): void {
  const { edit } = channel.draft.get();
  if (kind === "edit" && edit?.message === message) return;
  channel.changeDraft(
    kind === "edit" ? { edit: { message } } : { answers: message, edit: undefined },
  );
  if (edit?.text === undefined) return;
  tell("Your edit was not saved.", {
    label: "Resume editing",
    run: () => {
      turnTo(channel, "edit", edit.message);
      channel.changeDraft({ edit });
    },
  });
}

/** Beside the channel: a message with what it answers and what answers it. */
export function showThread(
  channel: OpenChannel,
  message: string,
  setSide: (side: Side) => void,
): void {
  const name = channel.nameOf(message);
  if (name !== undefined) setSide({ kind: "thread", channel: channel.id, message: name });
}
