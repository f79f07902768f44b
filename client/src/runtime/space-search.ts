/**
 * Full text search over one space, in the tab that leads. The index is made from the read models, newest
 * messages first, and lives in a worker's memory: nothing of it is ever on a disk. What an answer shows is
 * read anew from the database, so that an index that lags behind never shows a text that has changed.
 * docs/decisions/2026-12-18-search-in-memory.md says why.
 */
import { isAmendment, understandAmendment } from "@skein/shared/chat/amendment.ts";
import { firstKey, type OrderKey, orderKey, stampOfKey } from "@skein/shared/chat/order-key.ts";
import { postOf } from "@skein/shared/chat/post.ts";
import { keyOfId, type Stamp } from "@skein/shared/crdt/crdt.ts";
import { type AmendedMessage, signedId } from "@skein/shared/crdt/op/amendment.ts";
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { plainWords } from "../chat/markdown.ts";
import { openIndex } from "../search/index-thread.ts";
import type { IndexedText } from "../search/indexed-text.ts";
import type { TextQuery } from "../search/text-query.ts";
import { excerptAround, excerptAt, naming } from "../search/words.ts";
import { amendedMessages, textOf } from "./amended-messages.ts";
import type { FoundMentions, FoundText, FoundTexts, NoteMention } from "./api.ts";
import { authorsIn } from "./channel-amendments.ts";
import { nameOfStamp } from "./message-views.ts";
import type { NoteWords } from "./note-words.ts";
import { updateKind } from "./operation-kinds.ts";
import { shownMs } from "./shown-ms.ts";
import type { SpaceCore } from "./space-core.ts";

/** Between two pages the tab does other things. */
const pageMessages = 500;
/** A small space is read by then, and answers at once with everything. */
const waitMsMax = 200;
/** More of either kind nobody looks through. */
const mentionsMax = 100;

export class SpaceSearch {
  readonly #core: SpaceCore;
  readonly #index = openIndex();
  /** What is to be read before the next answer; of channels, back to this message. */
  readonly #unread = new Map<DocumentId, OrderKey>();
  readonly #partial = new Set<DocumentId>();
  readonly #notes = new Map<DocumentId, NoteWords>();
  readonly #undo: readonly (() => void)[];
  #isListed = false;
  #reading: Promise<void> | undefined;
  /** Reading and indexing are one step each: what was read before a deletion is not put in after it. */
  #last: Promise<unknown> = Promise.resolve();
  #closed = false;

  constructor(core: SpaceCore) {
    this.#core = core;
    const readAnew = () => {
      this.#isListed = false;
      void this.#inTurn(async () => this.#index.clear());
    };
    this.#undo = [
      core.onApplied.on((entries) => this.#applied(entries)),
      core.onAnew.on(readAnew),
      core.onMissed.on(readAnew),
      core.onHollow.on(({ document, messages }) => {
        for (const key of messages) this.#amended(document, stampOfKey(key));
      }),
      core.onFilled.on((document) => this.#unread.set(document, firstKey)),
    ];
  }

  /** Fails if the database or the worker does. */
  async find(query: TextQuery): Promise<FoundTexts> {
    await this.#read();
    const ids = await this.#index.find(query);
    const texts = await Promise.all(ids.map((id) => this.#found(id, query.words)));
    return {
      texts: texts.filter((text) => text !== undefined),
      isReading: this.#reading !== undefined,
      partial: [...this.#partial],
    };
  }

  /** Other notes that link to `note`, and those that only say its title. Fails as `find` does. */
  async mentions(note: DocumentId, title: string): Promise<FoundMentions> {
    await this.#read();
    const linked: NoteMention[] = [];
    for (const [from, { text, taken }] of this.#notes) {
      const link = from === note ? undefined : taken.find((each) => each.note === note);
      if (link !== undefined) linked.push({ note: from, excerpt: excerptAt(text, link.from) });
    }
    const said = naming(title);
    const unlinked: NoteMention[] = [];
    for (const id of said === undefined ? [] : await this.#index.notesNaming(title)) {
      const words = this.#notes.get(id as DocumentId);
      const at = id === note || words === undefined ? undefined : untaken(words, said);
      if (words === undefined || at === undefined) continue;
      unlinked.push({ note: id as DocumentId, excerpt: excerptAt(words.text, at) });
    }
    return {
      ...{ linked: linked.slice(0, mentionsMax), unlinked: unlinked.slice(0, mentionsMax) },
      hasMore: Math.max(linked.length, unlinked.length) > mentionsMax,
      isReading: this.#reading !== undefined,
    };
  }

  close(): void {
    this.#closed = true;
    for (const undo of this.#undo) undo();
    this.#index.close();
  }

  /** What there is to read, as far as that takes no time. */
  async #read(): Promise<void> {
    this.#reading ??= this.#readAll().finally(() => {
      this.#reading = undefined;
    });
    await soon(this.#reading);
  }

  #applied(entries: readonly ReadyEntry[]): void {
    for (const { document, replica, seq, lamport, operations } of entries) {
      if (document === undefined) continue;
      for (const [index, operation] of operations.entries()) {
        if (operation.kind === updateKind) this.#unread.set(document, firstKey);
        else if (postOf(operation) !== undefined) {
          const key = orderKey({ id: { replica, seq, index }, lamport });
          const from = this.#unread.get(document);
          if (from === undefined || key < from) this.#unread.set(document, key);
        } else if (isAmendment(operation.kind)) {
          const understood = understandAmendment(operation);
          if (understood.kind !== "known") continue;
          const { op } = understood;
          if (op.kind === "edit" || op.kind === "delete") this.#amended(document, op.message);
        }
      }
    }
  }

  /** At once: what was deleted, or is gone, is not to stay anywhere. */
  #amended(channel: DocumentId, { id, lamport }: Stamp): void {
    void this.#inTurn(async () => {
      for (const replica of this.#core.logsOf(id.replica)) {
        const key = orderKey({ id: { ...id, replica }, lamport });
        const message = await this.#message(channel, key);
        if (message === undefined) this.#index.remove(`${channel} ${key}`);
        else await this.#put(channel, [message]);
      }
    }).catch(() => {
      // It is read again with everything else.
      this.#isListed = false;
    });
  }

  async #readAll(): Promise<void> {
    const { device, tag, documents } = this.#core;
    if (!this.#isListed) {
      this.#isListed = true;
      const channels = [...(await device.models.channels(tag))];
      channels.sort(([, a], [, b]) => (a.newest < b.newest ? 1 : -1));
      const notes = await device.models.tails(tag);
      for (const [channel] of channels) this.#unread.set(channel, firstKey);
      for (const { document } of notes) this.#unread.set(document, firstKey);
      this.#unread.delete(documents.catalog);
    }
    try {
      for (const [document, from] of this.#unread) {
        if (this.#closed) return;
        this.#unread.delete(document);
        const isChannel = (await device.models.channel(tag, document)) !== undefined;
        await (isChannel ? this.#readChannel(document, from) : this.#readNote(document));
      }
    } catch (error) {
      this.#isListed = false;
      throw error;
    }
  }

  async #readChannel(channel: DocumentId, from: OrderKey): Promise<void> {
    const { models } = this.#core.device;
    const { tag } = this.#core;
    for (let before: OrderKey | undefined; !this.#closed;) {
      const page = await this.#inTurn(async () => {
        const read = await models.messagesBefore(tag, channel, before, pageMessages);
        await this.#put(channel, await amendedMessages(this.#core, channel, read.messages));
        return read;
      });
      const [first] = page.messages;
      if (page.pending !== undefined) this.#partial.add(channel);
      else if (!page.hasMore) this.#partial.delete(channel);
      if (first === undefined || !page.hasMore) return;
      before = orderKey(first);
      if (before <= from) return;
    }
  }

  async #readNote(note: DocumentId): Promise<void> {
    const { noteWords } = await import("./note-words.ts");
    const words = await noteWords(this.#core, note);
    if (words === undefined) {
      this.#partial.add(note);
      return;
    }
    this.#partial.delete(note);
    this.#notes.set(note, words);
    this.#index.put([{ id: note, order: undefined, document: note, text: words.text }]);
  }

  async #put(channel: DocumentId, messages: readonly AmendedMessage[]): Promise<void> {
    const files = await this.#fileNames(channel, messages);
    const texts: IndexedText[] = [];
    for (const amended of messages) {
      const id = `${channel} ${orderKey(amended.message)}`;
      if (amended.isDeleted) this.#index.remove(id);
      else {
        const { id: said, lamport, timeMs } = amended.message;
        const author = this.#core.memberOf(said.replica);
        const text = textOf(amended);
        const atMs = shownMs(timeMs);
        const message = { id, order: lamport, document: channel, author, atMs, text };
        texts.push({ ...message, files: files.get(keyOfId(said)) });
      }
    }
    if (texts.length > 0) this.#index.put(texts);
  }

  /** By the messages that have them, which stand side by side. */
  async #fileNames(
    channel: DocumentId,
    messages: readonly AmendedMessage[],
  ): Promise<ReadonlyMap<string, string>> {
    const [first, last] = [messages[0]?.message, messages.at(-1)?.message];
    const names = new Map<string, string>();
    if (first === undefined || last === undefined) return names;
    const { device, tag } = this.#core;
    const placed = await device.models.files(tag, channel, first.lamport, last.lamport);
    for (const { id, file } of placed) {
      const message = keyOfId({ ...id, index: id.index - file.back });
      names.set(message, `${names.get(message) ?? ""} ${file.name}`);
    }
    return names;
  }

  /** As it is now; undefined if it is not there or deleted. */
  async #found(id: string, words: string): Promise<FoundText | undefined> {
    const [document, key] = id.split(" ") as [DocumentId, OrderKey | undefined];
    if (key === undefined) {
      const excerpt = excerptAround(this.#notes.get(document)?.text ?? "", words);
      return { kind: "note", document, excerpt };
    }
    const amended = await this.#message(document, key);
    if (amended === undefined || amended.isDeleted) return undefined;
    const core = this.#core;
    const { message } = amended;
    const author = core.memberOf(message.id.replica);
    const signed = { id: signedId(authorsIn(core), message.id), lamport: message.lamport };
    return {
      kind: "message",
      document,
      message: nameOfStamp(signed),
      authorName: author === undefined ? "" : core.nameOf(author),
      atMs: shownMs(message.timeMs),
      excerpt: excerptAround(plainWords(textOf(amended)), words),
    };
  }

  async #message(channel: DocumentId, key: OrderKey): Promise<AmendedMessage | undefined> {
    const { device, tag } = this.#core;
    const message = await device.models.message(tag, channel, key);
    return message && (await amendedMessages(this.#core, channel, [message]))[0];
  }

  #inTurn<T>(step: () => Promise<T>): Promise<T> {
    const done = this.#last.then(step);
    this.#last = done.catch(() => undefined);
    return done;
  }
}

/** Where a note says it in words that could become a link. */
function untaken({ text, taken }: NoteWords, said: RegExp | undefined): number | undefined {
  for (const { index, 0: match } of said === undefined ? [] : text.matchAll(said)) {
    const isTaken = taken.some(({ from, to }) => from < index + match.length && index < to);
    if (!isTaken) return index;
  }
  return undefined;
}

/** Waits for it, but not long. */
async function soon(work: Promise<void>): Promise<void> {
  // It may fail when nobody waits any more; the next question tells.
  work.catch(() => undefined);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const enough = new Promise<void>((done) => {
    timer = setTimeout(done, waitMsMax);
  });
  await Promise.race([work, enough]).finally(() => clearTimeout(timer));
}
