/**
 * Exports a space as files that people and other programs can read: `space.json` with everything
 * (space-file.ts), notes and channels as Markdown, and attachments, which are streamed chunk by
 * chunk.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import type { ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import { NoteAuthors } from "@skein/shared/read-models/authored-updates.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { commentMarks } from "@skein/shared/note/comment-places.ts";
import { noteContent } from "@skein/shared/note/note-schema.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import { NoteSession } from "@skein/shared/note/note-session.ts";
import { t } from "../../language/t.ts";
import type { Content } from "../../model/content/content.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { hideCells, type RemovedColumns } from "../../model/lists/hidden-cells.ts";
import { removedColumnsIn } from "../api/removed-columns.ts";
import { NoteFiles } from "../files/note-files.ts";
import { programFiles } from "../../engine/blobs/program-files.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { portableSuggestions } from "../../model/suggestions/portable.ts";
import { commentsMarkdown, readComments, type ThreadRecords } from "./comments.ts";
import { asGuestComments, type FindSpace, guestCopiesOf } from "./guest-comments.ts";
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { fileNames, splitName } from "../../model/export/file-names.ts";
import { addressIn, channelMarkdown } from "../../model/export/message-markdown.ts";
import { noteFileText } from "../../model/export/note-head.ts";
import { wikiNames } from "../../model/export/wiki-links.ts";
import { exportDocuments } from "./documents.ts";
import { savedMessages } from "./saved-messages.ts";
import { savedName } from "./saved-name.ts";
import {
  contentOf,
  nodesOf,
  type NoteFile,
  type SavedFile,
  type SavedNode,
  type SavedProgramFile,
  type SpaceFile,
  spaceFileName,
  spaceFileVersion,
  spaceFormat,
} from "../../model/export/space-file.ts";
import type { SpaceFiles } from "../files/api.ts";
import {
  type ExportTarget,
  type ExportOptions,
  type Exported,
  ExportRefused,
} from "../api/transfer.ts";

import { withPlainMentions } from "../../model/export/plain-mentions.ts";
import { steadyRead } from "../../engine/core/steady-reads.ts";
import { rosterOf } from "../messages/member-roster.ts";

/** With a full disk or a read-only folder, this device's newest entries may never be applied. */
const appliedWithinMs = 5_000;

export async function exportSpace(
  space: Space,
  target: ExportTarget,
  options: ExportOptions = {},
  findSpace?: FindSpace,
): Promise<Exported> {
  return steadyRead(space.core, () => exportNow(space, target, options, findSpace));
}

async function exportNow(
  space: Space,
  target: ExportTarget,
  options: ExportOptions,
  findSpace: FindSpace | undefined,
): Promise<Exported> {
  const { core, catalog } = space;
  await core.ready;
  const head = core.head.get();
  await core.untilApplied(head, appliedWithinMs);
  const lacksOwn = !core.hasApplied(head);
  await catalog.untilCurrent();
  const { name } = space.description.get();
  const coming = await core.device.models.pending(space.tag);
  if (coming.length > 0 || space.waitingForFirst.get()) {
    throw new ExportRefused(
      t("“{name}” has not finished syncing. Keep this device connected and try again.", { name }),
    );
  }
  const isBehind = lacksOwn || space.sync.get().missing + space.sync.get().coming > 0;
  const files = new FileWriter(await space.files(), target, options);
  const [whole, only] = [catalog.tree.get(), options.notes && new Set(options.notes)];
  const tree = only ? new NoteTree(whole.notes.filter(({ id }) => only.has(id))) : whole;
  const noted = await exportNotes(
    space,
    tree,
    target,
    files,
    await guestCopiesOf(space, findSpace),
  );
  if (only) return { name, missing: files.missing, isBehind };
  const channels = await exportChannels(space, target, files);
  const documents = await exportDocuments(space, target);
  const added = await exportProgramFiles(space, files);
  const { members } = core.membership.get();
  const file: SpaceFile = {
    format: spaceFormat,
    version: spaceFileVersion,
    name,
    members: [...members.values()].map(({ id, role }) => ({ name: savedName(core, id), role })),
    ...noted,
    channels,
    ...(documents.length > 0 && { documents }),
    ...(added.length > 0 && { files: added }),
  };
  await target.write(spaceFileName, `${JSON.stringify(file, undefined, 1)}\n`);
  return { name, missing: files.missing, isBehind };
}

async function exportProgramFiles(
  { core }: Space,
  writer: FileWriter,
): Promise<SavedProgramFile[]> {
  const saved: SavedProgramFile[] = [];
  for (const { id, name, type, object, isDeleted } of await programFiles(core)) {
    if (isDeleted) continue;
    const file = await writer.write({ name, object, preview: undefined }, "documents");
    saved.push({ id, ...file, type, ...(file.path !== undefined && { key: toHex(object.key) }) });
  }
  return saved;
}

async function exportNotes(
  space: Space,
  tree: NoteTree,
  target: ExportTarget,
  writer: FileWriter,
  guestCopies: ReadonlyMap<DocumentId, readonly SpaceCore[]>,
): Promise<Pick<SpaceFile, "notes" | "folders">> {
  const notes: SpaceFile["notes"][number][] = [];
  const roster = rosterOf(space.core);
  const paths = pathsOf(tree);
  const wikiName = wikiNames(paths.values());
  const names = [...space.core.membership.get().members.keys()].map((member) =>
    space.core.nameOf(member),
  );
  const removedByList = new Map<DocumentId | undefined, Promise<RemovedColumns>>();
  for (const note of tree.notes) {
    const { id, kind, title, icon, archived, template, tags } = note;
    if (kind === "folder") continue;
    const path = paths.get(id) ?? `notes/${id}.md`;
    const createdMs = shownMs(note.createdMs);
    const read = await readNote(space.core, id);
    const content = nodesOf(
      withPlainMentions(
        read.content,
        (member) => space.core.nameOf(member as MemberId),
        (member) => roster.get(member)?.label,
      ),
    );
    const comments = [...(await readComments(space.core, id, read))];
    for (const guests of guestCopies.get(id) ?? []) {
      const copy = guestNoteId(guests.tag);
      const records = await readNote(guests, copy);
      comments.push(...asGuestComments(await readComments(guests, copy, records), comments));
    }
    const files = await exportNoteFiles(space, id, content, writer);
    notes.push({
      id,
      title,
      path,
      trashed: tree.is("trashed", id),
      createdAt: new Date(createdMs).toISOString(),
      createdBy: savedName(space.core, note.createdBy),
      ...placeOf(tree, note),
      ...(template && { template }),
      ...(tags.length > 0 && { tags }),
      content,
      ...(files.length > 0 && { files }),
      ...(comments.length > 0 && { comments }),
    });
    if (comments.length > 0) {
      const beside = path.replace(/^notes\//u, "comments/");
      await target.write(beside, commentsMarkdown(title, comments, names));
    }
    const up = "../".repeat(path.split("/").length - 1);
    const addressOf = (to: string | undefined) => to && `${up}${addressIn(to)}`;
    const head = { title, createdMs, icon, tags, template, archived };
    // Only `space.json`, the backup, has the values of removed columns.
    const list = space.catalog.tree.get().listOf(id);
    const removed = await getOrInsert(removedByList, list, () => removedColumnsIn(space, list));
    const text = noteFileText(head, hideCells(contentOf(content), removed), {
      self: id,
      wikiName: (other) => {
        const to = paths.get(other);
        return to && wikiName(to, path);
      },
      note: (other) => addressOf(paths.get(other)) ?? `note:${other}`,
      file: (name) => addressOf(files.find((file) => file.id === name)?.path),
    });
    await target.write(path, text);
  }
  const folders = tree.notes
    .filter(({ kind }) => kind === "folder")
    .toSorted((a, b) => tree.depthOf(a.id) - tree.depthOf(b.id))
    .map((folder) => ({
      id: folder.id,
      title: folder.title,
      ...placeOf(tree, folder),
      ...(folder.trashed && { trashed: true }),
    }));
  return { notes, ...(folders.length > 0 && { folders }) };
}

const placeOf = (tree: NoteTree, { id, icon, archived }: CatalogNote) => {
  const parent = tree.parentOf(id);
  return {
    ...(parent !== undefined && { parent }),
    ...(icon !== undefined && { icon }),
    ...(archived && { archived }),
  };
};

/** Assigns each note a path. The tree becomes directories, and the trash is `notes/bin`. */
function pathsOf(tree: NoteTree): ReadonlyMap<string, string> {
  const nameFor = fileNames();
  const paths = new Map<string, string>();
  const open = [
    ...tree.childrenOf(undefined).map((note) => ({ note, folder: "notes", isInBin: false })),
  ];
  // No recursion, because members can nest the tree to any depth.
  for (const { note, folder: above, isInBin: isInTrash } of open) {
    const entersTrash = !isInTrash && tree.is("trashed", note.id);
    const folder = entersTrash ? above.replace(/^notes/u, "notes/bin") : above;
    const inside = tree.childrenOf(note.id);
    if (note.kind !== "folder") {
      paths.set(note.id, `${folder}/${nameFor(note.title, folder, ".md")}`);
    }
    if (inside.length === 0) continue;
    const isDeep = folder.split("/").length > folderDepthMax;
    const inner = isDeep ? folder : `${folder}/${nameFor(note.title, folder)}`;
    for (const child of inside) {
      open.push({ note: child, folder: inner, isInBin: isInTrash || entersTrash });
    }
  }
  return paths;
}

/** The maximum directory depth. Some systems reject longer paths. */
const folderDepthMax = 12;

/** Exports the files that the note's content refers to, once each. */
async function exportNoteFiles(
  { core }: Space,
  note: DocumentId,
  content: readonly SavedNode[],
  writer: FileWriter,
): Promise<readonly NoteFile[]> {
  const namesIn = (nodes: readonly SavedNode[]): string[] =>
    nodes.flatMap(({ type, attrs, content: inside = [] }) =>
      type === "file" ? [String(attrs?.["file"])] : namesIn(inside),
    );
  const attached = new NoteFiles(core, note);
  const files: NoteFile[] = [];
  for (const id of new Set(namesIn(content))) {
    const file = await attached.find(id);
    if (file !== undefined) files.push({ id, ...(await writer.write(file, "notes")) });
  }
  return files;
}

async function exportChannels(
  space: Space,
  target: ExportTarget,
  files: FileWriter,
): Promise<SpaceFile["channels"]> {
  const { core } = space;
  const names = [...core.membership.get().members.keys()].map((member) => core.nameOf(member));
  const nameFor = fileNames();
  const channels: SpaceFile["channels"][number][] = [];
  for (const { id, name, topic, archived, pinned, stays, general } of space.chat.channels.get()) {
    const called = nameFor(name);
    const messages = await savedMessages(core, id, (file) => files.write(file, called));
    const channel = {
      name,
      ...(general && { first: true }),
      ...(topic !== undefined && { topic }),
      ...(archived && { archived }),
      ...(pinned && { pinned }),
      ...(core.rules.isAnnouncementOnly(id) && { announcementOnly: true }),
      ...(stays?.days && { disappearAfterDays: stays.days }),
      messages,
    };
    channels.push(channel);
    await target.write(`channels/${called}.md`, channelMarkdown(channel, names));
  }
  return channels;
}

/** Thrown when some of a file's chunks are not on this device. */
class IncompleteFileError extends Error {}

class FileWriter {
  missing = 0;
  readonly #files: SpaceFiles;
  readonly #target: ExportTarget;
  readonly #options: ExportOptions;
  readonly #nameFor = fileNames();

  constructor(files: SpaceFiles, target: ExportTarget, options: ExportOptions) {
    this.#files = files;
    this.#target = target;
    this.#options = options;
  }

  async write({ name, object, preview }: AttachedFile, channel: string): Promise<SavedFile> {
    const [title, ending] = splitName(name);
    const { size } = object;
    const path = `files/${channel}/${this.#nameFor(title, channel, ending)}`;
    if (!(await this.#put(path, object))) {
      this.missing++;
      return { name, size };
    }
    if (preview === undefined) return { name, size, path };
    const small = `${path.replace("files/", "previews/")}.preview`;
    if (!(await this.#put(small, preview.object))) return { name, size, path };
    const { width, height } = preview;
    return { name, size, path, preview: { path: small, width, height } };
  }

  async #put(path: string, object: ObjectRef): Promise<boolean> {
    if (await this.#write(path, object)) return true;
    const { bring, after } = this.#options;
    if ((await bring?.(this.#files, object)) !== true) return false;
    const isWritten = await this.#write(path, object);
    await after?.(this.#files, object);
    return isWritten;
  }

  async #write(path: string, object: ObjectRef): Promise<boolean> {
    try {
      await this.#target.write(path, wholeOf(this.#files, object));
      return true;
    } catch (error) {
      if (error instanceof IncompleteFileError) return false;
      throw error;
    }
  }
}

async function* wholeOf(files: SpaceFiles, object: ObjectRef): AsyncGenerator<Uint8Array> {
  const end = yield* files.read(object);
  if (end !== "whole") throw new IncompleteFileError();
}

async function readNote(
  { device, tag }: SpaceCore,
  note: DocumentId,
): Promise<ThreadRecords & { readonly content: Content }> {
  const { snapshot, updates } = await device.models.document(tag, note);
  let damage: string | undefined;
  const session = new NoteSession({
    clock: device.env.clock,
    emit: (effect) => {
      if (effect.kind === "ended") damage = effect.reason;
    },
    snapshot: snapshot?.bytes,
    tail: new NoteAuthors(device.suite, note).authored(updates),
  });
  const live = new LiveContent(noteContent(session.doc));
  const { content } = live;
  const [marks, suggestions] = [commentMarks(session.doc), portableSuggestions(session.doc)];
  live.close();
  session.close();
  if (damage !== undefined)
    throw new ExportRefused(t("A note cannot be read: {detail}.", { detail: damage }));
  return { content, marks, suggestions };
}
