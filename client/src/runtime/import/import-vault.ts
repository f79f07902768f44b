/**
 * Imports a vault (another app's exported notes) into a space, with its folders, links and files. A
 * note's content is written before it is added to the catalog (the list of notes), so nobody sees
 * an empty note. Everything goes into one folder, so trashing that folder undoes the import.
 */
import { type AttachedFile, fileNameOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import { type SavedComment, type SavedNode, contentOf } from "../../model/export/space-file.ts";
import { previewOf } from "../../model/files/preview.ts";
import { withMovedEmbeds } from "../../model/import/moved-embeds.ts";
import { removeMetadata } from "../../model/metadata/remove-metadata.ts";
import type { FileAttributes } from "../../model/note/note-file.ts";
import type { NotePlan, SpaceCatalog } from "../catalog/catalog.ts";
import { readEarlier, resembles, updateNote } from "./changed-notes.ts";
import { textDigest } from "./import-mark.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { OpenNotes } from "../notes/open-notes.ts";
import { EarlierNotes } from "./earlier-notes.ts";
import { untilCurrent } from "./until-current.ts";
import { writeFirstText } from "./first-text.ts";
import type { NotePeers } from "../../engine/core/note-peers.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { adviceFor } from "../../model/import/detect-source.ts";
import { fileNode, line } from "../../model/import/foreign-text.ts";
import { type Remark, remarksAsNote, reportPages } from "../../model/import/remarks.ts";
import { type VaultNote, VaultReader } from "../../model/import/vault-reader.ts";
import { withRoot } from "../../model/import/sources/bases.ts";
import { rosterOf } from "../messages/member-roster.ts";
import { importSavedComments } from "./saved-comments.ts";
import type { Vault, VaultFile } from "../../model/import/vault-file.ts";
import { folderOf, type Item, nameOf, withoutNotionId } from "../../model/import/vault-map.ts";
import type { SpaceFiles } from "../files/api.ts";
import type { ImportOptions, ImportReport } from "../api/transfer.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";

export interface ImportPlace {
  readonly core: SpaceCore;
  readonly catalog: SpaceCatalog;
  readonly files: SpaceFiles;
  readonly peers: NotePeers;
  readonly notes: OpenNotes;
}

/** The number of notes that are read concurrently. Each may wait for its images. */
const concurrency = 6;
/** The number of notes that are added to the catalog in one batch. */
const catalogBatchSize = 60;

// Untranslated: a later import, in any language, finds this folder by its title.
const defaultName = "Imported notes";

/** The minimum interval between progress reports. */
const progressEveryMs = 100;

/** A note's content, ready to be written once its files are queued for upload. */
interface PlacedText {
  readonly id: DocumentId;
  readonly path: string;
  readonly nodes: readonly SavedNode[];
  readonly files: readonly AttachedFile[];
  readonly tags: readonly string[];
}

/** Rejects with the signal's reason or with a storage error. */
export function importVault(
  place: ImportPlace,
  vault: Vault,
  options: ImportOptions,
): Promise<ImportReport> {
  return new VaultImport(place, vault, options).run();
}

class VaultImport {
  readonly #place: ImportPlace;
  readonly #vault: Vault;
  readonly #options: ImportOptions;
  /** Aborts the import, on cancellation or failure. */
  readonly #abort = new AbortController();
  readonly #reader: VaultReader;
  readonly #earlier: EarlierNotes;
  /** The items that this import has added to the catalog, each with its parent folder. */
  readonly #created = new Map<DocumentId, DocumentId | undefined>();
  /** By path, the note that a file was attached to. */
  readonly #holders = new Map<string, DocumentId>();
  readonly #folders = new Map<string, DocumentId>();
  /** The paths of all folders that contain files, at any depth. */
  readonly #filledFolders = new Set<string>();
  readonly #kept = new Map<string, Promise<AttachedFile | undefined>>();
  /** The stored files that are not queued for upload yet. */
  #unqueuedFiles: AttachedFile[] = [];
  readonly #comments: ReadonlyMap<string, readonly SavedComment[]>;
  /** Maps the ids that notes had in an export to their new ids. */
  readonly #notes = new Map<string, DocumentId>();
  /** The digest of each note's file. */
  readonly #sources = new Map<DocumentId, string>();
  #top: DocumentId | undefined;
  /** The title of the folder that holds the import, if it has one. */
  #root: string | undefined;
  #done = 0;
  #reportedAtMs = 0;
  #total = 0;
  #fileCount = 0;

  constructor(place: ImportPlace, vault: Vault, options: ImportOptions) {
    this.#place = place;
    this.#vault = vault;
    this.#options = options;
    this.#earlier = new EarlierNotes(place.core, place.catalog);
    const idFor = (source: string): DocumentId => {
      const id = this.#earlier.idFor(source);
      this.#sources.set(id, textDigest(source));
      return id;
    };
    const isOnlyMe = kindOf(place.core) === "private notes";
    this.#reader = new VaultReader(idFor, this.#abort.signal, isOnlyMe);
    this.#comments = new Map(vault.notes?.map(({ path, comments }) => [path, comments]));
  }

  async run(): Promise<ImportReport> {
    const { signal } = this.#options;
    const { core, catalog } = this.#place;
    const failed = Promise.withResolvers<never>();
    const end = (reason: unknown) => {
      failed.reject(reason);
      this.#abort.abort(reason);
    };
    const cancel = () => end(signal.reason);
    signal.addEventListener("abort", cancel);
    // On a full disk a write waits for free space. Fail the import instead of keeping the user
    // waiting.
    const undo = core.onTrouble.on((error) => {
      if (error !== undefined) end(error);
    });
    try {
      signal.throwIfAborted();
      return await Promise.race([this.#run(), failed.promise]);
    } catch (error) {
      this.#abort.abort(error);
      for (const [id, parent] of signal.aborted ? this.#created : []) {
        if (parent === undefined || !this.#created.has(parent)) await catalog.trashNote(id, true);
      }
      throw error;
    } finally {
      this.#place.files.sendOut();
      signal.removeEventListener("abort", cancel);
      undo();
    }
  }

  async #run(): Promise<ImportReport> {
    const reader = this.#reader;
    await reader.open(this.#vault, {
      roster: rosterOf(this.#place.core),
      sheets: this.#options.sheets,
    });
    const files = [...reader.files.values()].filter(({ isOnlyIfLinked }) => !isOnlyIfLinked);
    for (const { path } of files) {
      let folder = folderOf(path);
      for (; folder !== "" && !this.#filledFolders.has(folder); folder = folderOf(folder)) {
        this.#filledFolders.add(folder);
      }
    }
    this.#total = files.length * 2;
    await forEachConcurrently(
      this.#place.core,
      files.filter(({ format }) => format !== undefined),
      async (file) => {
        this.#abort.signal.throwIfAborted();
        await reader.readHead(file);
        this.#reportProgress(file.path);
      },
    );
    reader.nested.checkSizes();
    const [only, ...more] = files.filter(({ path }) => !reader.nested.of(path));
    const alone = only && more.length === 0 && reader.notes.has(only.path) ? only.path : undefined;
    const isAlone = alone !== undefined;
    const changed = await this.#findChanged(isAlone);
    const texts = [...reader.notes.values()].filter(({ id }) => !this.#earlier.found.has(id));
    const others = files.filter(({ path }) => !reader.notes.has(path));
    this.#total = texts.length * 2 + changed.length + others.length;
    this.#done = texts.length;
    for (const { path, id: before = "" } of this.#vault.notes ?? []) {
      const id = reader.notes.get(path)?.id;
      if (id !== undefined) this.#notes.set(before, id);
    }
    texts.sort(this.#parentsFirst);
    if (isAlone) this.#top = reader.notes.get(alone)?.id;
    else this.#root = this.#vault.name || defaultName;
    for (let at = 0; at < texts.length; at += catalogBatchSize) {
      const together = texts.slice(at, at + catalogBatchSize);
      const placed: PlacedText[] = [];
      await forEachConcurrently(this.#place.core, together, async (text) => {
        placed.push(await this.#placed(text));
      });
      await this.#write(placed);
      await this.#list(together, placed, isAlone);
    }
    for (const note of changed) await this.#update(note);
    const skipped = this.#earlier.found.size - changed.length + (await this.#keepOthers(others));
    const remarks = reader.remarks.map((remark) => ({
      ...remark,
      note: remark.note ?? this.#holders.get(remark.of),
    }));
    const [remarksNote] = await this.#writeReport(remarks, isAlone);
    return {
      top: this.#top,
      notes: texts.length + changed.length,
      files: this.#fileCount,
      remarks,
      remarksNote,
      ...(skipped > 0 && { skipped }),
      ...(reader.hidden.size > 0 && { hidden: [...reader.hidden.values()].sort(byPlace) }),
    };
  }

  /** Gives each changed file the id of its earlier note, and returns those that need an update. */
  async #findChanged(isAlone: boolean): Promise<VaultNote[]> {
    const [earlier, reader, tree] = [this.#earlier, this.#reader, this.#place.catalog.tree.get()];
    const name = this.#vault.name || defaultName;
    // Without an unchanged note, only the name and the words suggest that it is the same collection.
    const known = earlier.folder("folder ", name, undefined);
    const tops = known
      ? [known]
      : earlier.all("folder ").filter((id) => tree.get(id)?.title === name);
    const changed: VaultNote[] = [];
    const unknown = [...reader.notes.values()].filter(
      ({ id, file }) => !earlier.found.has(id) && !file.isNew,
    );
    for (const note of unknown.sort((a, b) => this.#depthOf(a) - this.#depthOf(b))) {
      const list = this.#noteAround(note.path);
      const folders = earlier
        .all(`folder ${this.#home(note.path)}`)
        .filter((id) => tops.some((top) => id === top || tree.isWithin(id, top)));
      const ids = (list ? [list] : isAlone ? [undefined] : folders).flatMap((folder) =>
        earlier.withTitle(folder, note.head.title),
      );
      const source = this.#sources.get(note.id) ?? "";
      for (const id of ids) {
        this.#abort.signal.throwIfAborted();
        const old = await readEarlier(this.#place, id);
        const isSame = old.source === source;
        if (!isSame && (old.isEdited || (isAlone && old.source === undefined))) continue;
        const isCertain = isSame || (known !== undefined && ids.length === 1);
        if (!isCertain && !resembles(old.text, await reader.textOf(note))) continue;
        earlier.found.add(id);
        this.#sources.set(id, source);
        reader.notes.set(note.path, { ...note, id });
        if (!isSame) changed.push({ ...note, id });
        break;
      }
    }
    return changed;
  }

  /** The id of the list or row that a note lies in. */
  #noteAround(path: string): DocumentId | undefined {
    const nesting = this.#reader.nested.of(path);
    return nesting && this.#reader.notes.get(nesting.parent)?.id;
  }

  #depthOf({ path }: VaultNote): number {
    return this.#reader.nested.of(path)?.depth ?? 0;
  }

  readonly #parentsFirst = (a: VaultNote, b: VaultNote): number => {
    const [one = 0, other = 0] = [a, b].map(({ path }) => this.#reader.nested.of(path)?.position);
    return this.#depthOf(a) - this.#depthOf(b) || one - other || byPlace(a, b);
  };

  async #update(note: VaultNote): Promise<void> {
    const { id, nodes, files, tags } = await this.#placed(note);
    await this.#queueFiles();
    const source = this.#sources.get(id) ?? "";
    await updateNote(this.#place, id, { source, content: contentOf(nodes), files });
    await this.#place.catalog.tagNote(id, { add: tags, remove: [] });
  }

  async #queueFiles(): Promise<void> {
    const unqueued = this.#unqueuedFiles.splice(0);
    // Send notes before images, whose upload keeps the page busy for much longer.
    if (unqueued.length > 0) await this.#place.files.say(unqueued, "later");
  }

  async #placed(note: VaultNote): Promise<PlacedText> {
    this.#abort.signal.throwIfAborted();
    const { id, path } = note;
    const { nodes, tags } = await this.#reader.readBody(note);
    const files = new Map<string, AttachedFile>();
    const root = note.file.root ?? this.#root;
    const withViews = nodes.map((node) => {
      if (note.head.front.isExported) return withMovedEmbeds(node, this.#notes);
      return root === undefined ? node : withRoot(node, nameOf(root));
    });
    const placed = await this.#withFiles(withViews, files, path);
    for (const file of files.keys()) this.#holders.set(file, id);
    this.#reportProgress(path);
    return { id, path, nodes: placed, files: [...files.values()], tags };
  }

  /** Commits the notes together, which is many times faster than one by one. */
  async #write(texts: readonly PlacedText[]): Promise<void> {
    const { core, peers } = this.#place;
    await this.#queueFiles();
    const writing: Promise<void>[] = [];
    await forEachConcurrently(
      this.#place.core,
      texts,
      async ({ id, path, nodes, files: named }) => {
        this.#abort.signal.throwIfAborted();
        const content = contentOf(nodes);
        const comments = this.#comments.get(path);
        const saying = comments && { comments, notes: this.#notes, namesAuthors: true };
        const said = saying && (await importSavedComments(core, id, saying));
        const written = writeFirstText(core, peers, id, {
          content,
          files: named,
          source: this.#sources.get(id),
          ...(said && { said }),
        });
        // The `Promise.all` below reports a failure.
        written.catch(() => {});
        writing.push(written);
      },
    );
    await Promise.all(writing);
    this.#abort.signal.throwIfAborted();
  }

  /**
   * Stores the files that the nodes refer to, and replaces their source paths with the stored
   * files' names.
   */
  async #withFiles(
    nodes: readonly SavedNode[],
    files: Map<string, AttachedFile>,
    notePath: string,
  ): Promise<SavedNode[]> {
    const placed: SavedNode[] = [];
    for (const node of nodes) {
      const { type, attrs, content } = node;
      if (type !== "file") {
        const inside = content && { content: await this.#withFiles(content, files, notePath) };
        placed.push({ ...node, ...inside });
        continue;
      }
      const path = String(attrs?.["file"]);
      const file = this.#reader.files.get(path);
      const kept = file && (await this.#keep(file));
      if (kept === undefined) {
        this.#reader.remark("links", notePath, path);
        const described = [attrs?.["alt"], attrs?.["caption"]].filter(Boolean).map(String);
        placed.push(
          line(
            [withoutIsolates(t("{file} is missing", { file: nameOf(path) })), ...described].join(
              ": ",
            ),
          ),
        );
        continue;
      }
      const { name, object, preview } = kept;
      const here: Partial<FileAttributes> = {
        file: nameOfObject(object),
        name,
        pictureWidth: preview?.width ?? 0,
        pictureHeight: preview?.height ?? 0,
      };
      files.set(path, kept);
      // A picture is exported as an embed anyway.
      const { syntax: _, ...ofPicture } = attrs ?? {};
      placed.push({ type, attrs: { ...(preview ? ofPicture : attrs), ...here } });
    }
    return placed;
  }

  #keep(file: VaultFile): Promise<AttachedFile | undefined> {
    return getOrInsert(this.#kept, file.path, () => this.#storeFile(file));
  }

  async #storeFile(file: VaultFile): Promise<AttachedFile | undefined> {
    const { path, size } = file;
    const { files } = this.#place;
    if (size > this.#options.fileBytesMax) {
      this.#reader.remark(
        "left out",
        path,
        t("is larger than your settings allow", { context: "remark after a file name" }),
      );
      return undefined;
    }
    const blob = await this.#reader.blobOf(file);
    // The file is unreadable or empty.
    if (blob === undefined || blob.size === 0) {
      if (blob !== undefined)
        this.#reader.remark(
          "left out",
          path,
          t("is empty", { context: "remark after a file name" }),
        );
      return undefined;
    }
    const content = this.#options.keepsLocation ? blob : await removeMetadata(blob);
    if (content === undefined) {
      const remark = t(
        "may contain a location that cannot be removed. To add it unchanged, turn off “Remove location from photos and videos” in Settings",
        { context: "remark after a file name" },
      );
      this.#reader.remark("left out", path, remark);
      return undefined;
    }
    const { signal } = this.#abort;
    const drawn = await previewOf(blob);
    const small = drawn && (await files.keep(drawn.bytes, () => {}, signal));
    const object = await files.keep(content, () => {}, signal);
    const preview = small && drawn && { width: drawn.width, height: drawn.height, object: small };
    const kept = { name: fileNameOf(nameOf(path)), object, preview };
    this.#unqueuedFiles.push(kept);
    this.#fileCount++;
    return kept;
  }

  /**
   * Puts the files that no note refers to into new notes, one per folder. Returns how many of them
   * an earlier import already has.
   */
  async #keepOthers(others: readonly VaultFile[]): Promise<number> {
    const left = others.filter((file) => !this.#kept.has(file.path));
    const holders = [...this.#earlier.found, ...this.#earlier.all("files")];
    if (holders.length > 0) await untilCurrent(this.#place.core, this.#abort.signal);
    const unnamed = await this.#earlier.newFiles(left, holders, this.#place.files, (file) =>
      this.#reader.blobOf(file),
    );
    this.#done = this.#total - unnamed.length;
    const byFolder = Map.groupBy(unnamed, ({ path }) =>
      this.#reader.nested.folderFor(folderOf(path)),
    );
    for (const [folder, inIt] of byFolder) {
      const files = new Map<string, AttachedFile>();
      const nodes: SavedNode[] = [];
      for (const file of inIt) {
        this.#abort.signal.throwIfAborted();
        this.#reportProgress(file.path);
        const isKept = (await this.#keep(file)) !== undefined;
        if (!isKept) continue;
        nodes.push(...(await this.#withFiles([fileNode(file.path)], files, folder)));
        // A file with a format has its own remark about why it is no note.
        const advice = this.#reader.files.get(file.path)?.format ? undefined : adviceFor(file.path);
        const remark = advice ?? (this.#reader.notes.size === 0 && noNotes);
        if (remark) this.#reader.remark("long", file.path, remark);
      }
      if (nodes.length === 0) continue;
      const id = this.#earlier.newId("files");
      for (const file of files.keys()) this.#holders.set(file, id);
      await this.#write([{ id, path: folder, nodes, tags: [], files: [...files.values()] }]);
      const { plans, parent } = this.#foldersTo(folder);
      await this.#create([...plans, { id, title: t("Files"), parent }]);
    }
    return left.length - unnamed.length;
  }

  async #list(
    texts: readonly VaultNote[],
    placed: readonly PlacedText[],
    isAlone: boolean,
  ): Promise<void> {
    const tagsOf = new Map(placed.map(({ id, tags }) => [id, tags]));
    const plans: NotePlan[] = [];
    for (const { id, path, file, head } of texts) {
      const { title, front } = head;
      const { createdMs = file.modifiedMs, icon, template, archived } = front;
      const tags = tagsOf.get(id) ?? [];
      const list = this.#noteAround(path);
      const to = isAlone || list ? undefined : this.#foldersTo(this.#home(path));
      plans.push(...(to?.plans ?? []));
      if (to && this.#earlier.withTitle(to.parent, title).length > 0)
        this.#reader.remark(
          "changed",
          path,
          t("differs from an earlier import, so both versions are kept", {
            context: "remark after a file name",
          }),
        );
      plans.push({
        id,
        title,
        tags,
        createdMs,
        icon,
        template,
        archived,
        parent: list ?? to?.parent,
      });
    }
    await this.#create(plans);
  }

  async #create(plans: readonly NotePlan[]): Promise<void> {
    for (const { id, parent } of plans) this.#created.set(id, parent);
    await this.#place.catalog.createNotes(plans);
  }

  /**
   * The folder of a note. A note next to a folder of the same name goes into that folder, because
   * that is how Notion exports nested pages. A list takes the place of that folder.
   */
  #home(path: string): string {
    const own = path.replace(/\.[^./]+$/u, "");
    return this.#filledFolders.has(own) && !this.#reader.nested.isHolder(path)
      ? own
      : folderOf(path);
  }

  /**
   * Returns the folder for a path, and plans for the folders along it that are not in the catalog
   * yet.
   */
  #foldersTo(path: string): { readonly plans: NotePlan[]; readonly parent: DocumentId } {
    const plans: NotePlan[] = [];
    const folder = (key: string, title: string, parent: DocumentId | undefined): DocumentId => {
      const known = this.#folders.get(key);
      if (known !== undefined) return known;
      const earlier = this.#earlier.folder(`folder ${key}`, title, parent);
      const id = earlier ?? this.#earlier.newId(`folder ${key}`);
      this.#folders.set(key, id);
      if (earlier === undefined) plans.push({ id, title, kind: "folder", parent });
      return id;
    };
    let parent = folder("", this.#vault.name || defaultName, undefined);
    this.#top = parent;
    let key = "";
    for (const part of path === "" ? [] : path.split("/")) {
      key = key === "" ? part : `${key}/${part}`;
      parent = folder(key, withoutNotionId(part), parent);
    }
    return { plans, parent };
  }

  async #writeReport(remarks: readonly Remark[], isAlone: boolean): Promise<DocumentId[]> {
    const { core, peers } = this.#place;
    const ids: DocumentId[] = [];
    const pages = reportPages(remarks);
    for (const page of pages) {
      const id = this.#earlier.idFor(JSON.stringify([this.#vault.name, page]));
      ids.push(id);
      if (this.#earlier.found.has(id)) continue;
      await writeFirstText(core, peers, id, { content: contentOf(remarksAsNote(page)), files: [] });
      const to = isAlone ? undefined : this.#foldersTo("");
      const title =
        pages.length > 1
          ? t("Import report {page, number} of {pages, number}", {
              page: ids.length,
              pages: pages.length,
            })
          : t("Import report");
      await this.#create([...(to?.plans ?? []), { id, title, parent: to?.parent }]);
    }
    return ids;
  }

  #reportProgress(path: string): void {
    this.#done++;
    const nowMs = this.#place.core.device.env.clock.now();
    if (Math.abs(nowMs - this.#reportedAtMs) < progressEveryMs) return;
    this.#reportedAtMs = nowMs;
    this.#options.onProgress({ done: this.#done, total: this.#total, name: nameOf(path) });
  }
}

const noNotes = t("is not a note: export notes as Markdown, Word, HTML, ENEX, TextBundle or CSV", {
  context: "remark after a file name",
});

const names = new Intl.Collator(undefined, { numeric: true });

/** Sorts like a file manager: folders first, then by name. */
function byPlace(a: Pick<Item, "path">, b: Pick<Item, "path">): number {
  const [left, right] = [a.path.split("/"), b.path.split("/")];
  for (let at = 0; ; at++) {
    const [one, other] = [left[at] ?? "", right[at] ?? ""];
    const [isNote, isOtherNote] = [at === left.length - 1, at === right.length - 1];
    if (isNote !== isOtherNote) return isNote ? 1 : -1;
    const order = names.compare(one, other);
    if (order !== 0 || isNote) return order;
  }
}

/** Processes items with limited concurrency, yielding to the event loop after each. */
async function forEachConcurrently<T>(
  { device }: SpaceCore,
  items: readonly T[],
  work: (item: T) => Promise<void>,
): Promise<void> {
  const left = items.values();
  const worker = async () => {
    for (const item of left) {
      await work(item);
      await device.scheduler.sleep(0);
    }
  };
  await Promise.all(Array.from({ length: concurrency }, worker));
}
