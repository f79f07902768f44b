/**
 * When `skein sync` finds that the note of a Markdown file is in the trash, this finds out whether
 * the trashing device had received the file's last edit. If not, the caller restores the note. A
 * "gesture" is one user action in the catalog, the document that holds the note tree.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { NoteGesture } from "@skein/shared/catalog/catalog-history.ts";
import { readChange } from "@skein/shared/crdt/engine/automerge-change.ts";
import type { Space } from "../../engine/space.ts";
import { Causality } from "../../runtime/notes/causality.ts";
import type { LastEdit, Position } from "./records.ts";

const recentGestures = 20;

/** Caches what it reads, so create a new one each time the files and notes are compared. */
export class Trashings {
  readonly #space: Space;
  readonly #gestures = new Map<number, Promise<readonly NoteGesture[]>>();
  readonly #causality: Causality;
  #positions: Promise<Map<string, Position>> | undefined;

  constructor(space: Space) {
    this.#space = space;
    this.#causality = new Causality(space.core);
  }

  /** Whether the note or an ancestor in the tree was trashed by a device that had `edit`. */
  async follow(id: DocumentId, edit: LastEdit): Promise<boolean> {
    const tree = this.#space.catalog.tree.get();
    for (let at: DocumentId | undefined = id; at !== undefined; at = tree.parentOf(at)) {
      if (!tree.get(at)?.trashed) continue;
      const gesture = (await this.#find(at, recentGestures)) ?? (await this.#find(at, Infinity));
      if (gesture === undefined) return true;
      const position = (await (this.#positions ??= this.#readPositions())).get(gesture.hash);
      const depends = position && (await this.#causality.follows(position, edit));
      // If the logs cannot tell, compare clocks. The catalog's times are whole seconds.
      if (depends ?? gesture.timeMs + 1_000 > edit.atMs) return true;
    }
    return false;
  }

  async #find(note: DocumentId, count: number): Promise<NoteGesture | undefined> {
    const all = await getOrInsert(this.#gestures, count, () => this.#space.catalog.activity(count));
    return all.find(({ notes }) =>
      notes.some(
        ({ id, fields }) =>
          id === note && fields.some(({ name, after }) => name === "trashed" && after === true),
      ),
    );
  }

  /** Returns the log position of each catalog change since the last compaction, by hash. */
  async #readPositions(): Promise<Map<string, Position>> {
    const { device, tag, documents } = this.#space.core;
    const positions = new Map<string, Position>();
    for (const update of (await device.models.document(tag, documents.catalog)).updates) {
      for (const { change } of authoredChanges(device.suite, documents.catalog, [update])) {
        const read = readChange(change);
        if (!isMalformed(read)) positions.set(read.hash, update.id);
      }
    }
    return positions;
  }
}
