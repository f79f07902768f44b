/**
 * A zip archive as the files in it. Whoever made it may have meant harm: its names lead nowhere, what it says of
 * sizes is held to, and nothing is unpacked before it is needed.
 */
import {
  BlobReader,
  configure,
  type Entry,
  type FileEntry,
  ZipReader,
} from "@zip.js/zip.js/lib/zip-core-native.js";
import { readSpaceFile, spaceFileName } from "../../model/export/space-file.ts";
import {
  chosenVault,
  cleanPath,
  type CommentedNote,
  type LeftOut,
  Unreadable,
  type Vault,
  type VaultFile,
  withoutRoot,
} from "../../model/import/vault-file.ts";

// The browser unpacks by itself; a worker from a `blob:` address is what the page forbids.
configure({ useWebWorkers: false, useCompressionStream: true });

/** More than these nobody has in notes; listing them alone would take the page minutes. */
const filesMax = 50_000;
/** Deflate makes 1,032 bytes of one at most, and nothing that people write comes near. */
const ratioMax = 400;
const ratioCountsFrom = 10_000_000;
/** It has all that was ever said in channels, too, and is read in one. */
const spaceFileBytesMax = 200_000_000;

export class NoArchive extends Error {
  override readonly name = "NoArchive";
}

/** What somebody chose: a folder, files, or archives, which are opened. Rejects with `NoArchive`. */
export async function readChosen(chosen: readonly File[]): Promise<Vault> {
  const { files, leftOut, name } = chosenVault(chosen);
  const areArchives = files.length > 0 && files.every(({ path }) => isArchive(path));
  return areArchives ? joined(files, name, leftOut) : notesOfSpace({ name, files, leftOut });
}

const isArchive = (path: string): boolean => /\.zip$/iu.test(path);

/** Rejects with `NoArchive`, in words. */
export async function readArchive(archive: Blob, name: string): Promise<Vault> {
  const files: VaultFile[] = [];
  const leftOut: LeftOut[] = [];
  const inner: VaultFile[] = [];
  for (const entry of await entriesOf(archive)) {
    if (entry.directory) continue;
    const { filename, uncompressedSize: size } = entry;
    const path = cleanPath(filename);
    const reason = path === undefined ? "its name leads out of the archive" : faultOf(entry);
    if (path === undefined || reason !== undefined) {
      leftOut.push({ path: filename.slice(0, 500).toWellFormed(), reason: reason ?? "" });
      continue;
    }
    const modified = entry.lastModDate.getTime();
    const modifiedMs = modified > 0 ? modified : undefined;
    const file = { path, size, modifiedMs, open: (signal: AbortSignal) => unpacked(entry, signal) };
    files.push(file);
    if (isArchive(path)) inner.push(file);
  }
  // Notion puts archives into the one that it sends.
  if (inner.length > 0 && inner.length === files.length) return joined(inner, name, leftOut);
  return notesOfSpace(withoutRoot({ name, files, leftOut }));
}

/** Of an export of a whole space: what was said in channels is no note, and what was said about notes comes with them. */
async function notesOfSpace(vault: Vault): Promise<Vault> {
  const space = vault.files.find(({ path }) => path === spaceFileName);
  if (space === undefined || !vault.files.some(({ path }) => path.startsWith("notes/"))) {
    return vault;
  }
  const notes = await commentedNotes(space);
  const files = vault.files.filter(({ path }) => /^(?:notes|files\/notes)\//u.test(path));
  const lost = vault.files.flatMap(({ path }) => {
    if (path.startsWith("channels/")) return [{ path, reason: "was said in a channel" }];
    const isLost = notes === undefined && path.startsWith("comments/");
    return isLost ? [{ path, reason: "has comments, which could not be read" }] : [];
  });
  return { ...vault, files, leftOut: [...vault.leftOut, ...lost], ...(notes && { notes }) };
}

/** Undefined if the file is damaged, too large, or from before it told where notes lie. */
async function commentedNotes({
  size,
  open,
}: VaultFile): Promise<readonly CommentedNote[] | undefined> {
  if (size > spaceFileBytesMax) return undefined;
  const text = await open(new AbortController().signal).then(
    (blob) => blob.text(),
    () => "",
  );
  const file = readSpaceFile(text);
  if (typeof file === "string") return undefined;
  const notes = file.notes.map(({ id, path, comments = [] }) => ({ id, path, comments }));
  const isOld = notes.some(({ path, comments }) => path === undefined && comments.length > 0);
  return isOld ? undefined : notes.map(({ path = "", ...note }) => ({ ...note, path }));
}

async function joined(
  inner: readonly VaultFile[],
  name: string,
  leftOut: readonly LeftOut[],
): Promise<Vault> {
  const vaults: Vault[] = [];
  for (const { path, open } of inner) {
    const archive = await open(new AbortController().signal);
    // Not any deeper: archives within archives are files.
    vaults.push(await readArchive(archive, path.replace(/\.zip$/iu, "")));
  }
  const [only] = vaults;
  if (only !== undefined && vaults.length === 1) {
    return { ...only, name: name || only.name, leftOut: [...leftOut, ...only.leftOut] };
  }
  const files = vaults.flatMap((vault) => vault.files);
  return { name, files, leftOut: [...leftOut, ...vaults.flatMap((vault) => vault.leftOut)] };
}

async function entriesOf(archive: Blob): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  const reader = new ZipReader(new BlobReader(archive), {
    filenameValidation: "tolerant",
    strictness: "tolerant",
  });
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (entries.length === filesMax) {
        throw new NoArchive(`It has more than ${filesMax.toLocaleString()} files.`);
      }
      entries.push(entry);
    }
  } catch (error) {
    if (error instanceof NoArchive) throw error;
    throw new NoArchive("It is no zip archive, or it is damaged.", { cause: error });
  }
  return entries;
}

function faultOf({ encrypted, symlink, compressedSize, uncompressedSize: size }: Entry) {
  if (encrypted) return "is encrypted";
  if (symlink) return "is a link to another file";
  const isBomb = size > ratioCountsFrom && size > compressedSize * ratioMax;
  return isBomb ? "would unpack to far more than there is in it" : undefined;
}

async function unpacked(entry: FileEntry, signal: AbortSignal): Promise<Blob> {
  const parts: Blob[] = [];
  let size = 0;
  const writable = new WritableStream<Uint8Array<ArrayBuffer>>({
    write(bytes) {
      size += bytes.length;
      if (size > entry.uncompressedSize) throw new Unreadable("is larger than the archive says");
      // The browser may keep them on its disk.
      parts.push(new Blob([bytes]));
    },
  });
  try {
    await entry.getData(writable, { signal, checkCrc32: true });
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof Unreadable) throw error;
    throw new Unreadable("is damaged", { cause: error });
  }
  return new Blob(parts);
}
