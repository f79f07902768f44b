/**
 * Recognises notes from earlier imports. The id of an imported note starts with a fingerprint of
 * its source, so every member's device recognises it after it was edited, renamed or moved. The
 * rest of the id is random: two devices that import at once must not write into one note.
 */
import { equalBytes, toHex } from "@skein/shared/bytes/bytes.ts";
import { fileNameOf, type PlacedFile } from "@skein/shared/chat/file.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { lamportMax } from "@skein/shared/log/plain.ts";
import { type CatalogNote, clipped } from "@skein/shared/catalog/catalog-view.ts";
import type { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { VaultFile } from "../../model/import/vault-file.ts";
import { nameOf } from "../../model/import/vault-map.ts";
import { removeMetadata } from "../../model/metadata/remove-metadata.ts";
import type { SpaceFiles } from "../files/api.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** How many of an id's 16 hexadecimal digits are the fingerprint. */
const fingerprintDigits = 11;

export class EarlierNotes {
  /** The notes that `idFor` has recognised. */
  readonly found = new Set<DocumentId>();
  readonly #core: SpaceCore;
  readonly #catalog: SpaceCatalog;
  readonly #tree: NoteTree;
  readonly #byFingerprint: ReadonlyMap<string, readonly CatalogNote[]>;
  readonly #byTitle: ReadonlyMap<string, readonly CatalogNote[]>;
  readonly #given = new Set<DocumentId>();

  constructor(core: SpaceCore, catalog: SpaceCatalog) {
    this.#core = core;
    this.#catalog = catalog;
    this.#tree = catalog.tree.get();
    // Ignore trashed notes: a cancelled import is in the trash, and must be repeatable.
    const kept = this.#tree.notes.filter(({ id }) => !this.#tree.is("trashed", id));
    this.#byTitle = Map.groupBy(kept, ({ title }) => title);
    this.#byFingerprint = Map.groupBy(kept, ({ id }) => id.slice(0, fingerprintDigits));
  }

  /** The id of the note with this source, or a new one. */
  idFor(source: string): DocumentId {
    const id = this.all(source).find((each) => !this.found.has(each));
    if (id !== undefined) this.found.add(id);
    return id ?? this.newId(source);
  }

  newId(source: string): DocumentId {
    const id = (this.#fingerprint(source) +
      this.#catalog.newNoteId().slice(fingerprintDigits)) as DocumentId;
    if (this.#given.has(id) || this.#tree.get(id) || this.#catalog.deleted.get().has(id))
      return this.newId(source);
    this.#given.add(id);
    return id;
  }

  all(source: string): DocumentId[] {
    return this.#byFingerprint.get(this.#fingerprint(source))?.map(({ id }) => id) ?? [];
  }

  /**
   * Finds the folder that an earlier import created for this source.
   * @param parent undefined for the folder of the whole import.
   */
  folder(source: string, title: string, parent: DocumentId | undefined): DocumentId | undefined {
    const tree = this.#tree;
    return this.all(source).find((folder) => {
      // A locked folder takes no new notes, so the import creates another.
      if (tree.is("locked", folder)) return false;
      if (parent !== undefined) return tree.isWithin(folder, parent);
      // Unrelated collections can share a note, such as an app's welcome page.
      const inside = tree.notes.filter(
        ({ id, kind }) => kind !== "folder" && tree.isWithin(id, folder),
      );
      const shared = inside.filter(({ id }) => this.found.has(id)).length;
      return shared > 0 && (tree.get(folder)?.title === title || shared * 2 >= inside.length);
    });
  }

  /** The notes with this title that no file of this import has claimed. */
  withTitle(folder: DocumentId | undefined, title: string): DocumentId[] {
    return (this.#byTitle.get(clipped(title)) ?? [])
      .filter(({ id, kind }) => kind !== "folder" && !this.found.has(id))
      .flatMap(({ id }) => (this.#tree.parentOf(id) === folder ? id : []));
  }

  /** The files that none of these notes has. Bytes are compared as far as this device has them. */
  async newFiles(
    candidates: readonly VaultFile[],
    notes: readonly DocumentId[],
    files: SpaceFiles,
    open: (file: VaultFile) => Promise<Blob | undefined>,
  ): Promise<VaultFile[]> {
    const { device, tag } = this.#core;
    const held: PlacedFile[] = [];
    for (const note of candidates.length > 0 ? notes : [])
      held.push(...(await device.queries.files(tag, note, 0, lamportMax)));
    const byName = Map.groupBy(held, ({ file }) => file.name);
    const isEqual = async (blob: Blob, { file }: PlacedFile): Promise<boolean> => {
      if (blob.size !== file.object.size) return false;
      let at = 0;
      for await (const piece of files.read(file.object)) {
        const own = await blob.slice(at, (at += piece.length)).arrayBuffer();
        if (!equalBytes(piece, new Uint8Array(own))) return false;
      }
      return true;
    };
    const added: VaultFile[] = [];
    for (const file of candidates) {
      const similar = byName.get(fileNameOf(nameOf(file.path))) ?? [];
      const blob = similar.length > 0 ? await open(file) : undefined;
      let isHeld = false;
      for (const version of blob ? new Set([blob, (await removeMetadata(blob)) ?? blob]) : [])
        for (const each of similar) isHeld ||= await isEqual(version, each);
      if (!isHeld) added.push(file);
    }
    return added;
  }

  #fingerprint(source: string): string {
    const bytes = new TextEncoder().encode(`${this.#core.tag}\n${source}`);
    return toHex(sha256(bytes)).slice(0, fingerprintDigits);
  }
}
