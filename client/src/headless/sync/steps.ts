/**
 * Creates, moves and trashes notes and files as `skein sync` has planned (plan.ts). Each step is
 * either safe to plan again after a crash, or recorded before it starts.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";
import { withPlainSyntax } from "../../model/import/markdown-spaces.ts";
import { folderOf, nameOf } from "../../model/import/vault-map.ts";
import { isListText } from "../../model/lists/files/list-text.ts";
import type { NotePlan } from "../../runtime/catalog/catalog.ts";
import { checkWritable } from "../../sdk/channels.ts";
import { parseNote } from "../../sdk/note-text.ts";
import { attempt, batchesOf, commit, type Context } from "./context.ts";
import { checkEditable, mayEdit } from "./locked-notes.ts";
import type { Original } from "./moved-in.ts";
import { checkNesting } from "./nesting.ts";
import { titlesTo } from "./observe.ts";
import { directoriesFor, stepsTo, titleOf } from "./paths.ts";
import type { Observed, Step } from "./plan.ts";
import { purgeDownloads, purgeTrash } from "./purge-trash.ts";
import type { NoteRecord, Place } from "./records.ts";
import { tagsOf, type TextSync } from "./text-sync.ts";

const createdTogether = 1_024;

interface Folder {
  readonly id: DocumentId | undefined;
  readonly titles: readonly string[];
}

export class StepRunner {
  readonly #context: Context;
  readonly #observed: Observed;
  readonly #text: TextSync;
  readonly #originals: ReadonlyMap<string, Original>;
  readonly #folders = new Map<string, Folder>([["", { id: undefined, titles: [] }]]);
  /** New notes and folders that are not in the catalog (the space's note tree) yet. */
  readonly #plans: NotePlan[] = [];
  /** The notes whose files have moved, by their new paths. */
  readonly #moves = new Map<string, DocumentId>();
  /** Directories that notes have left. */
  readonly #left = new Set<string>();

  /** @param originals by the path of each new file that came from another audience. */
  constructor(
    context: Context,
    observed: Observed,
    text: TextSync,
    originals: ReadonlyMap<string, Original>,
  ) {
    this.#originals = originals;
    this.#context = context;
    this.#observed = observed;
    this.#text = text;
    const tree = context.space.catalog.tree.get();
    const directoryOf = directoriesFor(observed.records, observed.listing);
    for (const { id, kind } of tree.notes) {
      if (tree.is("trashed", id) || (kind !== "folder" && tree.childrenOf(id).length === 0))
        continue;
      const titles = titlesTo(tree, id);
      if (!this.#folders.has(directoryOf(titles)))
        this.#folders.set(directoryOf(titles), { id, titles });
    }
  }

  /** False if no step succeeded. */
  async run(steps: readonly Step[]): Promise<boolean> {
    const context = this.#context;
    let hasProgressed = false;
    const deleted = steps.flatMap((step) =>
      step.kind === "forget" && this.#observed.erased.has(step.id)
        ? (context.records.get(step.id) ?? [])
        : [],
    );
    for (const step of steps) if (step.kind === "move note") this.#moves.set(step.path, step.id);
    await purgeTrash(context, deleted);
    await purgeDownloads(context, deleted);
    for (const batch of batchesOf(steps, createdTogether, context)) {
      for (const step of batch) {
        const label = labelOf(step, context);
        if (!(await attempt(context, step.path, () => this.#run(step)))) continue;
        hasProgressed = true;
        if (label !== undefined) context.onChange(step.kind, label);
      }
      await this.#createPlanned();
    }
    await this.#trashEmptyFolders();
    return hasProgressed;
  }

  async #run(step: Step): Promise<boolean> {
    const { records, space } = this.#context;
    if (step.kind.endsWith("note")) checkWritable(space);
    if (step.kind === "create note" || step.kind === "move note") this.#checkFolder(step.path);
    if (step.kind === "create note") {
      const original = this.#originals.get(step.path);
      return original ? this.#moveHere(original, step.path) : this.#createNote(step.path);
    }
    const { id, path } = step;
    const record = records.get(id);
    if (step.kind === "move note" || step.kind === "trash note") checkEditable(space, id);
    // The step that was to free the path has failed.
    if (step.kind === "pair" && (records.at(path) ?? record) !== record && records.at(path)?.base)
      return false;
    if (step.kind === "pair")
      records.put({
        id,
        path,
        place: step.place,
        outgoing: record?.outgoing,
        displaced: record?.displaced,
      });
    else if (step.kind === "forget" || record === undefined) records.delete(id);
    else if (step.kind === "restore note") await this.#restoreNote(record, step.hasFile);
    else if (step.kind === "move note") await this.#moveNote(record, path);
    else if (step.kind === "move file") return this.#moveFile(record, path, step.place);
    else if (step.kind === "trash note") return this.#trashNote(record);
    else if (step.kind === "trash file") return this.#trashFile(record, path, step.hasFile);
    return true;
  }

  /** Notes and folders are created together, so a lock must be noticed before one is planned. */
  #checkFolder(path: string): void {
    for (const directory of stepsTo(folderOf(path))) {
      const id = this.#folders.get(directory)?.id;
      if (id !== undefined) checkEditable(this.#context.space, id);
    }
  }

  #createNote(path: string): boolean {
    const { space, records, listing } = this.#context;
    const [text = "", file] = [this.#observed.texts.get(path), listing.files.get(path)];
    checkNewNote(text);
    const { icon, template, archived, createdMs = file?.modifiedMs } = parseFrontMatter(text).front;
    const [id, title, folder] = [
      space.catalog.newNoteId(),
      titleOf(path),
      this.#folderAt(folderOf(path)),
    ];
    this.#plans.push({
      id,
      title,
      parent: folder.id,
      tags: tagsOf(text),
      icon,
      template,
      archived,
      createdMs,
    });
    records.put({ id, path, place: { folders: folder.titles, title }, identity: file?.identity });
    return true;
  }

  async #moveHere({ space: source, record: old }: Original, path: string): Promise<boolean> {
    const { app, space, records, listing, write } = this.#context;
    const sharing = await app.sharing.open(source.tag, old.id);
    // The other directory's sync may have trashed the note already.
    const move = async (): Promise<void> => {
      const id = await sharing.move(space.tag, { isFromTrash: true });
      const { base, isSaved, earlier, pastTexts, place } = old;
      const { identity } = listing.files.get(path) ?? {};
      const atTop = { ...place, folders: [] };
      records.put({ id, path, place: atTop, base, isSaved, earlier, pastTexts, identity });
    };
    await write(move).finally(() => sharing.close());
    await commit(this.#context);
    const record = records.at(path);
    if (record) await this.#moveNote({ ...record, path: nameOf(old.path) }, path);
    return true;
  }

  #folderAt(directory: string): Folder {
    let folder = this.#folders.get(directory);
    if (folder === undefined) {
      const [above, title] = [this.#folderAt(folderOf(directory)), nameOf(directory)];
      const list = this.#listAt(`${directory}.md`);
      const id = list ?? this.#context.space.catalog.newNoteId();
      if (list === undefined) this.#plans.push({ id, title, kind: "folder", parent: above.id });
      folder = { id, titles: [...above.titles, title] };
      this.#folders.set(directory, folder);
    }
    return folder;
  }

  /** The list that a file holds. The files in the directory of its name are its rows. */
  #listAt(path: string): DocumentId | undefined {
    const { records, space } = this.#context;
    const moved = this.#moves.get(path);
    const record = moved === undefined ? records.at(path) : records.get(moved);
    if (record === undefined || space.catalog.tree.get().is("trashed", record.id)) return undefined;
    const text = this.#observed.texts.get(path) ?? record.base?.text ?? "";
    return isListText(text) ? record.id : undefined;
  }

  async #createPlanned(): Promise<void> {
    const { space, write } = this.#context;
    await commit(this.#context);
    if (this.#plans.length > 0) await write(() => space.catalog.createNotes(this.#plans.splice(0)));
  }

  /** A note that leaves the trash also leaves its trashed folders, but a file that was put back stays where it is. */
  async #restoreNote({ id, path, place, gone }: NoteRecord, hasFile: boolean): Promise<void> {
    const { space, records, write } = this.#context;
    const [tree, directories] = [space.catalog.tree.get(), stepsTo(folderOf(path))];
    const isPutBack = hasFile && gone !== undefined && tree.highest("trashed", id) !== undefined;
    const above: DocumentId[] = [];
    for (let at = tree.parentOf(id); isPutBack && at !== undefined; at = tree.parentOf(at))
      above.unshift(at);
    for (const [depth, folder] of above.entries()) {
      if (!tree.get(folder)?.trashed) continue;
      const directory = directories[depth];
      // Restoring the folder must bring nothing else back.
      const isEmpty = tree.childrenOf(folder).every(({ trashed }) => trashed);
      if (!isEmpty || directory === undefined || this.#folders.has(directory)) break;
      if (tree.get(folder)?.kind !== "folder") break;
      await write(() => space.catalog.trashNote(folder, false));
      this.#folders.set(directory, { id: folder, titles: titlesTo(tree, folder) });
    }
    const folder = isPutBack ? this.#folderAt(folderOf(path)) : undefined;
    if (folder && folder.id !== tree.parentOf(id)) {
      await this.#createPlanned();
      await write(() => space.catalog.moveNote(id, folder.id, "last"));
      records.update(id, { place: { ...place, folders: folder.titles } });
    }
    await write(() => space.trashAndAnnounce(id, false));
  }

  /** Applies only what changed, so that a rename here and a move in the space both take effect. */
  async #moveNote({ id, path: from, place }: NoteRecord, path: string): Promise<void> {
    const {
      space: { catalog },
      records,
      write,
    } = this.#context;
    let { folders, title } = place;
    if (titleOf(path) !== titleOf(from)) {
      title = titleOf(path);
      await write(() => catalog.renameNote(id, title));
    }
    if (folderOf(path) !== folderOf(from)) {
      const folder = this.#folderAt(folderOf(path));
      await this.#createPlanned();
      // A list that was renamed with its directory keeps the order of its rows.
      if (catalog.tree.get().parentOf(id) !== folder.id)
        await write(() => catalog.moveNote(id, folder.id, "last"));
      folders = folder.titles;
      this.#left.add(folderOf(from));
    }
    records.update(id, { path, place: { folders, title }, gone: undefined });
  }

  async #moveFile({ id, path: from }: NoteRecord, path: string, place: Place): Promise<boolean> {
    const { records, disk } = this.#context;
    if (path !== from) {
      records.update(id, { moving: { path, place }, identity: disk.info(from)?.identity });
      await commit(this.#context);
      records.update(id, { moving: undefined });
      if (!disk.move(from, path)) return false;
    }
    records.update(id, { path, place, version: undefined });
    return true;
  }

  async #trashNote({ id, path, place }: NoteRecord): Promise<boolean> {
    const { records, space, disk, listing, write } = this.#context;
    if (disk.info(path)?.identity !== listing.files.get(path)?.identity) return false;
    // Trashing a note takes along the notes below it, whose files are still there.
    const tree = space.catalog.tree.get();
    const children = tree.childrenOf(id).filter(({ trashed }) => !trashed);
    if (children.length > 0) {
      await write(async () => {
        const folder = await space.catalog.createFolder(place.title, tree.parentOf(id));
        for (const child of children) await space.catalog.moveNote(child.id, folder, "last");
        for (const [directory, each] of this.#folders)
          if (each.id === id) this.#folders.set(directory, { ...each, id: folder });
      });
    }
    records.update(id, { gone: "deleting" });
    await commit(this.#context);
    await write(() => space.trashAndAnnounce(id, true));
    records.update(id, { gone: "deleted" });
    this.#left.add(folderOf(path));
    return true;
  }

  async #trashFile({ id }: NoteRecord, path: string, hasFile: boolean): Promise<boolean> {
    const { records, disk, listing } = this.#context;
    if (hasFile && this.#observed.movedAway.has(id)) {
      // The note moved to another space, which collects late edits from this original.
      records.update(id, { path });
      await this.#text.sync([id]);
    }
    if (hasFile && !disk.trash(path, listing.files.get(path))) return false;
    records.update(id, { gone: "trashed", earlier: undefined });
    // An unsent edit of a note that is being erased may end up only in this file.
    const { erased, movedAway } = this.#observed;
    if (!erased.has(id) && !movedAway.has(id)) records.update(id, { unsent: undefined });
    // Commit before another note's file takes the path.
    await commit(this.#context);
    return true;
  }

  async #trashEmptyFolders(): Promise<void> {
    const { space, listing, write } = this.#context;
    for (const directory of new Set([...this.#left].flatMap(stepsTo).sort().reverse())) {
      const [id, tree] = [this.#folders.get(directory)?.id, space.catalog.tree.get()];
      if (id === undefined || listing.directories.has(directory) || tree.get(id)?.kind !== "folder")
        continue;
      if (mayEdit(space, id) && tree.childrenOf(id).every(({ trashed }) => trashed))
        await write(() => space.catalog.trashNote(id, true));
    }
  }
}

/** Throws if a note cannot hold the text. Such a file must not leave a blank note. */
export function checkNewNote(text: string): void {
  checkNesting(parseNote(withPlainSyntax(text), { keepsSentences: true, find: () => undefined }));
}

/** The path to print for a step. Undefined if the step changes only the sync's records. */
export function labelOf(step: Step, { records }: Context): string | undefined {
  if (step.kind === "create note") return step.path;
  if (
    step.kind === "pair" ||
    step.kind === "forget" ||
    (step.kind === "trash file" && !step.hasFile)
  )
    return undefined;
  if (!step.kind.startsWith("move")) return step.path;
  const from = records.get(step.id)?.path;
  return from === step.path ? undefined : `${from} -> ${step.path}`;
}
