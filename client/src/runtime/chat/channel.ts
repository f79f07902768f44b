/**
 * A channel that is open in this tab. It connects the parts that load, write and show a window (a
 * contiguous range) of messages in memory. A new message shows at once, as unsaved until it is
 * committed. Amendments are the edits, deletions, reactions and pins of a message.
 */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import type { Fact } from "@skein/shared/crdt/op/amendment.ts";
import type { Message as StoredMessage } from "@skein/shared/crdt/op/channel.ts";
import { keyOfId } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import {
  type Draft,
  type Message,
  type MessageInfo,
  type OpenChannel,
  type PostResult,
  type Receipt,
  stampOfName,
} from "./api.ts";
import { ChannelAmendments } from "../messages/channel-amendments.ts";
import { AwaitedHistory } from "./awaited-history.ts";
import { messageSince } from "./channel-dates.ts";
import { ChannelDraft, draftTargetOf, stampsOf } from "./channel-draft.ts";
import { ChannelLoader } from "./channel-loader.ts";
import { ChannelPages } from "./channel-pages.ts";
import { ChannelReceipts } from "./channel-receipts.ts";
import type { Ticks } from "./last-ticks.ts";
import { ChannelWindow, type ChannelHost } from "./channel-window.ts";
import { ChannelWriter } from "./channel-writer.ts";
import { StoredDraft } from "./draft.ts";
import { FirstUnread, type ReadState } from "../unread/first-unread.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { type WindowRow, MessageViews, nameOfStamp } from "../messages/message-views.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";

export interface ChannelOptions {
  readonly space: Space;
  readonly core: SpaceCore;
  readonly channel: DocumentId;
  /** Loads only the message that `reach` asks for, and no first page, draft or pins. */
  readonly isSparse?: boolean;
  readonly reading: ReadState;
  readonly lastTicks?: Ticks;
}

export class LiveChannel implements OpenChannel {
  readonly id: DocumentId;
  readonly messages: Observable<readonly Message[]>;
  readonly pinned: Observable<readonly Message[]>;
  readonly hasOlder: Observable<boolean>;
  readonly hasNewer: Observable<boolean>;
  readonly olderComing: Observable<boolean>;
  readonly firstUnread: Observable<string | undefined>;
  readonly draft: Observable<Draft>;
  readonly draftAbout: Observable<Message | undefined>;

  readonly #options: ChannelOptions;
  readonly #window = new ChannelWindow();
  readonly #amendments: ChannelAmendments;
  readonly #views: MessageViews;
  readonly #rows = new Cell<readonly WindowRow[]>([]);
  readonly #hasOlder = new Cell(true);
  readonly #hasNewer = new Cell(false);
  readonly #pages: ChannelPages;
  readonly #receipts: ChannelReceipts;
  readonly #unread: FirstUnread;
  readonly #draft: StoredDraft;
  readonly #unsubscribers: (() => void)[] = [];
  readonly #writer: ChannelWriter;
  readonly #channelDraft: ChannelDraft;
  readonly #loader: ChannelLoader;
  #closed = false;

  /** @param isPreview do not wait for the space's members to load; see preview-channel.ts. */
  static async open(options: ChannelOptions, isPreview = false): Promise<LiveChannel> {
    const { core, channel } = options;
    const live = new LiveChannel(options);
    // The constructor has subscribed, so a message applied meanwhile comes twice. It is kept once.
    if (!isPreview) await core.ready;
    if (options.isSparse) {
      live.#window.prepend({ messages: [], hasMore: true });
      return live;
    }
    await core.know([{ kind: "read", document: channel }]);
    await live.#loader.begin();
    // Each pin may need its own database read, so pins load after the list is shown.
    void Promise.all([core.ready, core.device.shown]).then(() =>
      core.device.scheduler.after(0, () => live.#loader.loadReferenced([])),
    );
    return live;
  }

  private constructor(options: ChannelOptions) {
    const { space, core, channel } = options;
    this.#options = options;
    this.id = channel;
    const { troubles, platform, tabs } = core.device;
    this.#draft = StoredDraft.of(core, channel);
    this.draft = this.#draft.now;
    this.hasOlder = this.#hasOlder;
    this.hasNewer = this.#hasNewer;
    this.#unread = new FirstUnread(core, channel, options.reading);
    this.firstUnread = this.#unread.key;
    this.#amendments = new ChannelAmendments(core, channel);
    this.#views = new MessageViews(core, this.#amendments, space.removals.hidden);
    const host: ChannelHost = {
      core,
      channel,
      window: this.#window,
      amendments: this.#amendments,
      views: this.#views,
      keyHere: (message: string) => this.#keyHere(message),
      isClosed: () => this.#closed,
      inBackground: (reading: Promise<unknown>) => this.#inBackground(reading),
      onChanged: () => this.#changed(),
    };
    this.#receipts = new ChannelReceipts({
      core,
      channel,
      faults: space.outbox.faults,
      rows: this.#rows,
      changed: this.#amendments.version,
      message: (key) => this.#window.message(key),
      files: (message) => this.#amendments.filesOf(message),
      changes: (message) => this.#amendments.of(message).changes,
      lastTicks: options.lastTicks,
    });
    this.#pages = new ChannelPages({
      ...host,
      onLeft: () => this.#forgetOthers(),
      isHidden: (message) =>
        this.#amendments.isRefused(message) && core.memberOf(message.id.replica) !== core.me,
      onWanted: () => space.want(channel),
    });
    this.#writer = new ChannelWriter(options, {
      ...host,
      draft: this.#draft,
      stored: (message) => this.#stored(message),
      changeDraft: (change) => this.changeDraft(change),
      showNewest: () => this.#inBackground(this.toNewest()),
    });
    const sources = [
      this.#rows,
      core.membership,
      core.registersVersion,
      this.#amendments.version,
      space.removals.hidden,
    ] as const;
    const isSame = (before: readonly Message[], after: readonly Message[]) =>
      before.length === after.length && before.every((message, at) => message === after[at]);
    const standing = (messages: readonly Message[]) => this.#views.standing(messages);
    const rewordings = new Cell(0);
    const rewording = core.device.scheduler.timer();
    this.messages = derived(
      [...sources, rewordings],
      (rows) => {
        const messages = standing(rows.map((row) => this.#views.of(row)));
        const dueMs = messages.find(({ rewordsAtMs }) => rewordsAtMs)?.rewordsAtMs;
        if (dueMs !== undefined)
          rewording.start(dueMs - core.device.env.clock.now(), () =>
            rewordings.set(rewordings.get() + 1),
          );
        return messages;
      },
      isSame,
    );
    const history = new AwaitedHistory(space.sync, this.messages);
    void core.ready.then(() => history.opened(core.catchUp.isArriving));
    this.olderComing = derived(
      [this.#pages.olderComing, this.#hasOlder, history.isAwaited],
      (isPending, hasOlder, isAwaited) => isPending || (isAwaited && !hasOlder),
    );
    const pinned = () => standing(this.#views.pinned(this.#window.rows));
    this.pinned = derived(sources, pinned, isSame);
    this.draftAbout = derived([...sources, this.draft], (rows) => {
      const stamp = draftTargetOf(this.draft.get());
      const message = stamp && this.#views.named(stamp, rows);
      return message && standing([message])[0];
    });
    this.#channelDraft = new ChannelDraft(core, this.#draft, { ...host, about: this.draftAbout });
    this.#loader = new ChannelLoader({
      ...host,
      pages: this.#pages,
      unread: this.#unread,
      draft: this.#channelDraft,
    });
    const readDraft = () => this.#inBackground(this.#channelDraft.read());
    this.#unsubscribers.push(
      this.#draft.open(),
      () => rewording.cancel(),
      this.draftAbout.subscribe(() => {
        if (this.draftAbout.get()?.isDeleted === true) this.#draft.endEdit();
      }),
      // A change of permissions can invalidate an unpin, and so bring back a pin whose message was
      // never loaded.
      core.rules.version.subscribe(() => this.#loader.loadReferenced([])),
      core.vector.subscribe(() => history.untilAnnounced(core.onApplied)),
      core.onArriving.on((entry) => this.#loader.applied([entry])),
      core.onApplied.on((entries) => this.#loader.applied(entries)),
      core.onErased.on((entry) => this.#inBackground(this.#loader.removeEntry(entry))),
      core.onAnew.on(() => {
        this.#window.beginAnew();
        this.#amendments.beginAnew();
        this.#changed();
      }),
      core.onMissed.on(() => {
        const reading = this.#amendments.reads.run((read) => this.#loader.readNewest(read));
        void troubles.attempt(`channel ${channel}`, history.whileReading(reading));
      }),
      core.onFilled.on((document) => {
        if (document !== channel) return;
        this.#loader.filled();
        if (draftTargetOf(this.draft.get()) && !this.draftAbout.get()) readDraft();
      }),
      // Another tab may have this channel open, so reload the draft on focus and store it on blur.
      platform.page.active.subscribe(() => {
        if (platform.page.active.get()) readDraft();
        else this.#draft.keep();
      }),
      tabs.on("draft", (event) => {
        if (event.space === core.tag && event.channel === channel) readDraft();
      }),
      platform.page.onHide(() => this.#draft.leave()),
    );
  }

  loadOlder(): Promise<void> {
    return this.#whenLoaded(() => (this.#closed ? Promise.resolve() : this.#pages.older()));
  }

  loadNewer(): Promise<void> {
    return this.#whenLoaded(() => (this.#closed ? Promise.resolve() : this.#pages.newer()));
  }

  toNewest(): Promise<void> {
    return this.#whenLoaded(() => this.#pages.newest());
  }

  async reach(message: string): Promise<string | undefined> {
    const here = this.#keyHere(message);
    if (here !== undefined) return here;
    const { core, isSparse } = this.#options;
    await core.ready;
    const stamp = stampOfName(message);
    // In a forked log, the neighbours can include a second message of this name.
    if (isSparse && stamp && core.logsOf(stamp.id.replica).length === 1) {
      await this.#pages.only(stamp);
      if (this.#keyHere(message) !== undefined) return this.#keyHere(message);
    }
    const stored = await this.#stored(message);
    if (stored === undefined) {
      this.#options.space.want(this.id);
      return undefined;
    }
    await this.#pages.around(orderKey(stored));
    return this.#keyHere(message);
  }

  async reachDay(atMs: number): Promise<string | undefined> {
    const { space, core, channel } = this.#options;
    const stored = await messageSince(core, channel, atMs);
    if (stored === undefined) space.want(channel);
    return stored && this.reach(nameOfStamp(this.#amendments.stampOf(stored)));
  }

  nameOf(message: string): string | undefined {
    const stored = this.#window.message(message);
    return stored && this.#views.nameOf(stored);
  }

  /**
   * Finds a message by its row key or its stable name, which is the same on every device. A name
   * also finds messages outside the window.
   */
  async #stored(message: string): Promise<StoredMessage | undefined> {
    const here = this.#window.message(this.#keyHere(message) ?? "");
    if (here !== undefined) return here;
    const stamp = stampOfName(message);
    if (stamp !== undefined) return this.#amendments.find(stamp);
    return this.#unread.message(message) ?? this.#storedPin(message);
  }

  /** Returns the key of a message in the window, given its key or its stable name. */
  #keyHere(message: string): string | undefined {
    const isMeant = ({ key, stored }: WindowRow) =>
      key === message || (stored !== undefined && this.#views.nameOf(stored) === message);
    return this.#window.rows.find(isMeant)?.key;
  }

  post(
    text: string,
    parentName?: string,
    files: readonly AttachedFile[] = [],
    fact?: Fact,
  ): Promise<PostResult> {
    return this.#write(() => this.#writer.post(text, parentName, files, fact));
  }

  attest(message: string, data: Uint8Array): Promise<void> {
    return this.#write(() => this.#writer.attest(message, data));
  }

  edit(message: string, text: string): Promise<PostResult> {
    return this.#write(() => this.#writer.edit(message, text));
  }

  remove(message: string): () => boolean {
    if (this.#options.core.preview?.outline === undefined) return this.#writer.remove(message);
    let undo: (() => boolean) | undefined;
    void this.#write(async () => (undo ??= this.#writer.remove(message)));
    return () => (undo ??= () => true)();
  }

  removeLeft(message: string): Promise<void> {
    return this.#writer.removeLeft(message);
  }

  react(message: string, emoji: string, given: boolean): Promise<void> {
    return this.#write(() => this.#writer.react(message, emoji, given));
  }

  pin(message: string, pinned: boolean): Promise<void> {
    const stored = this.#window.message(message) ?? this.#storedPin(message);
    return stored === undefined
      ? Promise.resolve()
      : this.#write(() => this.#writer.amend(stored, pinned ? "pin" : "unpin"));
  }

  receipt(message: string): Observable<Receipt> {
    return this.#receipts.receipt(message);
  }

  info(message: string): Observable<MessageInfo> {
    return this.#receipts.info(message);
  }

  markRead(message: string): void {
    const stored = this.#window.message(message);
    if (stored === undefined) return;
    const { core } = this.#options;
    const kept = core.preview?.outline ? core.ready : core.entries.arrivals.untilKept(stored.id);
    // Wait until the message is durable. Its sender treats a read receipt as proof of delivery.
    if (kept !== undefined) return void kept.then(() => this.markRead(message));
    if (!this.#unread.read(stored)) return;
    this.#options.space.readReporter.read(this.id, new Map([[stored.id.replica, stored.id.seq]]));
  }

  async markAllRead(): Promise<void> {
    const vector = await this.#whenLoaded(() => this.#unread.readAll());
    this.#options.space.readReporter.read(this.id, vector);
  }

  async markUnread(message: string): Promise<void> {
    const stored = this.#window.message(message);
    if (stored !== undefined) await this.#write(() => this.#unread.mark(message, stored));
  }

  typing(): void {
    this.#writer.setTyping(true);
  }

  changeDraft(change: Partial<Draft>): void {
    this.#channelDraft.change(change);
  }

  close(): void {
    if (this.#closed) return;
    this.#draft.keep();
    this.#closed = true;
    for (const undo of this.#unsubscribers) undo();
    this.#writer.setTyping(false);
  }

  #whenLoaded<T>(action: () => Promise<T>): Promise<T> {
    const { preview, ready } = this.#options.core;
    return preview?.outline ? ready.then(action) : action();
  }

  /** Writes once the members are loaded. Until then it is unsaved, so closing the page warns. */
  #write<T>(action: () => Promise<T>): Promise<T> {
    const { preview, ready, device } = this.#options.core;
    if (preview?.outline === undefined) return action();
    device.troubles.startSaving(action);
    return ready.then(action).finally(() => device.troubles.finishSaving(action));
  }

  /** Drops cached state for messages that have left the window. */
  #forgetOthers(): void {
    const { rows } = this.#window;
    const here = new Set(rows.map(({ key }) => key));
    this.#views.keep(here);
    this.#receipts.keep(here);
    const { edit, answers } = this.draft.get();
    const names = [edit?.message, answers, ...this.#options.space.removals.hidden.get()];
    const needed = [...stampsOf(names), ...this.#views.answering.values()];
    this.#amendments.keep(this.#window.messages, needed);
  }

  /** Reports a failed background read as a storage problem. */
  #inBackground(reading: Promise<unknown>): void {
    const { troubles } = this.#options.core.device;
    reading.catch((error: unknown) => troubles.storage(`channel ${this.id}`, error));
  }

  #changed(): void {
    if (this.#closed) return;
    this.#hasOlder.set(this.#window.hasOlder);
    this.#hasNewer.set(this.#window.hasNewer);
    this.#rows.set(this.#window.rows);
  }

  /** A pinned message may be outside the window. */
  #storedPin(message: string): StoredMessage | undefined {
    return this.#amendments.pinned
      .map((stamp) => this.#amendments.named(stamp))
      .find((stored) => stored && keyOfId(stored.id) === message);
  }
}
