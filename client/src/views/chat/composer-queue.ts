/**
 * Holds the messages that were sent from a composer but are not posted yet, usually because the
 * first one waits for its files.
 *
 * Sending takes the text out of the field, so later typing always starts a new message. The stored
 * draft has the queued texts followed by the typed text, one per line. If the queue is abandoned or
 * the tab closes, the field therefore shows everything that was not posted.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { Drafting } from "./thread-draft.ts";

export interface QueuedMessage {
  readonly text: string;
  readonly parentMessage: string | undefined;
  /** The ids of its chosen files, or undefined if some could not be listed yet. */
  readonly files: readonly number[] | undefined;
  /**
   * Resolves with whether the message was posted, and never rejects.
   * @param isWanted returns false once the message must not be posted any more.
   */
  readonly post: (isWanted: () => boolean) => Promise<boolean>;
}

interface Queued {
  readonly messages: readonly QueuedMessage[];
  /** The text in the field. */
  readonly typed: string;
  /** The draft of the composer that was used last. The queue can outlast a composer. */
  readonly drafting: Drafting;
}

const storedText = ({ messages, typed }: Queued): string =>
  [...messages.map(({ text }) => text), typed].filter((text) => text !== "").join("\n");

export class SendQueue {
  readonly state = new Cell<Queued | undefined>(undefined);

  /** Undefined if nothing is queued, or if the draft was changed elsewhere, as in another tab. */
  in(drafting: Drafting): Queued | undefined {
    const queued = this.state.get();
    return queued && storedText(queued) === drafting.draft.get().text ? queued : undefined;
  }

  /** Stores the text of the field. */
  type(drafting: Drafting, typed: string): void {
    const queued = this.in(drafting);
    if (queued) return this.#store({ ...queued, typed, drafting });
    this.state.set(undefined);
    drafting.changeDraft({ text: typed });
  }

  /** Empties the field, and posts its message after those that are already queued. */
  send(drafting: Drafting, message: QueuedMessage): void {
    const earlier = this.in(drafting)?.messages ?? [];
    this.state.set({ messages: [...earlier, message], typed: "", drafting });
    if (earlier.length === 0) void this.#post(message);
  }

  async #post(message: QueuedMessage): Promise<void> {
    const current = (): Queued | undefined => {
      const queued = this.state.get();
      return queued?.messages[0] === message ? this.in(queued.drafting) : undefined;
    };
    const isPosted = await message.post(() => current() !== undefined);
    if (this.state.get()?.messages[0] !== message) return;
    const queued = current();
    if (!isPosted || !queued) return this.state.set(undefined);
    const messages = queued.messages.slice(1);
    // Keep a reply that was started meanwhile.
    const { answers } = queued.drafting.draft.get();
    this.#store({ ...queued, messages }, answers === message.parentMessage);
    if (messages[0]) await this.#post(messages[0]);
  }

  #store(queued: Queued, endsReply = false): void {
    this.state.set(queued.messages.length > 0 ? queued : undefined);
    queued.drafting.changeDraft({
      text: storedText(queued),
      ...(endsReply && { answers: undefined }),
    });
  }
}

/** The queues by space, channel and thread. */
const queues = new Map<string, SendQueue>();

export const sendQueueOf = (space: SpaceTag, channel: DocumentId, thread = ""): SendQueue =>
  getOrInsert(queues, `${space}/${channel}/${thread}`, () => new SendQueue());
