/** Splits a channel's stored draft between the channel's composer and that of an open thread. */
import { Cell, derived } from "../../platform/observable.ts";
import type { Draft, Message, OpenChannel, OpenThread } from "../../runtime/chat/api.ts";
import { startReplyOrEdit } from "../common/writing.ts";

export type Drafting = Pick<OpenChannel, "draft" | "draftAbout" | "changeDraft">;

/** `root` is the name of the thread's first message. */
export type ThreadDrafting = Drafting & { readonly root: string };

type Channel = Drafting & Pick<OpenChannel, "messages" | "nameOf">;
type Field = "inThread" | "inChannel";

/**
 * A draft stores one edit, which appears in the composer that started it. After the thread closes
 * or the page reloads, that is the channel's. The thread's chosen parent is in memory only.
 */
export class SplitDraft {
  readonly inThread: ThreadDrafting;
  readonly inChannel: Drafting;
  readonly #channel: Channel;
  /** The name of the message whose edit was started in the thread. */
  readonly #editedInThread = new Cell<string | undefined>(undefined);

  /** @param root the name of the thread's first message, which new messages reply to by default. */
  constructor(channel: Channel, thread: OpenThread, root: string) {
    this.#channel = channel;
    this.inThread = { ...this.#threadPart(thread, root), root };
    this.inChannel = this.#channelPart();
  }

  /** Ends an edit in the thread that has changed nothing. Any other continues in the channel. */
  close(): void {
    if (this.#editIn("inThread")?.text === undefined) this.#changeEdit("inThread", undefined);
  }

  #threadPart(thread: OpenThread, root: string): Drafting {
    const channel = this.#channel;
    const parent = new Cell<string | undefined>(undefined);
    const sources = [channel.draft, this.#editedInThread, parent, thread.messages] as const;
    const find = (name: string | undefined): Message | undefined => findIn(thread, name);
    return {
      draft: derived(sources, ({ threads }) => ({
        text: threads?.[root] ?? "",
        answers: find(parent.get()) ? parent.get() : root,
        edit: this.#editIn("inThread"),
      })),
      draftAbout: derived(sources, () => find(this.#editIn("inThread")?.message ?? parent.get())),
      changeDraft: (change) => {
        if ("answers" in change) parent.set(change.answers);
        if ("edit" in change) this.#changeEdit("inThread", change.edit);
        if (change.text === undefined) return;
        const all = Object.entries({ ...channel.draft.get().threads, [root]: change.text });
        const filled = all.filter(([, each]) => each !== "");
        channel.changeDraft({
          threads: filled.length > 0 ? Object.fromEntries(filled) : undefined,
        });
      },
    };
  }

  #channelPart(): Drafting {
    const channel = this.#channel;
    return {
      draft: derived([channel.draft, this.#editedInThread], (draft) => ({
        ...draft,
        edit: this.#editIn("inChannel"),
      })),
      draftAbout: derived(
        [channel.draft, channel.draftAbout, channel.messages, this.#editedInThread],
        ({ answers }, about) => (this.#editIn("inThread") ? findIn(channel, answers) : about),
      ),
      changeDraft: (change) => {
        const { edit, ...others } = change;
        if ("edit" in change) this.#changeEdit("inChannel", edit);
        channel.changeDraft(others);
      },
    };
  }

  #editIn(field: Field): Draft["edit"] {
    const { edit } = this.#channel.draft.get();
    const isInThread = edit?.message === this.#editedInThread.get();
    return isInThread === (field === "inThread") ? edit : undefined;
  }

  #changeEdit(field: Field, edit: Draft["edit"]): void {
    const isEditing = this.#editIn(field) !== undefined;
    if (edit !== undefined) {
      this.#editedInThread.set(field === "inThread" ? edit.message : undefined);
      // This takes over the other composer's edit of the same message, and offers back any other.
      if (!isEditing) startReplyOrEdit(this.#channel, "edit", edit.message);
    }
    if (isEditing || edit?.text !== undefined) this.#channel.changeDraft({ edit });
  }
}

function findIn(
  list: Pick<OpenThread, "messages" | "nameOf">,
  name: string | undefined,
): Message | undefined {
  if (name === undefined) return undefined;
  return list.messages.get().find(({ key, isDeleted }) => !isDeleted && list.nameOf(key) === name);
}
