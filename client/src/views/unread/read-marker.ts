/** Marks seen messages as read, without also marking mentions that the user jumped past. */
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import {
  type ChannelNews,
  type Mention,
  type OpenChannel,
  stampOfName,
} from "../../runtime/chat/api.ts";
import type { Observable } from "../../platform/observable.ts";

/**
 * One instance exists per displayed message list. A read mark covers all of its author's earlier
 * messages. A message seen after a skipped mention is therefore held back until that mention has
 * been seen or is no longer unread.
 */
export class ReadMarker {
  readonly #channel: OpenChannel;
  readonly #news: Observable<readonly ChannelNews[]>;
  /** The newest message that the user jumped to. */
  #jumpedTo: Stamp | undefined;
  /** The unread mentions at the jump, kept since the Unread page looks further back. */
  #mentionsThen: readonly Mention[] = [];
  /** The names (stable ids) of the seen messages. */
  readonly #seen: Set<string | undefined>;
  /** The keys of messages that were seen but not yet marked. */
  readonly #held = new Set<string>();
  readonly #undo: readonly (() => void)[];

  /** @param seen the names of messages already seen in the list. */
  constructor(
    channel: OpenChannel,
    news: Observable<readonly ChannelNews[]>,
    seen: Iterable<string | undefined> = [],
  ) {
    this.#channel = channel;
    this.#news = news;
    this.#seen = new Set(seen);
    this.#undo = [news, channel.messages].map((each) => each.subscribe(() => this.#mark()));
  }

  close(): void {
    for (const undo of this.#undo) undo();
  }

  /** Records a jump to the named message, as from a notification, search result or quote. */
  ledTo(message: string): void {
    const stamp = stampOfName(message);
    if (stamp === undefined) return;
    if (this.#jumpedTo === undefined || compareStamps(this.#jumpedTo, stamp) < 0)
      this.#jumpedTo = stamp;
    this.#mentionsThen = this.#mentions();
  }

  /** Records that the message with this key was seen. */
  saw(message: string): void {
    this.#seen.add(this.#channel.nameOf(message));
    this.#held.add(message);
    this.#mark();
  }

  #mark(): void {
    if (this.#held.size === 0) return;
    const skipped = this.#skippedMentions();
    for (const key of this.#held) {
      const id = stampOfName(this.#channel.nameOf(key) ?? "")?.id;
      // The message left the loaded range, and only loaded messages can be marked. Keep holding it,
      // because it will not be reported as seen again.
      if (id === undefined) continue;
      if (skipped.some((mention) => mention.id.replica === id.replica && mention.id.seq <= id.seq))
        continue;
      this.#held.delete(key);
      this.#channel.markRead(key);
    }
  }

  #skippedMentions(): readonly Stamp[] {
    const ledTo = this.#jumpedTo;
    if (ledTo === undefined) return [];
    return this.#mentions()
      .flatMap(({ message }) => (this.#seen.has(message) ? [] : (stampOfName(message) ?? [])))
      .filter((stamp) => compareStamps(stamp, ledTo) <= 0);
  }

  #mentions(): readonly Mention[] {
    const news = this.#news.get().find(({ channel }) => channel === this.#channel.id);
    if (news?.isMore !== true) return news?.mentions ?? [];
    const all = [...this.#mentionsThen, ...news.mentions];
    return [...new Map(all.map((mention) => [mention.message, mention])).values()];
  }
}
