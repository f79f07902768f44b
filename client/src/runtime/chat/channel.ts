/**
 * A channel that is open in this tab. It holds a window (a contiguous range) of messages in memory
 * and updates it as log entries are applied. A new message shows at once, as unsaved until it is
 * committed. Amendments are the edits, deletions, reactions and pins of a message.
 */
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import { orderKey } from "@skein/shared/crdt/order-key.ts";
import { type Message as StoredMessage, messageOf } from "@skein/shared/crdt/op/channel.ts";
import type { MessageRecord } from "@skein/shared/read-models/message-rows.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { keyOfId, type OpId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { applyMax } from "@skein/shared/device/applying.ts";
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
import { ChannelPages, firstPage } from "./channel-pages.ts";
import { ChannelReceipts } from "./channel-receipts.ts";
import type { Read } from "../messages/channel-reads.ts";
import { ChannelWindow } from "./channel-window.ts";
import { ChannelWriter } from "./channel-writer.ts";
import { isEditOf, StoredDraft } from "./draft.ts";
import { FirstUnread, type ReadState } from "../unread/first-unread.ts";
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import { type WindowRow, expiresMs, MessageViews, nameOfStamp } from "../messages/message-views.ts";
import type { Removals } from "./removals.ts";
import type { SendingFaults } from "../outbox/sending-faults.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The number of read messages that are loaded above the first unread one. */
const unreadContext = 20;
/** A late message can sort among older ones. If it is the first unread, this many more load. */
const unreadPage = 500;
/** The number of recent messages that fit on the smallest screen. */
const inViewMessages = 6;
/** Beyond the window's end, cached replies, files and amendments are dropped this often. */
const pruneEveryOperations = 1_000;

export interface ChannelOptions {
  readonly core: SpaceCore;
  readonly channel: DocumentId;
  /** Loads only the message that `reach` asks for, and no first page, draft or pins. */
  readonly isSparse?: boolean;
  readonly faults: Observable<SendingFaults>;
  /** The lifetime of new messages in days. 0 means unlimited. */
  readonly staysDays: () => number;
  /** Resolves once `staysDays` is current. Undefined if it already is. */
  readonly catchUpCatalog?: () => Promise<void> | undefined;
  readonly reading: ReadState;
  /** Deletions in their undo period. The space owns them, so they outlive this channel. */
  readonly removals: Removals;
  readonly onRead: (vector: ReadonlyMap<ReplicaId, number>) => void;
  readonly onTyping: (typing: boolean) => void;
  /** Called when the message with these files is committed. */
  readonly onFilesSent: (files: readonly AttachedFile[]) => void;
  /** Cancels an unsent message. Returns false if others may already have it. */
  readonly takeBack: (message: OpId) => Promise<boolean>;
  /** Called to give priority to needed messages that are still downloading. */
  readonly onWanted: () => void;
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
  #unprunedOperations = 0;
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
    await live.#begin();
    // Each pin may need its own database read, so pins load after the list is shown.
    void Promise.all([core.ready, core.device.shown]).then(() =>
      core.device.scheduler.after(0, () => live.#loadReferenced([])),
    );
    return live;
  }

  private constructor(options: ChannelOptions) {
    const { core, channel } = options;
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
    this.#views = new MessageViews(core, this.#amendments, options.removals.hidden);
    this.#receipts = new ChannelReceipts({
      core,
      channel,
      faults: options.faults,
      rows: this.#rows,
      changed: this.#amendments.version,
      message: (key) => this.#window.message(key),
      files: (message) => this.#amendments.filesOf(message),
      changes: (message) => this.#amendments.of(message).changes,
    });
    this.#pages = new ChannelPages({
      core,
      channel,
      window: this.#window,
      amendments: this.#amendments,
      onChanged: () => this.#changed(),
      onLeft: () => this.#forgetOthers(),
      isHidden: (message) =>
        this.#amendments.isRefused(message) && core.memberOf(message.id.replica) !== core.me,
      onWanted: options.onWanted,
    });
    this.#writer = new ChannelWriter(options, {
      window: this.#window,
      amendments: this.#amendments,
      views: this.#views,
      draft: this.#draft,
      keyHere: (message) => this.#keyHere(message),
      stored: (message) => this.#stored(message),
      isClosed: () => this.#closed,
      changeDraft: (change) => this.changeDraft(change),
      showNewest: () => this.#inBackground(this.toNewest()),
      onChanged: () => this.#changed(),
    });
    this.olderComing = this.#pages.olderComing;
    const sources = [
      this.#rows,
      core.membership,
      core.registersVersion,
      this.#amendments.version,
      options.removals.hidden,
    ] as const;
    const isSame = (before: readonly Message[], after: readonly Message[]) =>
      before.length === after.length && before.every((message, at) => message === after[at]);
    const standing = (messages: readonly Message[]) => this.#views.standing(messages);
    this.messages = derived(
      sources,
      (rows) => standing(rows.map((row) => this.#views.of(row))),
      isSame,
    );
    const pinned = () => standing(this.#views.pinned(this.#window.rows));
    this.pinned = derived(sources, pinned, isSame);
    this.draftAbout = derived([...sources, this.draft], (rows) => {
      const stamp = draftTargetOf(this.draft.get());
      const message = stamp && this.#views.named(stamp, rows);
      return message && standing([message])[0];
    });
    const readDraft = () => this.#inBackground(this.#readDraft());
    this.#unsubscribers.push(
      this.#draft.open(),
      this.draftAbout.subscribe(() => {
        if (this.draftAbout.get()?.isDeleted === true) this.#draft.endEdit();
      }),
      // A change of permissions can invalidate an unpin, and so bring back a pin whose message was
      // never loaded.
      core.rules.version.subscribe(() => this.#loadReferenced([])),
      core.onArriving.on((entry) => this.#applied([entry])),
      core.onApplied.on((entries) => this.#applied(entries)),
      core.onHollow.on((entry) => this.#inBackground(this.#removeEntry(entry))),
      core.onAnew.on(() => {
        this.#window.beginAnew();
        this.#amendments.beginAnew();
        this.#changed();
      }),
      core.onMissed.on(() => {
        const reading = this.#amendments.reads.run((read) => this.#readNewest(read));
        void troubles.attempt(`channel ${channel}`, reading);
      }),
      core.onFilled.on((document) => {
        if (document !== channel) return;
        this.#filled();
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
      this.#options.onWanted();
      return undefined;
    }
    await this.#pages.around(orderKey(stored));
    return this.#keyHere(message);
  }

  async reachDay(atMs: number): Promise<string | undefined> {
    const { core, channel, onWanted } = this.#options;
    const { messageSince } = await import("./channel-dates.ts");
    const stored = await messageSince(core, channel, atMs);
    if (stored === undefined) onWanted();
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
  ): Promise<PostResult> {
    return this.#write(() => this.#writer.post(text, parentName, files));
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
    const kept = core.preview?.outline ? core.ready : core.untilKept(stored.id);
    // Wait until the message is durable. Its sender treats a read receipt as proof of delivery.
    if (kept !== undefined) return void kept.then(() => this.markRead(message));
    if (!this.#unread.read(stored)) return;
    this.#options.onRead(new Map([[stored.id.replica, stored.id.seq]]));
  }

  async markAllRead(): Promise<void> {
    this.#options.onRead(await this.#whenLoaded(() => this.#unread.readAll()));
  }

  async markUnread(message: string): Promise<void> {
    const stored = this.#window.message(message);
    if (stored !== undefined) await this.#write(() => this.#unread.mark(message, stored));
  }

  typing(): void {
    this.#options.onTyping(true);
  }

  changeDraft(change: Partial<Draft>): void {
    this.#inBackground(this.#readDraftTarget({ ...this.draft.get(), ...change }));
    this.#draft.change(change);
  }

  close(): void {
    if (this.#closed) return;
    this.#draft.keep();
    this.#closed = true;
    for (const undo of this.#unsubscribers) undo();
    this.#options.onTyping(false);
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

  async #begin(): Promise<void> {
    const [unread] = await Promise.all([
      this.#unread.find(),
      this.#readDraft(),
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

  /** Also checks the expiry time, because a message can be expired before it is erased. */
  #isReadable(message: StoredMessage): boolean {
    const { core } = this.#options;
    const amended = this.#amendments.of(message);
    const untilMs = expiresMs(core, amended) ?? Infinity;
    const isHidden =
      this.#amendments.isRefused(message) ||
      core.rules.isBlocked(core.memberOf(message.id.replica));
    return !amended.isDeleted && !isHidden && untilMs > core.device.env.clock.now();
  }

  /** Removes an entry that was erased or cancelled. */
  async #removeEntry({ replica, seq }: Pick<OpId, "replica" | "seq">): Promise<void> {
    this.#followCopy({ replica, seq });
    if (isEditOf(this.#options.core, this.draft.get(), { replica, seq })) this.#draft.endEdit();
    this.#amendments.remove(replica, seq);
    const { newest } = this.#window;
    const wasHere = this.#window.remove(replica, seq);
    if (wasHere) this.#changed();
    const wasFirstUnread = this.#unread.forget(replica, seq);
    // An empty window has no position to continue from, so it is reloaded.
    if (wasHere && newest !== undefined && this.#window.length === 0 && this.#window.hasNewer) {
      await this.#pages.around(newest);
    }
    if (wasFirstUnread) await this.#findUnread();
  }

  /**
   * A message posted before the space's history arrived is cancelled and posted again
   * (early-posts.ts). This points a drafted reply or edit at the copy.
   */
  #followCopy({ replica, seq }: Pick<OpId, "replica" | "seq">): void {
    const { edit, answers } = this.draft.get();
    if (replica !== this.#options.core.log || (edit ?? answers) === undefined) return;
    const own = this.#window.messages.filter(({ id }) => id.replica === replica);
    const old = own.find(({ id }) => id.seq === seq);
    const copy = own.find(
      ({ id, timeMs, text }) => id.seq > seq && timeMs === old?.timeMs && text === old.text,
    );
    if (old === undefined || copy === undefined) return;
    const [from, to] = [this.#views.nameOf(old), this.#views.nameOf(copy)];
    if (edit?.message === from) this.changeDraft({ edit: { ...edit, message: to } });
    if (answers === from) this.changeDraft({ answers: to });
  }

  async #findUnread(): Promise<void> {
    const first = (await this.#unread.find()).find((message) => this.#isReadable(message));
    // The user may have marked a message as unread meanwhile.
    if (this.firstUnread.get() === undefined) this.#unread.begin(first);
  }

  /** Loads the draft, and ends its edit if the message was deleted while the channel was closed. */
  async #readDraft(): Promise<void> {
    await this.#draft.read();
    const { edit, answers } = this.draft.get();
    const stamps = stampsOf([edit?.message, answers]);
    const edited = stampOfName(edit?.message ?? "");
    await this.#amendments.reads.run(async (read) => {
      // Check this first: a message that cannot arrive any more, and is not found afterwards, is
      // certainly gone.
      const mayArrive =
        edited !== undefined && edit?.text !== undefined && (await this.#mayArrive(edited));
      await this.#amendments.readNamed(stamps);
      if (read.isVoid || (mayArrive && this.#amendments.named(edited) === undefined)) return;
      if (this.draftAbout.get()?.isDeleted !== false) this.#draft.endEdit();
    });
  }

  /** Whether the message can still arrive, in a log entry or a part of an applied snapshot. */
  async #mayArrive({ id }: Stamp): Promise<boolean> {
    const { device, tag } = this.#options.core;
    const { vector } = await device.store.applied(tag);
    if (id.seq > (vector.get(id.replica) ?? 0)) return true;
    return (await device.models.pending(tag)).some(({ document }) => document === this.id);
  }

  /** Loads the message that the draft edits or replies to, synchronously if in the window. */
  async #readDraftTarget(draft: Draft): Promise<void> {
    const stamp = draftTargetOf(draft);
    if (stamp === undefined || this.#amendments.named(stamp) !== undefined) return;
    const here = this.#window.message(this.#keyHere(nameOfStamp(stamp)) ?? "");
    if (here !== undefined) this.#amendments.know(here);
    else await this.#amendments.readNamed([stamp]);
  }

  /** Called when more history is stored. The first page loads now, and older ones on demand. */
  #filled(): void {
    this.#pages.olderComing.set(false);
    this.#readAmendments();
    if (this.#window.rows.length === 0) this.#inBackground(this.#reloadNewest());
  }

  /** Catches up on unannounced entries, after a leader tab died or a snapshot was installed. */
  async #readNewest(read: Read): Promise<void> {
    const { core, channel } = this.#options;
    const shown = this.#window.messages;
    for (const { id } of await this.#amendments.vanished(shown)) await this.#removeEntry(id);
    const page = await core.device.queries.messagesBefore(core.tag, channel, undefined, applyMax);
    const holeTo =
      page.pending && (await core.device.queries.pendingTo(core.tag, channel, page.pending));
    // The logs were reapplied during the read. The stale page would look like a gap, and the
    // reapplied entries may not have been announced either.
    if (read.isVoid) return this.#amendments.reads.run((next) => this.#readNewest(next));
    if (this.#window.endBefore(page, holeTo)) {
      if (this.#window.length === 0) return this.#reloadNewest();
      // Keep the window, so that the user keeps their scroll position.
      this.#changed();
      return this.#readAmendments();
    }
    await this.#amendments.read(page.messages.filter(read.stands));
    const news = page.messages.filter(
      (message) => read.stands(message) && this.#window.add(message),
    );
    if (news.length > 0) this.#changed();
    this.#readAmendments();
  }

  async #reloadNewest(): Promise<void> {
    await Promise.all([this.#pages.newest(true), this.#readPinned()]);
    if (this.firstUnread.get() === undefined) await this.#findUnread();
  }

  /** Reloads the amendments of all shown messages, because some may have come unannounced. */
  #readAmendments(): void {
    this.#inBackground(this.#amendments.readAgain(this.#window.messages));
    this.#inBackground(this.#readPinned());
  }

  async #readPinned(): Promise<void> {
    await this.#amendments.readPins();
    await this.#amendments.readNamed(this.#amendments.pinned);
  }

  /** Loads the quoted messages, and those that were pinned since the last call. */
  #loadReferenced(quoted: readonly Stamp[]): void {
    const sought = [...quoted, ...this.#amendments.unsoughtPins];
    if (this.#closed || sought.length === 0) return;
    this.#inBackground(this.#amendments.readNamed(sought, this.#window.messages));
  }

  #applied(entries: readonly ReadyEntry[]): void {
    let news = false;
    const named: (Stamp | undefined)[] = [];
    const about = draftTargetOf(this.draft.get());
    for (const entry of entries) {
      if (entry.document !== this.id) continue;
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
    this.#loadReferenced(named.filter((stamp) => stamp !== undefined));
    if (news) this.#changed();
    if (!this.#window.hasNewer || this.#unprunedOperations < pruneEveryOperations) return;
    this.#unprunedOperations = 0;
    this.#inBackground(this.#pages.prune());
  }

  /** Drops cached state for messages that have left the window. */
  #forgetOthers(): void {
    const { rows } = this.#window;
    const here = new Set(rows.map(({ key }) => key));
    this.#views.keep(here);
    this.#receipts.keep(here);
    const { edit, answers } = this.draft.get();
    const names = [edit?.message, answers, ...this.#options.removals.hidden.get()];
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

const stampsOf = (names: readonly (string | undefined)[]): Stamp[] =>
  names.flatMap((name) => stampOfName(name ?? "") ?? []);

const draftTargetOf = ({ edit, answers }: Draft): Stamp | undefined =>
  stampOfName(edit?.message ?? answers ?? "");

export function* messagesOf(entry: ReadyEntry): Generator<MessageRecord> {
  const { replica, seq, lamport, operations, appliedAtMs } = entry;
  for (const [index, operation] of operations.entries()) {
    const post = postOf(operation);
    if (post === undefined) continue;
    yield { ...messageOf({ id: { replica, seq, index }, lamport, op: post }), appliedAtMs };
  }
}
