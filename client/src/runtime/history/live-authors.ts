/**
 * Who wrote the letters of a note that is open, while people go on writing in it. It begins with what the history
 * knows, and follows the document from there.
 */
import type * as Y from "yjs";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import type { MovedLetters } from "@skein/shared/device/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { OpenNote } from "../api/notes.ts";
import { Events } from "../../platform/observable.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { Authorship, type Written } from "../../model/history/authorship.ts";
import { movedLetters, writersOf } from "../notes/past.ts";
import type { WrittenBy, LiveAuthors as LiveAuthorsApi, Author } from "../api/history.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

/** @public */
export type { WrittenBy } from "../api/history.ts";

/** Ids under which one tab writes in a note: mostly one. */
const ownPeersMax = 8;

export class LiveAuthors implements LiveAuthorsApi {
  readonly onKnown = new Events<void>();
  readonly #core: SpaceCore;
  readonly #note: DocumentId;
  readonly #fragment: Y.XmlFragment;
  #authorship: Authorship;
  readonly #stopLearning: () => void;
  /** Of client ids; undefined where nobody knows, or not yet. */
  readonly #writers = new Map<number, ReplicaId | undefined>();
  #isLooking = false;
  #isClosed = false;

  static async open(core: SpaceCore, note: OpenNote): Promise<LiveAuthors> {
    const moved = await movedLetters(core, note.id);
    const authors = new LiveAuthors(core, note, moved);
    await authors.#look(authors.#strangersAmong(authors.#authorship.of(authors.#fragment)));
    return authors;
  }

  private constructor(core: SpaceCore, note: OpenNote, moved: readonly MovedLetters[]) {
    this.#core = core;
    this.#note = note.id;
    this.#fragment = note.doc.getXmlFragment(note.fragment);
    this.#authorship = new Authorship(note.doc, moved);
    this.#stopLearning = core.onPast.on((known) => {
      if (known === note.id) this.#learn(note);
    });
    // What this tab writes is its person's before it is in any log.
    for (let counter = 0; counter < ownPeersMax; counter++) {
      const seed = peerSeed(core.device.suite, core.replica, note.id, core.nonce, counter);
      this.#writers.set(yjsClientId(seed), core.replica);
    }
  }

  now(): readonly WrittenBy[] {
    const written: [number, Author | undefined][] = [];
    const authors = new Map<string, Author>();
    const letters = this.#authorship.of(this.#fragment);
    for (const [count, client] of letters) {
      const author = this.#author(client, authors);
      const last = written.at(-1);
      if (last !== undefined && last[1] === author) last[0] += count;
      else written.push([count, author]);
    }
    this.#meet(this.#strangersAmong(letters));
    return written;
  }

  close(): void {
    this.#isClosed = true;
    this.#stopLearning();
    this.#authorship.close();
  }

  /** Others have told whose letters were moved before this device knew the note. */
  #learn(note: OpenNote): void {
    const { troubles } = this.#core.device;
    movedLetters(this.#core, note.id).then(
      (moved) => {
        if (this.#isClosed) return;
        this.#authorship.close();
        this.#authorship = new Authorship(note.doc, moved);
        this.onKnown.emit();
      },
      (error: unknown) => troubles.storage("authors", error),
    );
  }

  /** The same object for each letter of theirs. */
  #author(client: number, authors: Map<string, Author>): Author | undefined {
    const replica = this.#writers.get(client);
    const id = replica && this.#core.memberOf(replica);
    if (id === undefined) return undefined;
    return getOrInsert(authors, id, () => ({ id, name: this.#core.nameOf(id) }));
  }

  #strangersAmong(letters: readonly Written[]): readonly number[] {
    const clients = new Set(letters.map(([, client]) => client));
    return [...clients].filter((client) => !this.#writers.has(client));
  }

  /** Of those who have begun to write. */
  #meet(strangers: readonly number[]): void {
    if (this.#isLooking || strangers.length === 0) return;
    this.#isLooking = true;
    const { troubles } = this.#core.device;
    this.#look(strangers)
      .then(
        () => this.onKnown.emit(),
        (error: unknown) => troubles.storage("authors", error),
      )
      .finally(() => {
        this.#isLooking = false;
      });
  }

  async #look(clients: readonly number[]): Promise<void> {
    if (clients.length === 0) return;
    const writers = await writersOf(this.#core, this.#note, clients, []);
    // Whom nobody knows by now stays a stranger: sessions come before letters.
    for (const client of clients) this.#writers.set(client, writers.get(client));
  }
}
