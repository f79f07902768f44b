/**
 * Lists a space's chats by their last message. Previews are read from the message rows and never
 * stored. An idle conversation stays idle: its summary has the time, and its message is read only
 * when its row is on the page.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, type Observable, sameValue } from "../../platform/observable.ts";
import type { Cancel, CoalescedTask } from "../../platform/scheduler.ts";
import type { ChatList, ChatPage, ChatRow } from "../api/chat-list.ts";
import type { Message } from "../api/chat.ts";
import type { Space } from "../api/space.ts";
import type { Removals } from "../chat/removals.ts";
import { schedulerOf } from "../core/engine-device.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { readLastMessage } from "../messages/last-message.ts";
import type { IdleConversations } from "./idle-conversations.ts";

interface Home extends Pick<Space, "tag" | "channels" | "conversations"> {
  readonly core: SpaceCore;
  readonly removals: Removals;
}

interface Directory {
  readonly all: Observable<readonly Home[]>;
  readonly whole: Promise<void>;
  readonly idle: IdleConversations | undefined;
  space(tag: SpaceTag): Home | undefined;
}

type Chat = Omit<ChatRow, "last">;
type Part = Pick<ChatRow, "space" | "channel">;
type LastMessages = Map<DocumentId, Promise<Message | undefined>>;

/** About one phone screen. */
const pageRows = 10;
const rereadMs = 100;

export class LiveChatList implements ChatList {
  readonly page = new Cell<ChatPage | undefined>(undefined);
  readonly #held: Directory;
  readonly #space: Home;
  readonly #refresh: CoalescedTask;
  /** An idle conversation is keyed by its core, so it is read again when it opens. */
  readonly #cache = new Map<Home | SpaceCore, LastMessages>();
  readonly #cleanups: Cancel[];
  #count = pageRows;
  #isClosed = false;

  constructor(held: Directory, tag: SpaceTag) {
    const space = held.space(tag);
    // Untranslated: an error for programs.
    if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
    this.#held = held;
    this.#space = space;
    const { device } = space.core;
    const scheduler = schedulerOf(device);
    this.#refresh = scheduler.coalesce(
      (run) => scheduler.after(this.page.get() ? rereadMs : 0, run),
      () => device.troubles.attempt("chat list", this.#read()).then(() => {}),
      "chat list",
    );
    this.#cleanups = [space.channels, space.conversations, held.all].map((source) =>
      source.subscribe(() => this.#refresh.request()),
    );
    this.#refresh.request();
  }

  loadMore(): void {
    this.#count += pageRows;
    this.#refresh.request();
  }

  close(): void {
    this.#isClosed = true;
    for (const cleanup of this.#cleanups) cleanup();
  }

  async #read(): Promise<void> {
    await this.#held.whole;
    const timed = await Promise.all(
      chatsOf(this.#space).map(async (chat) => {
        const parts = await Promise.all(
          (chat.conversation?.parts ?? [chat]).map(async (part) => ({
            chat,
            part,
            atMs: await this.#timeOf(part),
          })),
        );
        return parts.reduce((newest, each) => (each.atMs > newest.atMs ? each : newest));
      }),
    );
    const rows = await Promise.all(
      timed
        .toSorted((a, b) => Number(b.chat.pinned) - Number(a.chat.pinned) || b.atMs - a.atMs)
        .slice(0, this.#count)
        .map(async ({ chat, part }) => ({ ...chat, last: await this.#lastIn(part) })),
    );
    const page = { rows, hasMore: timed.length > rows.length };
    if (!sameValue(page, this.page.get())) this.page.set(page);
  }

  async #timeOf(part: Part): Promise<number> {
    const idle = this.#held.idle?.all.get(part.space);
    return idle?.summary.lastAtMs ?? (await this.#lastIn(part))?.atMs ?? 0;
  }

  async #lastIn({ space, channel }: Part): Promise<Message | undefined> {
    if (this.#isClosed) return undefined;
    const idle = this.#held.idle?.all.get(space);
    const home = idle ? undefined : this.#held.space(space);
    const core = home?.core ?? idle?.core();
    if (core === undefined) return undefined;
    const messages = this.#cache.get(home ?? core) ?? this.#watch(core, home);
    const last = messages.get(channel) ?? readLastMessage(core, channel, home?.removals.hidden);
    messages.set(channel, last);
    last.catch(() => messages.delete(channel));
    return last;
  }

  #watch(core: SpaceCore, home: Home | undefined): LastMessages {
    const messages: LastMessages = new Map();
    this.#cache.set(home ?? core, messages);
    // Any change to an idle conversation opens it, including an expiry or a block.
    if (home === undefined) return messages;
    const forget = (document: DocumentId | undefined): void => {
      if (document && messages.delete(document)) this.#refresh.request();
    };
    const forgetAll = (): void => [...messages.keys()].forEach(forget);
    this.#cleanups.push(
      core.onApplied.on((entries) => entries.forEach(({ document }) => forget(document))),
      core.onHollow.on(({ document }) => forget(document)),
      core.onFilled.on(forget),
      core.onMissed.on(forgetAll),
      core.onAnew.on(forgetAll),
      core.membership.subscribe(forgetAll),
      core.rules.version.subscribe(forgetAll),
      home.removals.hidden.subscribe(forgetAll),
    );
    return messages;
  }
}

const chatsOf = ({ tag, channels, conversations }: Home): Chat[] => [
  ...channels
    .get()
    .filter(({ archived, notify }) => !archived && notify !== "left")
    .map((row) => ({ ...row, space: tag, channel: row.id, conversation: undefined })),
  ...conversations
    .get()
    .filter(({ archived, isDuplicate }) => !archived && !isDuplicate)
    .map((row) => ({ ...row, conversation: row })),
];
