/** Creates a note with the content, icon and tags of another. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { OpenNotes } from "./open-notes.ts";

export class NoteCopies {
  readonly #catalog: SpaceCatalog;
  readonly #notes: OpenNotes;

  constructor(catalog: SpaceCatalog, notes: OpenNotes) {
    this.#catalog = catalog;
    this.#notes = notes;
  }

  async duplicateNote(note: DocumentId, title: string): Promise<DocumentId | undefined> {
    const { duplicateNote } = await import("./duplicate-note.ts");
    const tree = this.#catalog.tree.get();
    const { icon, tags } = tree.get(note) ?? {};
    const place = { parent: tree.parentOf(note), place: { after: note } };
    return duplicateNote(this.#notes, note, () =>
      this.#catalog.createNote(title, { ...place, icon, ...(tags && { tags }) }),
    );
  }

  async newFromTemplate(template: DocumentId): Promise<DocumentId | undefined> {
    const { duplicateNote } = await import("./duplicate-note.ts");
    const { title = "", icon, tags } = this.#catalog.tree.get().get(template) ?? {};
    const more = { icon, ...(tags && { tags }) };
    return duplicateNote(this.#notes, template, () => this.#catalog.createNote(title, more));
  }
}
