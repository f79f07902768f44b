/**
 * Tracks who wrote each character of an open note while it is being edited. It starts from the
 * stored history and then follows the document.
 */
import type * as Y from "yjs";
import { peerSeed, yjsClientId } from "@skein/shared/crdt/engine/peer.ts";
import type { MovedTextRange } from "@skein/shared/read-models/version-rows.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { OpenNote } from "../notes/api.ts";
import { Events } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { Authorship, type Written } from "../../model/history/authorship.ts";
import { readMovedText, writersOf } from "../notes/past.ts";
import type { WrittenBy, LiveAuthors as LiveAuthorsApi, Author } from "./api.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

type NoteDocument = Pick<OpenNote, "id" | "doc"> & { readonly fragment: string };

/** The number of Yjs client ids to derive for this tab. It usually needs only one per note. */
const ownPeersMax = 8;

export class LiveAuthors implements LiveAuthorsApi {
  readonly onKnown = new Events<void>();
  readonly #core: SpaceCore;
  readonly #note: DocumentId;
  readonly #fragment: Y.XmlFragment;
  #authorship: Authorship;
  readonly #unsubscribe: () => void;
  /** Maps Yjs client ids to replicas. The value is undefined if the writer is unknown. */
  readonly #writers = new Map<number, ReplicaId | undefined>();
  #isResolving = false;
  #isClosed = false;

  static async open(core: SpaceCore, note: NoteDocument): Promise<LiveAuthors> {
    const moved = await readMovedText(core, note.id);
    const authors = new LiveAuthors(core, note, moved);
    await authors.#resolveWriters(
      authors.#unknownClientsIn(authors.#authorship.of(authors.#fragment)),
    );
    return authors;
  }

  private constructor(core: SpaceCore, note: NoteDocument, moved: readonly MovedTextRange[]) {
    this.#core = core;
    this.#note = note.id;
    this.#fragment = note.doc.getXmlFragment(note.fragment);
    this.#authorship = new Authorship(note.doc, moved);
    this.#unsubscribe = core.onPast.on((known) => {
      if (known === note.id) this.#reloadAuthorship(note);
    });
    // Attribute this tab's edits to its user even before they are in a log.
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
    this.#resolveInBackground(this.#unknownClientsIn(letters));
    return written;
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
    this.#authorship.close();
  }

  /**
   * Reloads authorship after other devices have shared who wrote text that was moved before this
   * device had the note.
   */
  #reloadAuthorship(note: NoteDocument): void {
    const { troubles } = this.#core.device;
    const reloading = readMovedText(this.#core, note.id).then((moved) => {
      if (this.#isClosed) return;
      this.#authorship.close();
      this.#authorship = new Authorship(note.doc, moved);
      this.onKnown.emit();
    });
    void troubles.attempt("authors", reloading);
  }

  /** Returns the same object for all of an author's characters. */
  #author(client: number, authors: Map<string, Author>): Author | undefined {
    const replica = this.#writers.get(client);
    const id = replica && this.#core.memberOf(replica);
    if (id === undefined) return undefined;
    return getOrInsert(authors, id, () => ({ id, name: this.#core.nameOf(id) }));
  }

  #unknownClientsIn(letters: readonly Written[]): readonly number[] {
    const clients = new Set(letters.map(([, client]) => client));
    return [...clients].filter((client) => !this.#writers.has(client));
  }

  /** Looks up client ids that have newly appeared in the document. */
  #resolveInBackground(unknownClients: readonly number[]): void {
    if (this.#isResolving || unknownClients.length === 0) return;
    this.#isResolving = true;
    const { troubles } = this.#core.device;
    const resolving = this.#resolveWriters(unknownClients).then(() => this.onKnown.emit());
    void troubles.attempt("authors", resolving).finally(() => {
      this.#isResolving = false;
    });
  }

  async #resolveWriters(clients: readonly number[]): Promise<void> {
    if (clients.length === 0) return;
    const writers = await writersOf(this.#core, this.#note, clients, []);
    // A writer that is unknown now stays unknown, because a session is always announced before its
    // edits.
    for (const client of clients) this.#writers.set(client, writers.get(client));
  }
}
