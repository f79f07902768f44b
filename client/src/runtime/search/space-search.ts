/**
 * Full-text search over one space, in the leader tab. The index is in a worker's memory, and is
 * filled step by step from the on-disk cache and the read models. Results are read again from the
 * database, so a lagging index never shows outdated text. See docs/design/search.md.
 */
import { isAmendment, understandAmendment } from "@skein/shared/chat/amendment.ts";
import { type OrderKey, stampOfKey } from "@skein/shared/crdt/order-key.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import { type AmendedMessage, textChangedAt, signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { fileLabel } from "../../model/files/file-label.ts";
import { isVoice } from "../../model/files/voice-name.ts";
import { messagePlainText } from "../../model/chat/markdown.ts";
import { LocalIndex, type RemoteIndex } from "./local-index.ts";
import { foundMax, type TextQuery } from "../../model/search/text-query.ts";
import { excerptAround, excerptAt, matchesQuery, titlePattern } from "../../model/text/words.ts";
import { amendedMessages } from "../messages/amended-messages.ts";
import type { FoundMentions, NoteMention } from "../notes/api.ts";
import type { FoundText, FoundTexts } from "./api.ts";
import { authorsIn } from "../messages/channel-amendments.ts";
import { ChannelIndexer, messagesPerBatch } from "./channel-indexer.ts";
import { searchTextOfNotes } from "./note-search-text.ts";
import { nameOfStamp } from "../messages/message-views.ts";
import type { NoteWords } from "./note-indexer.ts";
import { updateKind } from "@skein/shared/device/placement.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { currentText } from "../messages/mention-text.ts";
import { lineageOf } from "../../model/note/derived-ids.ts";
import { withByline } from "../../model/chat/byline.ts";
import { translateMarkers } from "../../model/chat/markers.ts";

/** The number of notes indexed per step. */
const notesPerStep = 32;
/**
 * How long a query waits for indexing. A small space is fully indexed by then, so its first result
 * is complete.
 */
const waitMsMax = 200;
/** The limit on notes that link to a given note, and on those that only contain its title. */
const mentionsMax = 100;

export class SpaceSearch {
  readonly #core: SpaceCore;
  readonly #batchSize: number;
  readonly #index: RemoteIndex;
  readonly #channels = new Map<DocumentId, ChannelIndexer>();
  readonly #notes = new Map<DocumentId, NoteWords>();
  readonly #unreadNotes = new Set<DocumentId>();
  /** Notes that are still downloading. */
  readonly #partialNotes = new Set<DocumentId>();
  readonly #unsubscribers: readonly (() => void)[];
  #isListed = false;
  /** The number of messages in all channels when they were listed. */
  #messageCount = 0;
  #reading: Promise<void> | undefined;
  /**
   * The tail of the step queue. Reading and indexing form one step, so text that was read before a
   * deletion is never indexed after it.
   */
  #last: Promise<unknown> = Promise.resolve();
  #closed = false;

  constructor(
    core: SpaceCore,
    messagesAtOnce = messagesPerBatch,
    index: RemoteIndex = new LocalIndex(),
  ) {
    this.#index = index;
    this.#core = core;
    this.#batchSize = messagesAtOnce;
    const reindex = () => this.#afterStep(() => this.#forget());
    this.#unsubscribers = [
      core.onApplied.on((entries) => this.#afterStep(() => this.#applied(entries))),
      core.onAnew.on(reindex),
      core.onMissed.on(reindex),
      core.onErased.on(({ document, messages }) => {
        const times = messages.map((key) => stampOfKey(key).lamport);
        this.#afterStep(() => this.#channels.get(document)?.changed(times));
      }),
      core.onFilled.on((document) => this.#afterStep(() => this.#filled(document))),
    ];
  }

  /** Rejects if the database or the worker fails. */
  async find(query: TextQuery): Promise<FoundTexts> {
    await this.#read();
    // Capture this before the query: text that is indexed while the results are read is not in
    // them.
    const isReading = this.#isReading;
    const channels = [...this.#channels].filter(([, { isPartial }]) => isPartial);
    const partial = [...channels.map(([channel]) => channel), ...this.#partialNotes];
    const certain = await this.#index.ask("find", query);
    const ids = [...certain, ...(await this.#confirmedGuesses(query, certain))];
    const texts = await Promise.all(ids.map((id) => this.#found(id, query.words)));
    const messages = ids.filter((id) => id.includes(" ")).length;
    const isCut = messages >= foundMax.message || ids.length - messages >= foundMax.note;
    return {
      texts: texts.filter((text) => text !== undefined),
      isCut,
      isReading,
      partial,
      ...(isReading && { progress: this.#progress }),
    };
  }

  /**
   * Finds other notes that link to `note`, and those that only contain its title. Rejects as `find`
   * does.
   */
  async mentions(note: DocumentId, title: string): Promise<FoundMentions> {
    await this.#read();
    const isReading = this.#isReading;
    const linked: NoteMention[] = [];
    for (const [from, { text, taken }] of this.#notes) {
      const link =
        from === note
          ? undefined
          : taken.find((each) => lineageOf(each.note ?? "") === lineageOf(note));
      if (link !== undefined) linked.push({ note: from, excerpt: excerptAt(text, link.from) });
    }
    const pattern = titlePattern(title);
    const unlinked: NoteMention[] = [];
    for (const id of pattern === undefined ? [] : await this.#index.ask("notesNaming", title)) {
      const words = this.#notes.get(id);
      const at =
        id === note || words === undefined ? undefined : firstLinkableMatch(words, pattern);
      if (words === undefined || at === undefined) continue;
      unlinked.push({ note: id, excerpt: excerptAt(words.text, at) });
    }
    return {
      linked: linked.slice(0, mentionsMax),
      unlinked: unlinked.slice(0, mentionsMax),
      hasMore: Math.max(linked.length, unlinked.length) > mentionsMax,
      isReading,
    };
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#unsubscribers) undo();
    this.#index.close();
  }

  /** Starts indexing if needed, and waits briefly for it. */
  async #read(): Promise<void> {
    this.#reading ??= this.#readAll().finally(() => {
      this.#reading = undefined;
    });
    // It may fail after the wait has ended. The next query reports that.
    await this.#core.device.scheduler.within(waitMsMax, this.#reading);
  }

  get #progress(): number {
    const done = [...this.#channels.values()].reduce(
      (sum, { count }) => sum + count,
      this.#notes.size,
    );
    const total = this.#messageCount + this.#notes.size + this.#unreadNotes.size;
    return Math.min(1, done / Math.max(1, total));
  }

  get #isReading(): boolean {
    return this.#nextStep() !== undefined;
  }

  async #readAll(): Promise<void> {
    for (let isDone = false; !isDone && !this.#closed;) {
      isDone = await this.#enqueue(async () => {
        const step = this.#nextStep();
        await step?.();
        return step === undefined;
      });
    }
  }

  /**
   * The order is: every channel's newest messages, then notes, then older messages of all channels,
   * newest first.
   */
  #nextStep(): (() => Promise<void>) | undefined {
    if (!this.#isListed) return () => this.#list();
    let next: { readonly channel: ChannelIndexer; readonly to: number } | undefined;
    for (const channel of this.#channels.values()) {
      const to = channel.gap?.to;
      if (to !== undefined && (next === undefined || to > next.to)) next = { channel, to };
    }
    const isNewest = next?.to === Number.POSITIVE_INFINITY;
    if (!isNewest && this.#unreadNotes.size > 0) return () => this.#readNotes();
    return next && (() => next.channel.read());
  }

  async #list(): Promise<void> {
    const { device, tag, catalogDocuments } = this.#core;
    const [channels, notes] = await Promise.all([
      device.queries.channels(tag),
      device.models.tails(tag),
    ]);
    for (const channel of channels.keys()) this.#channel(channel);
    for (const { document } of notes) this.#unreadNotes.add(document);
    for (const document of catalogDocuments) this.#unreadNotes.delete(document);
    this.#messageCount = [...channels.values()].reduce((sum, { count }) => sum + count, 0);
    this.#isListed = true;
  }

  async #readNotes(): Promise<void> {
    const notes = [...this.#unreadNotes].slice(0, notesPerStep);
    const wordsByNote = await searchTextOfNotes(this.#core, notes);
    for (const note of notes) {
      this.#unreadNotes.delete(note);
      if (wordsByNote.has(note)) this.#partialNotes.delete(note);
      else this.#partialNotes.add(note);
    }
    for (const [note, words] of wordsByNote) this.#notes.set(note, words);
    const texts = [...wordsByNote].map(([id, { text, addresses }]) => ({ id, text, addresses }));
    // Wait for each batch, or queries would queue in the worker behind all the notes.
    await this.#index.ask("putNotes", texts);
  }

  #applied(entries: readonly ReadyEntry[]): void {
    for (const [document, its] of Map.groupBy(entries, (entry) => entry.document)) {
      if (document === undefined) continue;
      const isNote = its.some(({ operations }) =>
        operations.some(({ kind }) => kind === updateKind),
      );
      if (isNote) this.#unreadNotes.add(document);
      const times = its.flatMap(timesChangedBy);
      if (times.length > 0) this.#channel(document).changed(times);
    }
  }

  async #filled(document: DocumentId): Promise<void> {
    if (this.#core.rules.deletions.erased.get().has(document)) return this.#forget();
    await this.#channels.get(document)?.filled();
    if (this.#partialNotes.has(document)) this.#unreadNotes.add(document);
  }

  #forget(): void {
    this.#isListed = false;
    for (const known of [this.#channels, this.#notes, this.#partialNotes]) known.clear();
    this.#index.clear();
  }

  #channel(id: DocumentId): ChannelIndexer {
    const channel =
      this.#channels.get(id) ?? new ChannelIndexer(this.#core, this.#index, id, this.#batchSize);
    this.#channels.set(id, channel);
    return channel;
  }

  /** Fills the results with the messages that have an umlaut where the query writes it out. */
  async #confirmedGuesses(query: TextQuery, certain: readonly string[]): Promise<string[]> {
    const room = foundMax.message - certain.filter((id) => id.includes(" ")).length;
    if (room === 0 || query.words.search(/[aou]e/iu) < 0) return [];
    const guesses = (await this.#index.ask("guess", query)).filter((id) => !certain.includes(id));
    const confirmed: string[] = [];
    while (guesses.length > 0 && confirmed.length < room) {
      const batch = guesses.splice(0, foundMax.message);
      const texts = await Promise.all(batch.map((id) => this.#searchableText(id)));
      confirmed.push(...batch.filter((_, at) => matchesQuery(texts[at] ?? "", query.words)));
    }
    return confirmed.slice(0, room);
  }

  async #searchableText(id: string): Promise<string> {
    const [channel, key] = id.split(" ") as [DocumentId, OrderKey];
    const amended = await this.#message(channel, key);
    const [found] = amended ? await this.#channel(channel).searchableTexts([amended]) : [];
    return `${found?.text ?? ""} ${found?.files ?? ""}`;
  }

  /**
   * Reads a result's current state. Undefined if it is missing, deleted, or by a blocked member.
   */
  async #found(id: string, words: string): Promise<FoundText | undefined> {
    const [document, key] = id.split(" ") as [DocumentId, OrderKey | undefined];
    if (key === undefined) {
      const excerpt = excerptAround(this.#notes.get(document)?.text ?? "", words);
      const properties = this.#notes.get(document)?.properties;
      return { kind: "note", document, excerpt, ...(properties && { properties }) };
    }
    const amended = await this.#message(document, key);
    if (amended === undefined || amended.isDeleted) return undefined;
    const core = this.#core;
    const { message } = amended;
    const author = core.memberOf(message.id.replica);
    if (core.rules.isBlocked(author)) return undefined;
    const signed = { id: signedId(authorsIn(core), message.id), lamport: message.lamport };
    const { text, authorName } = withByline({
      text: currentText(core, amended).text,
      authorName: author === undefined ? "" : core.nameOf(author),
    });
    return {
      kind: "message",
      document,
      message: nameOfStamp(signed),
      authorName,
      atMs: shownMs(message.timeMs),
      excerpt: excerptAround(
        isVoice(text) ? fileLabel(text) : messagePlainText(translateMarkers(text)),
        words,
      ),
    };
  }

  async #message(channel: DocumentId, key: OrderKey): Promise<AmendedMessage | undefined> {
    const { device, tag } = this.#core;
    const message = await device.queries.message(tag, channel, key);
    return message && (await amendedMessages(this.#core, channel, [message]))[0];
  }

  /** Runs a change after the current step, which may have read the earlier state. */
  #afterStep(change: () => void | Promise<void>): void {
    this.#enqueue(async () => change()).catch(this.#core.device.onBug);
  }

  #enqueue<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#last.then(step);
    this.#last = done.catch(() => undefined);
    return done;
  }
}

/** The Lamport times of the messages that an entry adds or whose text it changes. */
function timesChangedBy({ lamport, operations }: ReadyEntry): number[] {
  return operations.flatMap((operation) => {
    if (operation.kind === postKind) return lamport;
    const understood = isAmendment(operation.kind) ? understandAmendment(operation) : undefined;
    return (understood?.kind === "known" ? textChangedAt(understood.op) : undefined) ?? [];
  });
}

/** The offset of the first match that could be turned into a link. */
function firstLinkableMatch(
  { text, taken }: NoteWords,
  pattern: RegExp | undefined,
): number | undefined {
  for (const { index, 0: match } of pattern === undefined ? [] : text.matchAll(pattern)) {
    const isTaken = taken.some(({ from, to }) => from < index + match.length && index < to);
    if (!isTaken) return index;
  }
  return undefined;
}
