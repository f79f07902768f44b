/** For `skein sync`: uploads local files that notes link to, and downloads notes' attachments. */
import { createHash } from "node:crypto";
import { openAsBlob } from "node:fs";
import { type AttachedFile, fileBytesMax, fileNameOf } from "@skein/shared/chat/file.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { objectChunkBytes } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Content } from "../../model/content/content.ts";
import { splitName } from "../../model/export/file-names.ts";
import type { Found } from "../../model/export/surroundings.ts";
import { pictureKind, previewPixelsMax } from "../../model/files/picture-kind.ts";
import { nameOf } from "../../model/import/vault-map.ts";
import { removeMetadata } from "../../model/metadata/remove-metadata.ts";
import type { createFileDownloader } from "../../runtime/api/file-downloader.ts";
import { NoteFiles } from "../../runtime/files/note-files.ts";
import { contentToAttach } from "../../sdk/attachment.ts";
import { SkeinError } from "../../sdk/errors.ts";
import { elementsIn } from "../../sdk/note-text.ts";
import { attempt, commit, type Context } from "./context.ts";
import { foundFile } from "./links.ts";
import { fold, freePath, isNotePath, safeName, stepsTo, within } from "./paths.ts";
import type { AttachmentRecord } from "./records.ts";

/** @param before The previous target of the note's link to this file. */
export async function upload(
  context: Context,
  note: DocumentId,
  path: string,
  before: Found | undefined,
): Promise<Found | undefined> {
  const {
    disk,
    attachments,
    space: { core },
  } = context;
  const info = disk.info(path);
  if (!info?.size) return before;
  if (info.size > fileBytesMax)
    throw new SkeinError("invalid-input", `It is larger than ${fileBytesMax / 1e6} MB.`);
  const old = attachments.at(path);
  const hash = (old?.stamp === info.stamp ? old.hash : undefined) ?? (await disk.hash(path));
  const recordOf = (wanted: string): AttachmentRecord | undefined => {
    const has = (each: AttachmentRecord): boolean =>
      wanted === each.hash || wanted === each.sentHash;
    return old && has(old)
      ? old
      : attachments.all().find((each) => has(each) && !disk.info(each.path));
  };
  // A file of which only the metadata has changed is not uploaded again.
  let outgoing = recordOf(hash) ? undefined : await outgoingOf(context, path);
  const known = recordOf(outgoing?.hash ?? hash);
  let found: AttachmentRecord["found"];
  if (known && before?.kind === "file" && before.file.file === known.id) found = known.found;
  else {
    const files = new NoteFiles(core, note);
    let file = known && (await files.find(known.id));
    if (file === undefined) {
      outgoing ??= await outgoingOf(context, path);
      context.onChange("upload", path);
      if (!context.isDryRun) file = await store(context, path, outgoing.content);
    }
    if (context.isDryRun || file === undefined)
      return known?.found ?? foundFile({ file: hash, name: nameOf(path) });
    await context.write(() => files.attach([file]));
    await core.untilApplied(core.head.get());
    const { name, object, preview } = file;
    found = foundFile({
      file: nameOfObject(object),
      name,
      pictureWidth: preview?.width,
      pictureHeight: preview?.height,
    });
  }
  if (old) attachments.delete(old.id);
  const sentHash = outgoing?.hash ?? known?.sentHash ?? known?.hash;
  const [{ stamp }, isDownloaded] = [info, old?.hash === hash && old.isDownloaded];
  attachments.put({ id: found.file.file, path, found, hash, sentHash, stamp, isDownloaded });
  return found;
}

/** What is uploaded for a file. The file itself is only read. */
async function outgoingOf(
  { disk, keepsLocation }: Context,
  path: string,
): Promise<{ readonly content: Blob; readonly hash: string }> {
  const file = await openAsBlob(disk.resolve(path));
  const content = await contentToAttach(file, "it", keepsLocation);
  return { content, hash: await hashOf(content) };
}

async function hashOf(content: Blob): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of content.stream()) hash.update(chunk);
  return hash.digest("hex");
}

async function store({ space, signal }: Context, path: string, blob: Blob): Promise<AttachedFile> {
  const files = await space.files();
  // Node cannot scale a picture, but a small one can be its own preview.
  const picture =
    blob.size <= objectChunkBytes
      ? pictureKind(new Uint8Array(await blob.arrayBuffer()), previewPixelsMax)
      : undefined;
  const file = {
    name: fileNameOf(nameOf(path)),
    object: await files.keep(blob, () => {}, signal),
    preview: picture && {
      width: picture.width,
      height: picture.height,
      object: await files.keep(blob, () => {}, signal),
    },
  };
  if ((await files.say([file])).length > 0)
    throw new SkeinError("storage", "It could not be stored.");
  return file;
}

/**
 * Writes a note's attachments to disk. False if one is not available yet.
 * @param linked local files that may already be copies of them.
 * @param directories by attachment id, its directory in the synced folder that it came from.
 */
export async function download(
  context: Context,
  note: DocumentId,
  content: Content,
  bring: ReturnType<typeof createFileDownloader>,
  linked: readonly string[] = [],
  directories?: ReadonlyMap<string, string>,
): Promise<boolean> {
  const { disk, attachments, listing, space } = context;
  let isComplete = true;
  for (const found of elementsIn(content, "file").map(({ attributes }) => foundFile(attributes))) {
    const { file: id, name } = found.file;
    const known = attachments.get(id);
    if (known?.hash && (disk.info(known.path) || listing.isIgnored(known.path))) continue;
    const path =
      known?.path ?? originalPath(context, directories?.get(id), name) ?? newPath(context, name);
    attachments.put({ id, path, found });
    if (context.isDryRun) {
      context.onChange("download", path);
      continue;
    }
    const isDone = await attempt(context, path, async () => {
      const [files, file] = [await space.files(), await new NoteFiles(space.core, note).find(id)];
      const unavailable = new SkeinError("unreachable", "The attachment is not available yet.");
      if (file === undefined || !(await bring(files, file.object))) throw unavailable;
      const { object } = file;
      async function* bytes(): AsyncGenerator<Uint8Array> {
        if ((yield* files.read(object)) !== "whole") throw unavailable;
      }
      const staged = await disk.stage(bytes(), path);
      const hash = await disk.hash(staged);
      for (const copy of linked) {
        if (attachments.at(copy) || !(await isCopy(context, copy, file, hash))) continue;
        attachments.update(id, { path: copy, hash: await disk.hash(copy), sentHash: hash });
        return true;
      }
      const free = disk.info(path) ? newPath(context, name) : path;
      attachments.update(id, { path: free, hash, isDownloaded: true });
      await commit(context);
      if (!disk.place(staged, free)) return false;
      context.onChange("download", free);
      const info = disk.info(free);
      if (info) listing.files.set(free, info);
      return true;
    });
    isComplete &&= isDone === true;
  }
  return isComplete;
}

/** Whether a local file is this attachment, or the original that it was made from. */
async function isCopy(
  { disk }: Context,
  path: string,
  { name, object }: AttachedFile,
  hash: string,
): Promise<boolean> {
  const info = disk.info(path);
  if (info?.size === object.size && (await disk.hash(path)) === hash) return true;
  if (info === undefined || fileNameOf(nameOf(path)) !== name) return false;
  const content = await removeMetadata(await openAsBlob(disk.resolve(path)));
  return content?.size === object.size && (await hashOf(content)) === hash;
}

/** File types that are safe outside `attachments`, where a program might run or obey others. */
const passiveFile =
  /\.(?:a?png|avif|bmp|gif|heic|ico|jpe?g|svg|tiff?|webp|flac|m4a|mp3|ogg|opus|wav|mkv|mov|mp4|ogv|webm|pdf|epub|od[pst]|(?:doc|ppt|xls)x|csv|zip|base|canvas)$/iu;

/** Undefined unless the path is free, safe and not ignored: any member can choose it. */
function originalPath(
  { attachments, listing, disk }: Context,
  directory: string | undefined,
  name: string,
): string | undefined {
  if (directory === undefined || !passiveFile.test(name)) return undefined;
  const path = within(directory, name);
  const steps = stepsTo(path);
  const isSafe = (part: string): boolean => safeName(part, listing) === part && !isNotePath(part);
  if (steps.length > 12 || !path.split("/").every(isSafe) || /^skein private\//iu.test(path))
    return undefined;
  if (listing.isIgnored(path)) return undefined;
  const folded = new Set(steps.map(fold));
  const others = [...listing.directories].filter((each) => each === path || !steps.includes(each));
  const taken = [
    ...attachments.all().map((each) => each.path),
    ...listing.files.keys(),
    ...listing.blocked,
    ...others,
  ];
  return taken.some((each) => folded.has(fold(each))) || disk.info(path) ? undefined : path;
}

function newPath({ attachments, listing, disk }: Context, name: string): string {
  const paths = [
    ...attachments.all().map(({ path }) => path),
    ...listing.files.keys(),
    ...listing.blocked,
  ];
  const taken = new Set(paths.filter((path) => /^attachments/iu.test(path)).map(fold));
  const wanted = freePath("", "attachments", "", (path) => taken.has(path));
  // Where case is ignored, the file would end up in the existing directory under another path.
  const existing = [...listing.directories].filter((path) => fold(path) === wanted);
  const directory = existing.includes(wanted) ? wanted : (existing[0] ?? wanted);
  const isTaken = (path: string): boolean =>
    taken.has(fold(path)) || disk.info(path) !== undefined || listing.directories.has(path);
  const path = freePath(directory, ...splitName(name), isTaken);
  // A Markdown attachment must not become a note.
  return isNotePath(path) ? freePath(directory, name, ".txt", isTaken) : path;
}
