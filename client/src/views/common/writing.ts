/** Actions that several chat views share: reply, edit, delete, mark (un)read and open a thread. */
import { createContext, useContext } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { isCallMessage } from "../../model/chat/call-messages.ts";
import type { Message, MessageChannel, OpenChannel } from "../../runtime/chat/api.ts";
import { Cell } from "../../platform/observable.ts";
import type { Side } from "./app-context.ts";
import { announce } from "../../ui/announce.tsx";
import { attempt } from "../../ui/attempt.ts";
import { showNotice } from "../../ui/notices.tsx";
import { forgetPlace } from "./reading-place.ts";

/** The composer's mode. "answer" is a reply. */
export type WritingKind = "answer" | "edit";

export interface Conversing {
  readonly write: (kind: WritingKind, message: Message) => void;
  /** Jumps to a message, given its key or its name (the stable id that replies use). */
  readonly seek: (message: string) => void;
  /** Whether the messages are shown in a thread. `seek` then leads to the channel. */
  readonly isThread?: boolean;
}

export const ConversingContext = createContext<Conversing | undefined>(undefined);

export function useConversing(): Conversing {
  const conversing = useContext(ConversingContext);
  // Untranslated: an error for developers.
  if (conversing === undefined)
    throw new Error("A message must be rendered inside a conversation.");
  return conversing;
}

export const mayChange = ({ isMine, isDeleted, pending }: Message): boolean =>
  isMine && !isDeleted && !pending;

/** Editing a poll would change what people have voted for. The app edits a call's message itself. */
export const mayEdit = (message: Message): boolean =>
  mayChange(message) && !message.poll && !message.statement && !isCallMessage(message.text);

export function removeMessage(channel: MessageChannel, message: Message): void {
  const undo = channel.remove(message.key);
  showNotice(t("Message deleted."), {
    label: t("Undo"),
    run: () => {
      if (!undo()) showNotice(t("Too late to undo. The message was deleted for everyone."));
    },
  });
}

/** A request from the side panel to reply to a message. The channel view consumes it. */
export const replyRequest = new Cell<
  { readonly channel: DocumentId; readonly name: string } | undefined
>(undefined);

/** While a thread is open, the part of the channel's draft that the channel's composer shows. */
export const draftBesideThread: Cell<DraftBesideThread | undefined> = new Cell<
  DraftBesideThread | undefined
>(undefined);

interface DraftBesideThread {
  readonly channel: OpenChannel;
  readonly drafting: Pick<OpenChannel, "draft" | "draftAbout" | "changeDraft">;
}

/** Marks the channel unread from this message on, for this user only. */
export function markUnread(channel: MessageChannel, message: Message): void {
  forgetPlace(channel.id);
  attempt(channel.markUnread(message.key), t("That could not be saved."));
  announce(t("Marked unread from this message"));
}

/** Starts a reply or an edit. If that discards an unfinished edit, a notice offers it back. */
export function startReplyOrEdit(
  channel: Pick<OpenChannel, "draft" | "changeDraft">,
  kind: WritingKind,
  message: string,
): void {
  const { edit } = channel.draft.get();
  if (kind === "edit" && edit?.message === message) return;
  channel.changeDraft(
    kind === "edit" ? { edit: { message } } : { answers: message, edit: undefined },
  );
  if (edit?.text === undefined) return;
  showNotice(t("Your edit was not saved."), {
    label: t("Resume editing"),
    run: () => {
      startReplyOrEdit(channel, "edit", edit.message);
      channel.changeDraft({ edit });
    },
  });
}

export function showThread(
  channel: MessageChannel,
  message: string,
  setSide: (side: Side) => void,
): void {
  const name = channel.nameOf(message);
  if (name !== undefined) setSide({ kind: "thread", channel: channel.id, message: name });
}
