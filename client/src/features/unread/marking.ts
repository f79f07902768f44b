/** Makes read marks of what somebody has seen, without passing over mentions that they were led past. */
import { compareStamps, type Stamp } from "@skein/shared/crdt/crdt.ts";
import {
  type ChannelNews,
  type Mention,
  type OpenChannel,
  stampOfName,
} from "../../runtime/api/chat.ts";
import type { Observable } from "../../platform/observable.ts";

/**
 * One for as long as a list of the channel is shown. A mark covers all that its author wrote before, so what is seen
 * behind a mention that was passed is marked only once that has been seen too, or is unread no more.
 */
export class Marking {
  readonly #channel: OpenChannel;
  readonly #news: Observable<readonly ChannelNews[]>;
  /** The newest message to which somebody was led. */
  #ledTo: Stamp | undefined;
  /** As they were known then. In the list of what is new they are looked for further back than elsewhere. */
  #mentionsThen: readonly Mention[] = [];
  /** By their names. */
  readonly #seen: Set<string | undefined>;
  /** Seen and not marked, by their keys. */
  readonly #held = new Set<string>();
  readonly #undo: readonly (() => void)[];

  /** @param seen names of what was seen in the list before. */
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

  /** From anywhere: a notification, search, a quote. @param message by its name. */
  ledTo(message: string): void {
    const stamp = stampOfName(message);
    if (stamp === undefined) return;
    if (this.#ledTo === undefined || compareStamps(this.#ledTo, stamp) < 0) this.#ledTo = stamp;
    this.#mentionsThen = this.#mentions();
  }

  /** @param message by its key. */
  saw(message: string): void {
    this.#seen.add(this.#channel.nameOf(message));
    this.#held.add(message);
    this.#mark();
  }

  #mark(): void {
    if (this.#held.size === 0) return;
    const passed = this.#passed();
    for (const key of this.#held) {
      const id = stampOfName(this.#channel.nameOf(key) ?? "")?.id;
      // The channel has moved on, and marks only what it shows. Nobody tells again that it was seen.
      if (id === undefined) continue;
      if (passed.some((its) => its.id.replica === id.replica && its.id.seq <= id.seq)) continue;
      this.#held.delete(key);
      this.#channel.markRead(key);
    }
  }

  #passed(): readonly Stamp[] {
    const ledTo = this.#ledTo;
    if (ledTo === undefined) return [];
    return this.#mentions()
      .flatMap(({ message }) => (this.#seen.has(message) ? [] : (stampOfName(message) ?? [])))
      .filter((stamp) => compareStamps(stamp, ledTo) <= 0);
  }

  /** Those that are unread. */
  #mentions(): readonly Mention[] {
    const news = this.#news.get().find(({ channel }) => channel === this.#channel.id);
    if (news?.isMore !== true) return news?.mentions ?? [];
    const all = [...this.#mentionsThen, ...news.mentions];
    return [...new Map(all.map((mention) => [mention.message, mention])).values()];
  }
}
