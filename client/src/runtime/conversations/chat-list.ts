/**
 * Lists the chats of one space or of all by their last message. Previews are read from the message
 * rows and never stored. An idle conversation stays idle: its summary has the time, and its message
 * is read only when its row is on the page.
 */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell, derived, each, type Observable, sameValue } from "../../platform/observable.ts";
import type { Cancel, CoalescedTask } from "../../platform/scheduler.ts";
import type { ChatList, ChatPage, ChatRow, ChatScope } from "./chat-list-api.ts";
import { inboxSpaces } from "../api/inbox.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import { type ChatPreview, ChatPreviews } from "./chat-previews.ts";

type Chat = Omit<ChatRow, keyof ChatPreview>;
type Part = Pick<ChatRow, "space" | "channel">;

interface TimedChat {
  readonly chat: Chat;
  /** Of a merged conversation, the part with the newest message. */
  readonly part: Part;
  readonly atMs: number;
}

/** About one phone screen. */
const pageRows = 10;
const rereadMs = 100;

export class LiveChatList implements ChatList {
  readonly page = new Cell<ChatPage | undefined>(undefined);
  readonly #held: OpenSpaces;
  readonly #spaces: Observable<readonly Space[]>;
  readonly #refresh: CoalescedTask;
  /** An idle conversation is keyed by its core, so it is read again when it opens. */
  readonly #previews = new Map<Space | SpaceCore, ChatPreviews>();
  readonly #cleanups: Cancel[];
  #count = pageRows;
  #isClosed = false;

  constructor(held: OpenSpaces, tag: SpaceTag, scope: ChatScope = "space") {
    const space = held.space(tag);
    // Untranslated: an error for programs.
    if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
    this.#held = held;
    this.#spaces =
      scope === "space"
        ? new Cell([space])
        : inboxSpaces({ spaces: held.summaries, space: (other) => held.space(other) }, tag);
    const { device } = space.core;
    const { scheduler } = device;
    this.#refresh = scheduler.coalesce(
      (run) => scheduler.after(this.page.get() ? rereadMs : 0, run),
      () => device.troubles.attempt("chat list", this.#read()).then(() => {}),
      "chat list",
    );
    const rows = each(
      this.#spaces,
      ({ chat: { channels }, conversations: { rows: conversations } }) =>
        derived([channels, conversations], (...lists) => lists),
    );
    this.#cleanups = [rows, held.all].map((source) =>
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
    for (const previews of this.#previews.values()) previews.close();
  }

  async #read(): Promise<void> {
    await this.#held.whole;
    const spaces = this.#spaces.get();
    const chats = spaces.flatMap((space) => chatsOf(space, spaces.length === 1));
    const timed = await Promise.all(chats.map((chat) => this.#timed(chat)));
    const rows = await Promise.all(
      timed
        .toSorted((a, b) => Number(b.chat.pinned) - Number(a.chat.pinned) || b.atMs - a.atMs)
        .slice(0, this.#count)
        .map((chat) => this.#rowOf(chat)),
    );
    const page = { rows, hasMore: timed.length > rows.length };
    if (!sameValue(page, this.page.get())) this.page.set(page);
  }

  async #timed(chat: Chat): Promise<TimedChat> {
    const parts = await Promise.all(
      (chat.conversation?.parts ?? [chat]).map(async (part) => {
        const stored = this.#held.idleConversations?.all.get(part.space)?.summary.lastAtMs;
        const atMs = stored ?? (await this.#previewsOf(part)?.lastAtMs(part.channel)) ?? 0;
        return { chat, part, atMs };
      }),
    );
    return parts.reduce((newest, part) => (part.atMs > newest.atMs ? part : newest));
  }

  async #rowOf({ chat, part }: TimedChat): Promise<ChatRow> {
    // Only an open conversation knows whether anyone received a message before all others left.
    if (chat.conversation?.isDeserted === true) this.#held.idleConversations?.wake(part.space);
    const [preview, draft] = await Promise.all([
      this.#previewsOf(part)?.read(part.channel),
      this.#previewsOf(chat)?.draft(chat.channel),
    ]);
    return { ...chat, last: undefined, ...preview, draft };
  }

  #previewsOf({ space }: Part): ChatPreviews | undefined {
    if (this.#isClosed) return undefined;
    const idle = this.#held.idleConversations?.all.get(space);
    const home = idle ? undefined : this.#held.space(space);
    const core = home?.core ?? idle?.core();
    if (core === undefined) return undefined;
    return getOrInsert(
      this.#previews,
      home ?? core,
      () => new ChatPreviews(core, home, () => this.#refresh.request()),
    );
  }
}

/**
 * @param isOnlySpace pins for everyone apply only in the list of their own space. Otherwise other
 * people would decide what is at the top of the user's inbox.
 */
const chatsOf = (
  { tag, chat: { channels }, conversations: { rows: conversations } }: Space,
  isOnlySpace: boolean,
): Chat[] => [
  ...channels
    .get()
    .filter(({ archived, notify }) => !archived && notify !== "left")
    .map((row) => ({
      ...row,
      pinned: row.isPinnedForMe === true || (isOnlySpace && row.pinned),
      workspace: tag,
      space: tag,
      channel: row.id,
      conversation: undefined,
    })),
  ...conversations
    .get()
    .filter(({ archived, isDuplicate }) => !archived && !isDuplicate)
    .map((row) => ({ ...row, workspace: tag, conversation: row })),
];
