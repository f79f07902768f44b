/** Presents a thread's part of a channel's draft as a draft of its own, for the composer. */
import { Cell, derived } from "../../platform/observable.ts";
import type { Draft, Message, OpenChannel, OpenThread } from "../../runtime/api/chat.ts";

export type Drafting = Pick<OpenChannel, "draft" | "draftAbout" | "changeDraft">;

/**
 * The text is stored with the channel's draft. An edit and the chosen parent are in memory only.
 * @param root the name of the thread's first message, which new messages reply to by default.
 */
export function threadDraft(channel: Drafting, thread: OpenThread, root: string): Drafting {
  const chosen = new Cell<Pick<Draft, "answers" | "edit">>({});
  const find = (name: string | undefined): Message | undefined =>
    name === undefined
      ? undefined
      : thread.messages
          .get()
          .find(({ key, isDeleted }) => !isDeleted && thread.nameOf(key) === name);
  return {
    draft: derived([channel.draft, chosen, thread.messages], ({ threads }, { answers, edit }) => ({
      text: threads?.[root] ?? "",
      answers: find(answers) ? answers : root,
      edit: find(edit?.message) && edit,
    })),
    draftAbout: derived(
      [chosen, thread.messages],
      ({ answers, edit }) => find(edit?.message) ?? find(answers),
    ),
    changeDraft({ text, ...others }): void {
      chosen.set({ ...chosen.get(), ...others });
      if (text === undefined) return;
      const all = Object.entries({ ...channel.draft.get().threads, [root]: text });
      const filled = all.filter(([, each]) => each !== "");
      channel.changeDraft({ threads: filled.length > 0 ? Object.fromEntries(filled) : undefined });
    },
  };
}
