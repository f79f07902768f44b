/**
 * The text half of `skein sync`: merges each Markdown file's edits into its note (push), and then
 * the note's into the file (pull). A record's "base" is the file's last synced text.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { tagsMax } from "@skein/shared/catalog/note-view.ts";
import { type Content, isEqual } from "../../model/content/content.ts";
import { withLosses } from "../../model/content/lost-changes.ts";
import { nodesOf } from "../../model/export/space-file.ts";
import type { Found } from "../../model/export/surroundings.ts";
import { tagsInText } from "../../model/import/foreign-text.ts";
import { parseFrontMatter } from "../../model/import/front-matter.ts";
import { createFileDownloader } from "../../runtime/api/file-downloader.ts";
import { postConflicts } from "../../runtime/notes/conflict-comments.ts";
import { checkWritable } from "../../sdk/channels.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { elementsIn, parseNote } from "../../sdk/note-text.ts";
import { download, upload } from "./attachments.ts";
import { committedBase } from "./committed-base.ts";
import { attempt, batchesOf, commit, type Context } from "./context.ts";
import { asideOf, savingMs, type TextFile } from "./disk.ts";
import { checkDisplaced, readRival, recoverWrite, written } from "./displaced.ts";
import { encodeLike, formOf, sampleOf } from "./encoding.ts";
import { HeldSaves } from "./held-saves.ts";
import {
  baseOfSave,
  needsCopy,
  withEarlier,
  withLaterLinks,
  withSave,
  type Writer,
} from "./history.ts";
import { FolderLinks, foundFile, foundIn, idOf } from "./links.ts";
import { checkEditable, mayEdit } from "./locked-notes.ts";
import { type MergedSave, mergedSave } from "./merged-save.ts";
import { filesInProperties, NextText } from "./next-text.ts";
import { type Draft, draftEdit, draftRest, readNote, spellingIn, versionOf } from "./note-store.ts";
import { isNotePath } from "./paths.ts";
import type { Base, Displaced, Links, NoteRecord } from "./records.ts";
import { savedEdit } from "./saved-text.ts";
import { directoriesIn, formKey } from "./shared-spelling.ts";
import type { Spelling } from "./spelling.ts";

const batchSize = 64;
/** Some file systems give two writes within this time the same timestamp. */
const timestampMs = 2_000;

interface Pushed {
  readonly id: DocumentId;
  readonly file: TextFile | undefined;
  readonly draft?: Draft | undefined;
  /** The merged content. Set only in a dry run, which does not store it. */
  readonly merged?: Content | undefined;
}

type Finish = () => void | Promise<void>;

export class TextSync {
  readonly #context: Context;
  readonly #held: HeldSaves;
  #links: FolderLinks;
  #bring = createFileDownloader();
  /** Notes whose replaced file was set aside, and may still receive a save (displaced.ts). */
  readonly #displaced = new Set<DocumentId>();

  constructor(context: Context) {
    this.#context = context;
    this.#held = new HeldSaves(context);
    this.#links = new FolderLinks(context, new Map());
  }

  /** Rebuilds the link index after paths have changed. `texts` has each new file, by path. */
  relink(texts: ReadonlyMap<string, string>): void {
    const aliases = Array.from(
      texts,
      ([path, text]) => [path, parseFrontMatter(text).front.aliases] as const,
    );
    this.#links = new FolderLinks(this.#context, new Map(aliases));
  }

  /** Whether a link's target has appeared, moved or changed. */
  hasStaleLinks({ path, base }: NoteRecord): boolean {
    const { attachments, listing } = this.#context;
    return [...(base?.links ?? [])].some(([key, link]) => {
      const target = this.#links.pathOf(key, path);
      if (typeof link === "string") return link === "wanted" && target !== undefined;
      const isThere =
        link.kind === "note" || listing.files.has(attachments.get(idOf(link))?.path ?? "");
      const isExact = base?.exact?.has(key) === true;
      if (isThere && this.#links.correction(key, link, path, isExact) !== undefined) return true;
      if (link.kind === "note" || target === undefined) return false;
      const known = attachments.at(target);
      return known?.id !== link.file.file || known.stamp !== listing.files.get(target)?.stamp;
    });
  }

  /** Completes edits that a crash interrupted, and upgrades the records of version 0.3. */
  async recover(): Promise<void> {
    const { records, space, isDryRun } = this.#context;
    for (const { id, path, outgoing } of isDryRun ? [] : records.all()) {
      if (outgoing === undefined || !space.catalog.tree.get().get(id)) continue;
      const rest = await attempt(this.#context, path, async () => {
        checkWritable(space);
        return { id, file: undefined, draft: await draftRest(space, id, outgoing) };
      });
      if (rest === undefined) continue;
      records.update(id, { outgoing: rest.draft?.outgoing, ...this.#appended() });
      await this.#append([rest]);
    }
    // Upgrade old records before any file is moved.
    for (const { id, path, base } of records.all()) {
      if (base === undefined || base.exact) continue;
      const upgraded = this.#links.baseOf(base.text, base.links, path, { hasOwnSpelling: true });
      records.update(id, { base: { ...base, ...upgraded } });
    }
    for (const { id, displaced } of isDryRun ? [] : records.all())
      if (displaced?.length) this.#displaced.add(id);
  }

  /** The notes whose saves wait for a connection. */
  get held(): ReadonlySet<DocumentId> {
    return this.#held.notes;
  }

  get hasDisplaced(): boolean {
    return this.#displaced.size > 0;
  }

  /** Merges saves that went into displaced files, and returns their notes. */
  async rescue(): Promise<DocumentId[]> {
    const rescued = new Set<DocumentId>();
    for (const id of this.#displaced) {
      await checkDisplaced(this.#context, id, async (displaced, text) => {
        const isMerged = await this.#pushDisplaced(id, displaced, text);
        if (isMerged) rescued.add(id);
        return isMerged;
      });
      if (!this.#context.records.get(id)?.displaced?.length) this.#displaced.delete(id);
    }
    return [...rescued];
  }

  async sync(ids: readonly DocumentId[]): Promise<void> {
    const context = this.#context;
    const { records, disk } = context;
    this.#bring = createFileDownloader(context.patienceMs);
    for (const batch of batchesOf(ids, batchSize, context)) {
      const pushed: Pushed[] = [];
      this.#held.startBatch(batch);
      for (const record of batch.flatMap((id) => records.get(id) ?? [])) {
        const result = await attempt(context, record.path, () => this.#push(record));
        if (result) pushed.push(result);
      }
      await this.#append(pushed);
      const finishes: (readonly [NoteRecord, Finish])[] = [];
      for (const each of pushed) {
        const record = records.get(each.id);
        const finish =
          record && (await attempt(context, record.path, () => this.#pull(record, each)));
        if (record && finish) finishes.push([record, finish]);
      }
      await commit(context);
      for (const [{ id, path }, finish] of finishes) {
        await attempt(context, path, finish);
        // A write that failed halfway must not look like a deleted file.
        const record = records.get(id);
        if (record) await recoverWrite(context, record);
      }
      await commit(context);
      if (!context.isDryRun) disk.clearStaged();
    }
  }

  async #append(pushed: readonly Pushed[]): Promise<void> {
    const {
      records,
      space: { core },
      write,
      isDryRun,
    } = this.#context;
    const drafts = pushed.flatMap(({ id, draft }) => (draft ? [{ id, draft }] : []));
    if (drafts.length === 0 || isDryRun) return;
    await commit(this.#context);
    await write(() => Promise.all(drafts.map(({ draft }) => draft.append())));
    await core.untilApplied(core.head.get());
    for (const { id } of drafts) records.update(id, { outgoing: undefined, ...this.#appended() });
  }

  #appended(): Pick<NoteRecord, "unsent" | "lastEdit"> {
    const { head, log } = this.#context.space.core;
    return { unsent: head.get(), lastEdit: { replica: log, seq: head.get(), atMs: Date.now() } };
  }

  /** Settles edits that crossed, so that a file never gets both values. */
  async #settle(id: DocumentId): Promise<void> {
    const { records, space, isDryRun } = this.#context;
    if (isDryRun) return;
    const head = space.core.head.get();
    await space.notes.crossings.settle(id);
    if (space.core.head.get() > head) records.update(id, { unsent: space.core.head.get() });
  }

  async #keepOverwritten(path: string, text: string): Promise<void> {
    const { disk, isDryRun, onChange } = this.#context;
    const copy = disk.trashPath(`overwritten/${path}`);
    if (!isDryRun && !disk.place(await disk.stage(Buffer.from(text), path), copy))
      throw new SkeinError("storage", `${copy} could not be written.`);
    onChange("keep overwritten text", copy);
  }

  /** Runs before the edit is recorded, so that a crash can repeat a comment but not lose one. */
  async #keepConflicts({ id, path }: NoteRecord, edit: MergedSave): Promise<void> {
    const { records, space, write, isDryRun, onChange } = this.#context;
    const { losses, conflicts = [], hasPropertyConflict } = edit;
    if (losses.changes.length > 0) onChange("keep conflicting text as a suggestion", path);
    if (conflicts.length === 0 && !hasPropertyConflict) return;
    checkEditable(space, id);
    if (!isDryRun) {
      await write(() => postConflicts(space.core, id, conflicts));
      records.update(id, { unsent: space.core.head.get() });
    }
    onChange("keep conflicting text in a comment", path);
  }

  async #push(record: NoteRecord): Promise<Pushed | undefined> {
    const context = this.#context;
    const { records, space, disk, isDryRun } = context;
    const { id, path } = record;
    if (record.outgoing || space.catalog.deleted.get().has(id)) return undefined;
    const file = await disk.read(path, record.base?.text);
    if (file === undefined) return record.base ? undefined : { id, file };
    // The file was renamed into place after the folder was listed.
    if (file.identity !== context.listing.files.get(path)?.identity) return undefined;
    if (context.git.hasMoved()) return undefined;
    const { text, identity } = file;
    // A full disk, a crashed editor or `sort N.md > N.md` leaves an empty file.
    if (text === "" && record.base?.text.trim()) {
      records.update(id, { version: undefined });
      context.onChange("keep changes that the save lacked", path);
      return { id, file };
    }
    if (record.writtenMs !== undefined && record.writtenMs !== file.modifiedMs) {
      const { base } = record;
      const isResaved = text === base?.text && context.git.writerOf(path, file) === "editor";
      records.update(id, { writtenMs: undefined, ...(isResaved && withSave(record, base, base)) });
    }
    const stamp = Date.now() - file.modifiedMs > timestampMs ? file.stamp : undefined;
    if (text === record.base?.text && !(mayEdit(space, id) && this.hasStaleLinks(record))) {
      if (identity !== record.identity || stamp !== record.stamp)
        records.update(id, { identity, stamp });
      return { id, file };
    }
    if (record.base && text !== record.base.text && (await this.#held.holds(record)))
      return undefined;
    const writer = record.base ? context.git.writerOf(path, file) : "editor";
    const from = this.#baseOf(file, record, writer);
    const form = from ? undefined : formOf(file.bytes);
    const { base, draft, merged } = await this.#draft(record, text, from, writer, form);
    records.update(id, {
      ...(text === record.base?.text ? { base } : withSave(record, from, base)),
      identity,
      stamp,
      version: undefined,
      outgoing: draft?.outgoing,
    });
    return { id, file, draft, merged: isDryRun ? merged : undefined };
  }

  /** The version that a saved file was edited from. */
  #baseOf(file: TextFile, record: NoteRecord, writer: Writer): Base | undefined {
    const { git, editorReloads } = this.#context;
    const isReloaded = editorReloads && !git.hasIndexed(record.path);
    const loadedMs = isReloaded ? file.modifiedMs - savingMs : undefined;
    const guess = baseOfSave(file.text, record, writer, loadedMs);
    if (guess === record.base || writer === "editor") return guess;
    const committed = committedBase(git.blobsOf(record.path), file, record);
    return committed ? baseOfSave(file.text, record, writer, loadedMs, committed) : guess;
  }

  async #pushDisplaced(id: DocumentId, from: Displaced, text: string): Promise<boolean> {
    const { records, space } = this.#context;
    const record = records.get(id);
    if (!record || record.gone || record.outgoing || space.catalog.deleted.get().has(id))
      return false;
    const earlier = record.earlier?.filter(({ atMs }) => atMs < from.atMs);
    const before = { ...record, base: from.base, isSaved: from.isSaved, earlier };
    const { base, draft } = await this.#draft(before, text, baseOfSave(text, before), "editor");
    const saved = { base, isSaved: true, atMs: Date.now() };
    records.update(id, {
      displaced: record.displaced?.map((each) => (each === from ? { ...from, ...saved } : each)),
      earlier: withEarlier(record.earlier ?? [], saved),
      version: undefined,
      outgoing: draft?.outgoing,
    });
    await this.#append([{ id, file: undefined, draft }]);
    return true;
  }

  /** Prepares the note's edit for a saved text, which becomes the returned base. */
  async #draft(
    record: NoteRecord,
    text: string,
    base: Base | undefined,
    writer: Writer,
    form?: string,
  ): Promise<Pick<Pushed, "draft" | "merged"> & { readonly base: Base }> {
    const context = this.#context;
    const { space, isDryRun } = context;
    const { id, path } = record;
    const isBehind =
      base !== undefined &&
      (base !== record.base || record.version !== (await versionOf(space, id)));
    if (isBehind && !isDryRun) {
      await this.#settle(id);
      // The merged text needs the paths of attachments that have arrived.
      const { content, spelling } = await readNote(space, id);
      await this.#download(id, content, spelling, (file) => !context.attachments.get(file));
    }
    const links = await this.#resolve({ ...record, base: withLaterLinks(base, record) }, text);
    let next = this.#links.baseOf(text, links, path, base);
    // A text that git wrote is no correction of the one that it replaced.
    const latest = writer === "editor" ? record.base : undefined;
    // Such an editor lacks arrived text only if it saved at the same moment (`baseOfSave`).
    const isOutdated = context.editorReloads === true;
    let edit: MergedSave | undefined;
    const draft = await draftEdit(
      space,
      id,
      (content, doc) => {
        const names = space.people.authors().map(({ name }) => name);
        const [from, note] = [
          { ...record, base },
          { content, spelling: spellingIn(doc) },
        ];
        edit = isBehind
          ? mergedSave(this.#links, from, next, note, names, { latest, isOutdated })
          : withLosses((onConflict) =>
              savedEdit(this.#links, from, next, content, names, onConflict),
            );
        return edit;
      },
      (shared) => {
        const respelled = mayEdit(space, id) ? edit?.respell(shared, form) : undefined;
        next = respelled?.base ?? next;
        return respelled?.changes ?? new Map();
      },
    );
    if (draft) checkEditable(space, id);
    if (edit) await this.#keepConflicts(record, edit);
    if (edit?.removesArrived && latest) await this.#keepOverwritten(path, latest.text);
    if (base?.text === record.base?.text) {
      if (draft && base && needsCopy(text, record)) await this.#keepOverwritten(path, base.text);
    } else if (edit?.text !== text) context.onChange("keep changes that the save lacked", path);
    if (draft && base && !isDryRun) await this.#retag(id, base.text, text);
    if (draft && !edit?.isFirstText) context.onChange("update note", path);
    return { base: next, draft, merged: edit?.content };
  }

  /** Resolves the links in a text. A known link keeps its target, even after renames and moves. */
  async #resolve({ id, path, base }: NoteRecord, text: string): Promise<Links> {
    const context = this.#context;
    const targets = new Map<string, string | undefined>();
    this.#links.parse(text, (key) => void targets.set(key, this.#links.pathOf(key, path)));
    const files = [...targets.values()].flatMap((target) =>
      target && !isNotePath(target) ? [target] : [],
    );
    if (!base && files.length > 0)
      await download(context, id, (await readNote(context.space, id)).content, this.#bring, files);
    const links = new Map<string, Found | "wanted" | "foreign">();
    for (const [key, named] of targets) {
      const old = base?.links.get(key);
      let link = old;
      const found = foundIn(base?.links, key);
      const attached = found && context.attachments.get(idOf(found))?.path;
      const target =
        attached !== undefined && context.listing.files.has(attached) ? attached : named;
      if (target !== undefined && old !== "foreign" && found?.kind !== "note") {
        link =
          isNotePath(target) || !mayEdit(context.space, id)
            ? this.#links.find(key, path)
            : await attempt(context, target, () => upload(context, id, target, found));
      }
      links.set(key, link ?? old ?? "wanted");
    }
    return links;
  }

  async #retag(id: DocumentId, before: string, after: string): Promise<void> {
    const [old, add] = [tagsOf(before), tagsOf(after)];
    if (isEqual(old, add)) return;
    const change = {
      add: add.filter((tag) => !old.includes(tag)),
      remove: old.filter((tag) => !add.includes(tag)),
    };
    await this.#context.write(() => this.#context.space.catalog.tagNote(id, change));
  }

  /** Downloads a note's attachments, and returns whether all have arrived. */
  async #download(
    id: DocumentId,
    content: Content,
    shared: Spelling,
    isWanted: (file: string) => boolean = () => true,
  ): Promise<boolean> {
    const files = [...elementsIn(content, "file"), ...filesInProperties(content, shared)].filter(
      ({ attributes }) => isWanted(idOf(foundFile(attributes))),
    );
    const directories = directoriesIn(shared);
    const isComplete = await download(this.#context, id, files, this.#bring, [], directories);
    this.#links.include(files.map(({ attributes }) => idOf(foundFile(attributes))));
    return isComplete;
  }

  /** Stages the file's next text, and returns a function that puts it in place. */
  async #pull(record: NoteRecord, { file, merged }: Pushed): Promise<Finish | undefined> {
    const context = this.#context;
    const { records, space, disk } = context;
    const { id, path } = record;
    if ((await versionOf(space, id)) === record.version && !this.hasStaleLinks(record))
      return undefined;
    await this.#settle(id);
    // Read the version before the content, so that an edit in between is not missed.
    const version = await versionOf(space, id);
    const stored = await readNote(space, id);
    const content = merged ?? stored.content;
    const shared = (merged && record.base?.spelling) ?? stored.spelling;
    const isComplete = await this.#download(id, content, shared);
    const { base } = new NextText(this.#links, record, content, shared);
    const synced = { base, digest: stored.digest, version: isComplete ? version : undefined };
    if (base.text === file?.text) {
      records.update(id, synced);
      return undefined;
    }
    const action = file ? "update file" : "create file";
    if (context.isDryRun) return () => context.onChange(action, path);
    // A note can arrive before its text and its form (encoding and line ending).
    const form = shared.get(formKey);
    const original = file && (file.text.trim() || !form) ? file.bytes : sampleOf(form);
    const staged = await disk.stage(encodeLike(original, base.text), path);
    const { identity = "", modifiedMs: writtenMs } = disk.info(staged) ?? {};
    const [incoming, aside] = [{ staged, base, identity, writtenMs }, asideOf(staged)];
    const displace = (): void => {
      if (!file || !record.base) return;
      const old = { aside, base: record.base, isSaved: record.isSaved, atMs: Date.now() };
      records.update(id, { displaced: [...(record.displaced ?? []), old] });
      this.#displaced.add(id);
    };
    records.update(id, { incoming });
    displace();
    return async () => {
      // Repeat this to renew its timestamp, since the rest of the batch has taken time.
      displace();
      const put = (): boolean =>
        file ? disk.replace(staged, path, file) : disk.place(staged, path);
      if (!context.git.hasMoved() && put()) {
        records.update(id, { ...synced, ...written({ ...record, incoming }) });
        const info = disk.info(path);
        if (info?.identity === identity) context.listing.files.set(path, info);
        context.onChange(action, path);
      } else if (disk.info(aside)) await readRival(context, record);
      records.update(id, { incoming: undefined });
    };
  }
}

export function tagsOf(text: string): string[] {
  const inline = /#[^\s#]/u.test(text)
    ? tagsInText(nodesOf(parseNote(text, { find: () => undefined })))
    : [];
  return [...new Set([...parseFrontMatter(text).front.tags, ...inline])].slice(0, tagsMax);
}
