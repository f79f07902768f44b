/**
 * Tracks how far the user has read in each document of a space: the marks that their devices have
 * published, plus what this device's tabs have shown since. Also counts each channel's unread
 * messages. Only changed channels are recounted, and a slow count delays the next one.
 */
import { isAmendment } from "@skein/shared/chat/amendment.ts";
import type { OrderKey } from "@skein/shared/crdt/order-key.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import { dominates, mergeVectors, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { ChannelNews } from "../chat/api.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type Settings, UnreadFlags } from "./unread-flags.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";

/** The highest unread count. Views show "more than" beyond it. */
const unreadCountMax = 999;
/** The same limit while a view lists the unread messages. */
const watchedCountMax = 5_000;
const countAfterMs = 50;
/**
 * After a count, wait this many times its duration, up to `restMsMax`. A stream of messages must
 * not keep the tab busy, but counts must not get too stale.
 */
const backoffFactor = 4;
const restMsMax = 1_000;

const none: VersionVector = new Map();

export class ReadMarks {
  /** The unread state by channel. Channels without unread messages are omitted. */
  readonly news = new Cell<ReadonlyMap<DocumentId, ChannelNews>>(new Map());
  /** Whether any channel has had a message since this tab was opened. */
  readonly hasMessages = new Cell(false);
  readonly #core: SpaceCore;
  readonly #flags: UnreadFlags;
  readonly #seen = new Map<DocumentId, VersionVector>();
  readonly #unsubscribers: (() => void)[];
  readonly #count: CoalescedTask;
  /** The mark that each channel was last counted with. */
  readonly #counted = new Map<DocumentId, VersionVector>();
  /** Messages that need not be checked again, because they were written before the user joined. */
  readonly #before = new Map<DocumentId, VersionVector>();
  readonly #stale = new Set<DocumentId>();
  /** Whether all channels need recounting. */
  #isStale = true;
  /** The user's name when mentions were last counted. */
  #name = "";
  #counting = false;
  #tookMs = 0;
  #watchers = 0;

  constructor(core: SpaceCore, settings: Settings) {
    this.#core = core;
    this.#flags = new UnreadFlags(settings, core.tag, (channel) => this.#recount(channel));
    const { scheduler } = core.device;
    this.#count = scheduler.coalesce(
      (run) => {
        const restMs = Math.min(restMsMax, backoffFactor * this.#tookMs);
        scheduler.after(Math.max(countAfterMs, restMs), run);
      },
      () => this.#countStale(),
      "unread counts",
    );
    const recount = () => this.#recount();
    this.#unsubscribers = [
      core.onApplied.on((entries) => this.#applied(entries)),
      core.onAnew.on(() => {
        this.#before.clear();
        this.#recount();
      }),
      core.onMissed.on(recount),
      core.onErased.on(({ document }) => this.#recount(document)),
      core.onFilled.on((document) => this.#recount(document)),
      core.registersVersion.subscribe(() => this.#compareRegisters()),
      core.device.privacy.version.subscribe(() => this.#compareRegisters()),
      // Once read receipts have been turned off, marks are stored in the personal space and must be
      // loaded from there.
      core.device.privacy.sharing(core.tag).subscribe(() => {
        if ((core.device.privacy.sharing(core.tag).get()?.since ?? 0) > 0) recount();
      }),
      core.membership.subscribe(recount),
      core.rules.version.subscribe(recount),
      core.device.tabs.on("wish", ({ wish }) => {
        if (wish.kind === "read" && wish.space === core.tag)
          this.#merge(wish.document, wish.vector);
      }),
      () => this.#flags.close(),
    ];
    void core.ready.then(recount);
  }

  /** The union of all own devices' marks. */
  mark(document: DocumentId): VersionVector {
    const { scope, vector } = this.#core;
    const mark = mergeVectors(this.#seen.get(document) ?? none, this.#storedMark(document));
    return scope.narrow(mark, vector.get());
  }

  /** Whether `news` is up to date and derived from stored marks alone. */
  get isCounted(): boolean {
    return !this.#counting && !this.#isStale && this.#stale.size + this.unkept.length === 0;
  }

  /** The documents in which this device's tabs have read further than the leader has stored. */
  get unkept(): readonly DocumentId[] {
    const ahead = [...this.#seen].filter(
      ([document, seen]) => !dominates(this.#storedMark(document), seen),
    );
    return ahead.map(([document]) => document);
  }

  #storedMark(document: DocumentId): VersionVector {
    let mark = this.#core.device.privacy.mark(document);
    for (const replica of this.#core.ownReplicas()) {
      mark = mergeVectors(mark, this.#core.board.readMark(document, replica));
    }
    return mark;
  }

  /** Records what a tab has shown. Returns false if the mark already covered it. */
  saw(document: DocumentId, vector: VersionVector): boolean {
    const core = this.#core;
    return this.#merge(document, core.scope.qualify(vector, core.vector.get()));
  }

  #merge(document: DocumentId, vector: VersionVector): boolean {
    const before = this.mark(document);
    const after = mergeVectors(before, vector);
    if (after === before) return false;
    this.#seen.set(document, mergeVectors(this.#seen.get(document) ?? none, vector));
    this.#recount(document);
    return true;
  }

  /**
   * The "mark unread" flag: the message from which on a channel is unread, regardless of the mark.
   */
  flag(channel: DocumentId): OrderKey | undefined {
    return this.#flags.of(channel);
  }

  /** Resolves once the flag is stored. Undefined clears it. */
  setFlag(channel: DocumentId, from: OrderKey | undefined): Promise<void> {
    return this.#flags.set(channel, from);
  }

  /** The names of the replies that were read in a thread, after messages that are still unread. */
  readAhead(channel: DocumentId): readonly string[] {
    return this.#flags.readAhead(channel);
  }

  setReadAhead(channel: DocumentId, names: readonly string[]): Promise<void> {
    return this.#flags.setReadAhead(channel, names);
  }

  /**
   * Raises the count limit while a view lists the unread messages. Returns a function that undoes
   * this.
   */
  watch(): () => void {
    if (this.#watchers++ === 0) this.#recount();
    let isOver = false;
    return () => {
      if (!isOver) this.#watchers--;
      isOver = true;
    };
  }

  /** Updates `hasMessages` without waiting for a full count. */
  async lookForMessages(): Promise<void> {
    if (this.hasMessages.get()) return;
    const { device, tag } = this.#core;
    if ((await device.queries.channels(tag)).size > 0) this.hasMessages.set(true);
  }

  close(): void {
    for (const undo of this.#unsubscribers) undo();
  }

  #applied(entries: readonly ReadyEntry[]): void {
    for (const { document, operations } of entries) {
      if (document === undefined || this.#stale.has(document)) continue;
      // Other operations do not affect unread counts.
      if (operations.some(({ kind }) => kind === postKind || isAmendment(kind)))
        this.#recount(document);
    }
  }

  /** Recounts only if the user's marks or name changed. Other registers change constantly. */
  #compareRegisters(): void {
    if (this.#core.nameOf(this.#core.me) !== this.#name) return this.#recount();
    for (const [channel, counted] of this.#counted) {
      const mark = this.mark(channel);
      if (!dominates(counted, mark) || !dominates(mark, counted)) this.#recount(channel);
    }
  }

  #recount(channel?: DocumentId): void {
    if (channel === undefined) this.#isStale = true;
    else this.#stale.add(channel);
    if (!this.#counting) this.#count.request();
  }

  #countStale(): void {
    if (this.#counting) return;
    const { troubles } = this.#core.device;
    this.#counting = true;
    const done = (error?: unknown) => {
      this.#counting = false;
      troubles.storage("unread", error);
      // After a failure, the next change triggers a retry.
      if (error !== undefined) this.#isStale = true;
      else if (this.#isStale || this.#stale.size > 0) this.#count.request();
    };
    this.#read().then(() => done(), done);
  }

  async #read(): Promise<void> {
    const core = this.#core;
    await core.device.shown;
    // While a large space shows messages before it has loaded, it has no read marks, so everything
    // would count as unread.
    if (core.preview?.outline) await core.ready;
    const { channelNews } = await import("./channel-news.ts");
    const isWhole = this.#isStale;
    this.#isStale = false;
    this.#name = core.nameOf(core.me);
    if (isWhole) {
      const channels = await core.device.queries.channels(core.tag);
      for (const channel of channels.keys()) this.#stale.add(channel);
    }
    const channels = [...this.#stale];
    this.#stale.clear();
    await core.know(channels.map((document) => ({ kind: "read", document }) as const));
    await core.device.privacy.know(core.tag, channels);
    const countMax = this.#watchers > 0 ? watchedCountMax : unreadCountMax;
    const all = new Map(isWhole ? [] : this.news.get());
    const { clock } = core.device.env;
    const beganMs = clock.now();
    // A program shows no counts, and seldom marks its messages as read.
    for (const channel of core.device.platform.traits?.includes("program") ? [] : channels) {
      const mark = this.mark(channel);
      this.#counted.set(channel, mark);
      const known = mergeVectors(mark, this.#before.get(channel) ?? none);
      const looking = { countMax, from: this.flag(channel), readAhead: this.readAhead(channel) };
      const { news, before } = await channelNews(core, channel, known, looking);
      if (before.size > 0) this.#before.set(channel, mergeVectors(known, before));
      if (news === undefined) all.delete(channel);
      else all.set(channel, news);
    }
    this.#tookMs = clock.now() - beganMs;
    if (!sameValue(all, this.news.get())) this.news.set(all);
    await this.lookForMessages();
  }
}
