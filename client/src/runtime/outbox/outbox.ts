/**
 * Lists this device's unsent entries: those beyond what any durable relay or peer is known to hold.
 * It is a query over the log, not a second queue, so it is as durable as the log.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { amendmentOf, isAmendment } from "@skein/shared/chat/amendment.ts";
import { fileKind, fileOf } from "@skein/shared/chat/file.ts";
import { withoutPollFooter } from "@skein/shared/chat/poll.ts";
import { postKind, postOf } from "@skein/shared/chat/post.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { isCancellableEntry } from "@skein/shared/read-models/erasure.ts";
import { readUnsentMarker, type UnsentMarker } from "@skein/shared/device/unsent-marker.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import type { Amendment, Fact } from "@skein/shared/crdt/op/amendment.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import { clockKind } from "@skein/shared/log/plain.ts";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import type { OutboxItem } from "./api.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import type { Cell } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import { markBeforePosting } from "./first-posts.ts";
import { openOwn } from "./own-entries.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { availableTo } from "../../engine/core/unsent-entries.ts";
import { translateMarkers } from "../../model/chat/markers.ts";
import { noMentions, wordStatement } from "../../model/chat/statements.ts";

export { takeBack } from "./taking-back.ts";

/**
 * Only this many of the newest entries are listed, which covers hours of note editing. The
 * displayed count is always complete.
 */
const itemsMax = 2_000;
/** Entries that are delivered within this time never appear. */
const lookAfterMs = 400;
const labelUnitsMax = 80;
/** How much text is read for a label. It includes link URLs, which are not shown. */
const readUnitsMax = 1_000;
/**
 * How many entries to look back for a timestamp, per attempt. The last exceeds any realistic gap
 * between timestamps.
 */
const lookBackSteps = [8, 64, 512];

/** The outbox's content. Note titles are added later, from the catalog. */
export interface Waiting {
  readonly items: readonly OutboxItem[];
  /**
   * The number of entries without content: cancelled ones, and those that only record dependencies.
   */
  readonly silent: number;
}

export class Outbox {
  readonly #waiting: Cell<Waiting>;
  readonly #core: SpaceCore;
  /** By seq. Undefined for entries without content. */
  readonly #known = new Map<number, OutboxItem | undefined>();
  readonly #cleanups: (() => void)[];
  readonly #look: CoalescedTask;
  #isReading = false;
  /** Set if a cancellation or a backup may have made the current read stale. */
  #isStale = false;
  #closed = false;
  #clockMs: number | undefined;
  /** Entries up to this seq were not just written: they predate this tab, or were read before. */
  #oldTo = Number.POSITIVE_INFINITY;

  constructor(space: Space, waiting: Cell<Waiting>) {
    const { core } = space;
    this.#core = core;
    this.#waiting = waiting;
    this.#look = core.device.scheduler.coalesce(lookAfterMs, () => this.#read(), "outbox");
    const ask = () => {
      this.#drop();
      this.#look.request();
    };
    let { storedTo } = core.sent.get();
    let { keptAfter } = core.record.get();
    this.#cleanups = [
      markBeforePosting(space),
      core.head.subscribe(ask),
      core.sent.subscribe(() => {
        const before = storedTo;
        ({ storedTo } = core.sent.get());
        // A relay has lost these entries.
        if (storedTo < before) this.#oldTo = Math.max(this.#oldTo, before);
        ask();
      }),
      core.record.subscribe(() => {
        if (core.undoesOwnEntries || core.record.get().removed) this.#publish();
        if (keptAfter === core.record.get().keptAfter) return;
        ({ keptAfter } = core.record.get());
        this.#oldTo = core.head.get();
        ask();
      }),
      core.onBackedUp.on(() => {
        this.#known.clear();
        this.#isStale = true;
        this.#oldTo = core.head.get();
        this.#look.request();
      }),
      core.onErased.on(({ replica, seq }) => {
        if (replica !== core.log || seq < this.#first) return;
        this.#isStale = true;
        if (!this.#known.has(seq)) return;
        this.#known.set(seq, undefined);
        this.#publish();
      }),
    ];
    void core.ready.then(() => {
      this.#oldTo = core.head.get();
      ask();
    });
  }

  close(): void {
    this.#closed = true;
    for (const cleanup of this.#cleanups) cleanup();
  }

  get #first(): number {
    return Math.max(availableTo(this.#core) + 1, this.#core.head.get() - itemsMax + 1);
  }

  /** Drops the entries that have been delivered. */
  #drop(): void {
    const first = this.#first;
    let gone = false;
    for (const seq of this.#known.keys()) if (seq < first) gone = this.#known.delete(seq) || gone;
    if (gone) this.#publish();
  }

  #read(): void {
    if (this.#isReading || this.#closed) return;
    this.#isReading = true;
    this.#core.device.scheduler
      .track("outbox", this.#readMissing())
      .catch((error: unknown) => this.#core.device.troubles.storage("outbox", error))
      .finally(() => {
        this.#isReading = false;
        if (this.#nextMissing() !== undefined) this.#look.request();
      });
  }

  #nextMissing(): number | undefined {
    const head = this.#core.head.get();
    for (let seq = this.#first; seq <= head; seq++) if (!this.#known.has(seq)) return seq;
    return undefined;
  }

  async #readMissing(): Promise<void> {
    const { device, tag } = this.#core;
    for (let seq = this.#nextMissing(); seq !== undefined; seq = this.#nextMissing()) {
      this.#isStale = false;
      if (!this.#known.has(seq - 1)) this.#clockMs = await this.#clockBefore(seq);
      const opened = await this.#open(seq);
      const unhanded = await readUnsentMarker(device.kv, tag);
      if (this.#isStale) continue;
      if (opened instanceof DamagedEntries) {
        const last = Math.max(seq, Math.min(opened.last, this.#core.head.get()));
        for (let at = seq; at <= last; at++) this.#known.set(at, this.#unreadable(at));
        continue;
      }
      if (opened.length === 0) {
        if (seq > this.#core.sent.get().storedTo) return;
        // The relay has accepted the entry, and it has been pruned since.
        this.#known.set(seq, undefined);
      }
      for (const entry of opened) this.#known.set(entry.seq, this.#itemOf(entry, unhanded));
      device.troubles.storage("outbox", undefined);
    }
    this.#drop();
    this.#publish();
  }

  /**
   * The last timestamp before `seq`. Only some entries carry one, and those that were sent
   * immediately were never read here.
   */
  async #clockBefore(seq: number): Promise<number | undefined> {
    // The entry was written moments ago, while this tab was open.
    if (seq > this.#oldTo) return this.#core.device.env.clock.now();
    for (const back of lookBackSteps) {
      const opened = await this.#open(Math.max(1, seq - back));
      if (opened instanceof DamagedEntries) break;
      const earlierOperations = opened
        .filter((entry) => entry.seq < seq)
        .flatMap(({ plain }) => plain?.operations ?? []);
      const timeMs = earlierOperations.map(timeIn).findLast((each) => each !== undefined);
      if (timeMs !== undefined || seq - back <= 1) return timeMs;
    }
    const { device, tag, log } = this.#core;
    return (await device.models.clocks(tag)).get(log);
  }

  async #open(seq: number): Promise<readonly DecryptedEntry[] | DamagedEntries> {
    try {
      return await openOwn(this.#core, seq);
    } catch (error) {
      if (error instanceof DamagedEntries) return error;
      throw error;
    }
  }

  #unreadable(seq: number): OutboxItem {
    const { documents, device, log: replica } = this.#core;
    return {
      key: `${replica}:${seq}`,
      document: documents.membership,
      kind: "unreadable",
      label: "",
      sinceMs: this.#clockMs ?? device.env.clock.now(),
      canTakeBack: false,
    };
  }

  #publish(): void {
    const seqs = [...this.#known.keys()].sort((a, b) => a - b);
    // Keep times monotonic. Most entries have none, and lists sort by age, so an edit could precede
    // its message.
    let sinceMs = 0;
    // A removed device's introduction, its first entry, holds nothing that the user did.
    const isRemoved = this.#core.record.get().removed !== undefined;
    const items = seqs
      .filter((seq) => !(isRemoved && seq === 1 && this.#known.get(seq)?.kind === "membership"))
      .flatMap((seq) => this.#known.get(seq) ?? [])
      .map((item) => {
        sinceMs = Math.max(sinceMs, item.sinceMs);
        return { ...item, sinceMs, canTakeBack: item.canTakeBack && !this.#core.undoesOwnEntries };
      });
    this.#waiting.set({ items, silent: seqs.length - items.length });
  }

  #itemOf(entry: DecryptedEntry, unhanded: UnsentMarker | undefined): OutboxItem | undefined {
    const { replica, seq, plain } = entry;
    const { documents, device } = this.#core;
    const document: DocumentId = plain?.document ?? documents.membership;
    let label = "";
    let isPost = false;
    let isAmended = false;
    let isNote = false;
    let isFile = false;
    let atMs: number | undefined;
    let does: OutboxItem["does"];
    const names: string[] = [];
    for (const operation of plain?.operations ?? []) {
      this.#clockMs = timeIn(operation) ?? this.#clockMs;
      isNote ||= operation.kind === updateKind;
      if (isAmendment(operation.kind)) {
        isAmended = true;
        const op = amendmentOf(operation);
        does ??= op?.kind;
        label ||= labelOf(op);
        if (op?.kind === "state") label = this.#excerptOfFact(op);
      }
      if (operation.kind === fileKind) {
        const file = fileOf(operation);
        // File names are not Markdown.
        if (file?.standsIn === true) names.push(fileLabel(file.name));
        label ||= file?.name ?? "";
        isFile = true;
      }
      if (operation.kind !== postKind) continue;
      isPost = true;
      const post = postOf(operation);
      if (post === undefined) continue;
      label ||= excerptOf(post.text);
      atMs ??= post.timeMs;
    }
    // A repost is part of a deletion, which has its own item.
    if (does === "repost") return undefined;
    if (plain?.operations.every((operation) => operation.kind === clockKind) ?? true) {
      return undefined;
    }
    // The catalog change that refers to these fields is listed instead.
    if (document === documents.catalogFields) return undefined;
    const isUnsent = unhanded?.log === replica && seq >= unhanded.from;
    let kind: OutboxItem["kind"] = "structure";
    if (isPost) kind = "message";
    else if (isAmended) kind = "amendment";
    else if (isNote || isFile) kind = "note";
    else if (document === documents.membership) kind = "membership";
    const sinceMs = atMs ?? this.#clockMs ?? device.env.clock.now();
    const canTakeBack = isUnsent && isCancellableEntry(entry);
    if (names.length > 0) label = names.join(", ").slice(0, labelUnitsMax).toWellFormed();
    const item = { key: `${replica}:${seq}`, document, kind, label, sinceMs, canTakeBack };
    return kind === "amendment" && does !== undefined ? { ...item, does } : item;
  }

  #excerptOfFact(fact: Fact): string {
    const { me } = this.#core;
    const statement = { ...fact, attestations: [] };
    const sides = { author: me, reader: me };
    return excerptOf(wordStatement(statement, sides, { text: noMentions }).text);
  }
}

function timeIn({ kind, payload }: RawOperation): number | undefined {
  const timeMs = kind === clockKind ? decode(payload, (reader) => reader.varint()) : undefined;
  return isMalformed(timeMs) ? undefined : timeMs;
}

const excerptOf = (text: string): string =>
  messagePlainText(translateMarkers(withoutPollFooter(text).slice(0, readUnitsMax)))
    .slice(0, labelUnitsMax)
    .toWellFormed();

/** An amendment's label: the edited text or the emoji. Empty for other kinds. */
function labelOf(op: Amendment | undefined): string {
  if (op === undefined) return "";
  if (op.kind === "edit") return excerptOf(op.text);
  return op.kind === "react" || op.kind === "unreact" ? op.emoji : "";
}
