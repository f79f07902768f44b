/**
 * Creates a new space from an export. Entries are signed by their writer, so everything in it is
 * authored by the importing user; timestamps are kept. Importing into the original space would
 * duplicate its content under the wrong author. It is also unnecessary, because any device that
 * still has that space restores it by syncing.
 */
import { type AttachedFile, fileNameOf } from "@skein/shared/chat/file.ts";
import {
  nameOfObject,
  type ObjectRef,
  objectChunkBytes,
} from "@skein/shared/crypto/encrypted-object.ts";
import { updateFormats } from "@skein/shared/crdt/engine/update-carrier.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { tagOf } from "@skein/shared/catalog/note-view.ts";
import { markInitialText } from "@skein/shared/note/initial-text.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { withMovedEmbeds } from "../../model/import/moved-embeds.ts";
import type { NotePlan } from "../catalog/catalog.ts";
import { documentNamed, StoredDocument } from "../../engine/core/stored-document.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { SpaceFiles } from "../files/api.ts";
import {
  contentOf,
  type SavedFile,
  type SavedFolder,
  type SavedNode,
  type SavedNote,
  type SpaceFile,
} from "../../model/export/space-file.ts";
import { anchorImportedComments, importSavedComments } from "./saved-comments.ts";
import { importSavedMessages, timeOf } from "./saved-messages.ts";
import { importProgramFile } from "./saved-program-files.ts";
import { stringOf } from "../../model/note/source-syntax.ts";

/** Undefined for a path that is not in the export. */
type ReadFile = (path: string) => Promise<Blob | undefined>;

export interface ImportOptions {
  /** Whether to prefix other people's messages and comments with their author's name. */
  readonly namesAuthors: boolean;
}

/** Resolves once everything is committed on this device. */
export async function createFromSaved(
  app: Pick<Engine, "createSpace" | "space">,
  file: SpaceFile,
  read: ReadFile,
  options: ImportOptions,
): Promise<Space> {
  const tag: SpaceTag = await app.createSpace(file.name);
  const space = app.space(tag);
  // Untranslated: an error for developers.
  if (space === undefined) throw new Error(`The space ${tag} is not open on this device.`);
  const notes = new Map<string, DocumentId>();
  // Assign all ids first, because notes link to each other.
  const made = new Map<SavedNote, DocumentId>();
  const plans: NotePlan[] = [];
  const trashed: DocumentId[] = [];
  const place = ({
    parent,
    icon,
    archived,
  }: Pick<SavedFolder, "parent" | "icon" | "archived">) => ({
    parent: parent === undefined ? undefined : notes.get(parent),
    icon,
    archived,
  });
  for (const folder of file.folders ?? []) {
    const id = space.catalog.newNoteId();
    notes.set(folder.id, id);
    plans.push({ id, title: folder.title, kind: "folder", ...place(folder) });
    if (folder.trashed === true) trashed.push(id);
  }
  for (const note of parentsFirst(file.notes)) {
    const { title, createdAt, template, tags = [] } = note;
    const id = space.catalog.newNoteId();
    made.set(note, id);
    if (note.id !== undefined) notes.set(note.id, id);
    const known = { tags: tags.flatMap((tag) => tagOf(tag) ?? []), template };
    plans.push({ id, title, createdMs: timeOf(createdAt), ...known, ...place(note) });
  }
  await space.catalog.createNotes(plans);
  for (const id of trashed) await space.catalog.trashNote(id, true);
  for (const [note, id] of made) await fillNote(space, id, note, read, notes, options);
  const files = await space.files();
  const keep = (each: SavedFile) => keepFile(files, each, read);
  // Every space starts with a general channel.
  const first = space.chat.channels.get().find(({ general }) => general);
  const savedFirst =
    file.channels.find((each) => each.first === true) ??
    file.channels.find(({ name, archived }) => name === first?.name && archived !== true);
  for (const saved of file.channels) {
    const { name, topic, archived, pinned, disappearAfterDays = 0, messages } = saved;
    const known = saved === savedFirst ? first?.id : undefined;
    const channel = known ?? (await space.catalog.createChannel(name, topic));
    if (known !== undefined) await space.chat.describe(known, { name, ...(topic && { topic }) });
    if (archived === true) await space.chat.archive(channel, true);
    if (pinned === true) await space.chat.pin(channel, true);
    if (saved.announcementOnly === true) await restrict(space, channel);
    // Set the longest message lifetime (`stays`) once: devices that load a snapshot use the
    // channel's past settings to decide how long to keep files at the relay.
    const longestDays = messages.reduce(
      (days, each) => Math.max(days, each.disappearsAfterDays ?? 0),
      0,
    );
    if (longestDays > disappearAfterDays) await space.catalog.setStays(channel, longestDays);
    if (longestDays > 0 || disappearAfterDays > 0)
      await space.catalog.setStays(channel, disappearAfterDays);
    await importSavedMessages(space.core, channel, { messages, notes, keep, ...options });
  }
  for (const { name, format, path } of file.documents ?? []) {
    const source = await read(path);
    if (source === undefined) continue;
    const stored = new StoredDocument(space.core, documentNamed(space.core, name), space.peers);
    stored.add(updateFormats[format], new Uint8Array(await source.arrayBuffer()));
    stored.carrier.setName(name.normalize());
    await stored.commit();
  }
  for (const saved of file.files ?? []) {
    const source = saved.path === undefined ? undefined : await read(saved.path);
    if (source !== undefined) await importProgramFile(space.core, files, saved, source);
  }
  return space;
}

/** An export can name a row before its list. Siblings keep their order. */
function parentsFirst(notes: readonly SavedNote[]): ReadonlySet<SavedNote> {
  const ids = new Set(notes.map(({ id }) => id));
  const children = Map.groupBy(notes, ({ parent }) => (ids.has(parent) ? parent : undefined));
  const ordered = new Set(children.get(undefined));
  for (const { id } of ordered)
    for (const child of (id && children.get(id)) || []) ordered.add(child);
  // Only a corrupted file has notes in a cycle.
  return new Set([...ordered, ...notes]);
}

async function restrict(space: Space, channel: DocumentId): Promise<void> {
  // The user is an owner once the log's first entry, which creates the space, is applied.
  await space.core.untilApplied(1);
  await (await space.moderation()).setAnnouncementOnly(channel, true);
}

async function fillNote(
  space: Space,
  id: DocumentId,
  { content, files = [], trashed, comments = [] }: SavedNote,
  read: ReadFile,
  notes: ReadonlyMap<string, DocumentId>,
  { namesAuthors }: ImportOptions,
): Promise<void> {
  const said = await importSavedComments(space.core, id, { comments, notes, namesAuthors });
  const open = await space.notes.open(id);
  try {
    const names = new Map<string, string>(notes);
    const kept = await space.files();
    for (const file of files) {
      const attached = await keepFile(kept, file, read);
      // A file that the export lacks stays referenced in the text.
      if (attached === undefined) continue;
      await open.files.attach([attached]);
      names.set(file.id, nameOfObject(attached.object));
    }
    const live = new LiveContent(open.doc.getXmlFragment(open.fragment));
    live.put(
      contentOf(content.map((node) => remapReferences(names, withMovedEmbeds(node, notes)))),
      undefined,
    );
    live.close();
    anchorImportedComments(open.doc, said);
    markInitialText(open.doc);
  } finally {
    await open.close();
  }
  // A note in a trashed folder is already in the trash.
  if (trashed && !space.catalog.tree.get().is("trashed", id))
    await space.catalog.trashNote(id, true);
}

/** Rewrites a node's references to notes and files to their ids in the new space. */
function remapReferences(names: ReadonlyMap<string, string>, node: SavedNode): SavedNode {
  const { type, attrs, content } = node;
  const field = { noteLink: "note", file: "file" }[type];
  const moved = field && names.get(String(attrs?.[field]));
  const targets = stringOf(attrs?.["targets"]).replaceAll(/^\w+/gmu, (id) => names.get(id) ?? id);
  return {
    ...node,
    ...(targets !== "" && { attrs: { ...attrs, targets } }),
    ...(field && moved !== undefined && { attrs: { ...attrs, [field]: moved } }),
    ...(content !== undefined && { content: content.map((each) => remapReferences(names, each)) }),
  };
}

/** Stores a file and queues its upload. Returns undefined if the export lacks the file. */
async function keepFile(
  files: SpaceFiles,
  { name, path, preview }: SavedFile,
  read: ReadFile,
): Promise<AttachedFile | undefined> {
  const source = path === undefined ? undefined : await read(path);
  if (source === undefined) return undefined;
  const small = preview?.path === undefined ? undefined : await read(preview.path);
  const isSmall = small !== undefined && small.size <= objectChunkBytes;
  const file = {
    name: fileNameOf(name),
    object: await storeEncrypted(files, source),
    preview:
      preview && isSmall ? { ...preview, object: await storeEncrypted(files, small) } : undefined,
  };
  await files.say([file]);
  return file;
}

/** Encrypts and stores a blob on this device, chunk by chunk. */
const storeEncrypted = (files: SpaceFiles, source: Blob): Promise<ObjectRef> =>
  files.keep(source, () => {}, new AbortController().signal);
