/** Presents a thread's part of a channel's draft as a draft of its own, for the composer. */
import { derived } from "../../platform/observable.ts";
import type { OpenChannel } from "../../runtime/api/chat.ts";

export type Drafting = Pick<OpenChannel, "draft" | "changeDraft">;

/** @param thread the name of the thread's first message, which new messages reply to. */
export const threadDraft = (channel: Drafting, thread: string): Drafting => ({
  draft: derived([channel.draft], ({ threads }) => ({
    text: threads?.[thread] ?? "",
    answers: thread,
  })),
  changeDraft({ text }): void {
    if (text === undefined) return;
    const all = Object.entries({ ...channel.draft.get().threads, [thread]: text });
    const filled = all.filter(([, each]) => each !== "");
    channel.changeDraft({ threads: filled.length > 0 ? Object.fromEntries(filled) : undefined });
  },
});
