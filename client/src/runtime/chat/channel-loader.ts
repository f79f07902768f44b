/** Fills an open channel's window, and updates it as log entries are applied or erased. */
import { postOf } from "@skein/shared/chat/post.ts";
import type { OpId, Stamp } from "@skein/shared/crdt/crdt.ts";
import { type Message as StoredMessage, messageOf } from "@skein/shared/crdt/op/channel.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { applyMax } from "@skein/shared/device/applying.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { MessageRecord } from "@skein/shared/read-models/message-rows.ts";
import type { ChannelAmendments } from "../messages/channel-amendments.ts";
import type { Read } from "../messages/channel-reads.ts";
import { expiresMs } from "../messages/message-views.ts";
import type { FirstUnread } from "../unread/first-unread.ts";
import type { ChannelDraft } from "./channel-draft.ts";
import { type ChannelPages, firstPage } from "./channel-pages.ts";
import type { ChannelWindow, ChannelHost } from "./channel-window.ts";

/** The number of read messages that are loaded above the first unread one. */
const unreadContext = 20;
/** A late message can sort among older ones. If it is the first unread, this many more load. */
const unreadPage = 500;
/** The number of recent messages that fit on the smallest screen. */
const inViewMessages = 6;
/** Beyond the window's end, cached replies, files and amendments are dropped this often. */
const pruneEveryOperations = 1_000;

interface LoaderHost extends ChannelHost {
  readonly pages: ChannelPages;
  readonly unread: FirstUnread;
  readonly draft: ChannelDraft;
}

export class ChannelLoader {
  readonly #host: LoaderHost;
  readonly #window: ChannelWindow;
  readonly #amendments: ChannelAmendments;
  readonly #pages: ChannelPages;
  readonly #unread: FirstUnread;
  #unprunedOperations = 0;

  constructor(host: LoaderHost) {
    this.#host = host;
    this.#window = host.window;
    this.#amendments = host.amendments;
    this.#pages = host.pages;
    this.#unread = host.unread;
  }

  async begin(): Promise<void> {
    const [unread] = await Promise.all([
      this.#unread.find(),
      this.#host.draft.read(),
      this.#pages.older(firstPage),
      this.#amendments.readPins(),
    ]);
    const more = unread.length + unreadContext - firstPage;
    if (more > 0) await this.#pages.older(more);
    const [first] = unread;
    if (first === undefined) return;
    const { oldest, hasOlder } = this.#window;
    if (hasOlder && oldest !== undefined && oldest > orderKey(first))
      await this.#pages.older(unreadPage);
    this.#unread.begin(unread.find((message) => this.#isReadable(message)));
  }

  async #findUnread(): Promise<void> {
    const first = (await this.#unread.find()).find((message) => this.#isReadable(message));
    // The user may have marked a message as unread meanwhile.
    if (this.#unread.key.get() === undefined) this.#unread.begin(first);
  }

  /** Also checks the expiry time, because a message can be expired before it is erased. */
  #isReadable(message: StoredMessage): boolean {
    const { core } = this.#host;
    const amended = this.#amendments.of(message);
    const untilMs = expiresMs(core, amended) ?? Infinity;
    const isHidden =
      this.#amendments.isRefused(message) ||
      core.rules.isBlocked(core.memberOf(message.id.replica));
    return !amended.isDeleted && !isHidden && untilMs > core.device.env.clock.now();
  }

  applied(entries: readonly ReadyEntry[]): void {
    let news = false;
    const named: (Stamp | undefined)[] = [];
    const about = this.#host.draft.target;
    for (const entry of entries) {
      if (entry.document !== this.#host.channel) continue;
      this.#amendments.addEntry(entry);
      this.#unprunedOperations += entry.operations.length;
      for (const message of messagesOf(entry)) {
        this.#amendments.came(message);
        named.push(this.#amendments.of(message).answers);
        if (message.lamport === about?.lamport) named.push(about);
        const isHere = this.#window.add(message);
        if ((isHere || this.#window.isOlder(message)) && !this.#amendments.isRefused(message)) {
          this.#unread.came(message, this.#window.isAmongNewest(message, inViewMessages));
        }
        news ||= isHere;
      }
    }
    this.loadReferenced(named.filter((stamp) => stamp !== undefined));
    if (news) this.#host.onChanged();
    if (!this.#window.hasNewer || this.#unprunedOperations < pruneEveryOperations) return;
    this.#unprunedOperations = 0;
    this.#host.inBackground(this.#pages.prune());
  }

  /** Removes an entry that was erased or cancelled. */
  async removeEntry({ replica, seq }: Pick<OpId, "replica" | "seq">): Promise<void> {
    this.#host.draft.entryRemoved({ replica, seq });
    this.#amendments.remove(replica, seq);
    const { newest } = this.#window;
    const wasHere = this.#window.remove(replica, seq);
    if (wasHere) this.#host.onChanged();
    const wasFirstUnread = this.#unread.forget(replica, seq);
    // An empty window has no position to continue from, so it is reloaded.
    if (wasHere && newest !== undefined && this.#window.length === 0 && this.#window.hasNewer) {
      await this.#pages.around(newest);
    }
    if (wasFirstUnread) await this.#findUnread();
  }

  /** Called when more history is stored. The first page loads now, and older ones on demand. */
  filled(): void {
    this.#pages.olderComing.set(false);
    this.#readAmendments();
    if (this.#window.rows.length === 0) this.#host.inBackground(this.#reloadNewest());
  }

  /** Catches up on unannounced entries, after a leader tab died or a snapshot was installed. */
  async readNewest(read: Read): Promise<void> {
    const { core, channel } = this.#host;
    const shown = this.#window.messages;
    for (const { id } of await this.#amendments.vanished(shown)) await this.removeEntry(id);
    const page = await core.device.queries.messagesBefore(core.tag, channel, undefined, applyMax);
    const holeTo =
      page.pending && (await core.device.queries.pendingTo(core.tag, channel, page.pending));
    // The logs were reapplied during the read. The stale page would look like a gap, and the
    // reapplied entries may not have been announced either.
    if (read.isVoid) return this.#amendments.reads.run((next) => this.readNewest(next));
    if (this.#window.endBefore(page, holeTo)) {
      if (this.#window.length === 0) return this.#reloadNewest();
      // Keep the window, so that the user keeps their scroll position.
      this.#host.onChanged();
      return this.#readAmendments();
    }
    await this.#amendments.read(page.messages.filter(read.stands));
    const news = page.messages.filter(
      (message) => read.stands(message) && this.#window.add(message),
    );
    if (news.length > 0) this.#host.onChanged();
    this.#readAmendments();
  }

  async #reloadNewest(): Promise<void> {
    await Promise.all([this.#pages.newest(true), this.#readPinned()]);
    if (this.#unread.key.get() === undefined) await this.#findUnread();
  }

  /** Reloads the amendments of all shown messages, because some may have come unannounced. */
  #readAmendments(): void {
    this.#host.inBackground(this.#amendments.readAgain(this.#window.messages));
    this.#host.inBackground(this.#readPinned());
  }

  async #readPinned(): Promise<void> {
    await this.#amendments.readPins();
    await this.#amendments.readNamed(this.#amendments.pinned);
  }

  /** Loads the quoted messages, and those that were pinned since the last call. */
  loadReferenced(quoted: readonly Stamp[]): void {
    const sought = [...quoted, ...this.#amendments.unsoughtPins];
    if (this.#host.isClosed() || sought.length === 0) return;
    this.#host.inBackground(this.#amendments.readNamed(sought, this.#window.messages));
  }
}

export function* messagesOf(entry: ReadyEntry): Generator<MessageRecord> {
  const { replica, seq, lamport, operations, appliedAtMs } = entry;
  for (const [index, operation] of operations.entries()) {
    const post = postOf(operation);
    if (post === undefined) continue;
    yield { ...messageOf({ id: { replica, seq, index }, lamport, op: post }), appliedAtMs };
  }
}
