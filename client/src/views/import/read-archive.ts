/**
 * Reads zip archives as lists of files. Archives are untrusted: paths are sanitised, declared sizes
 * are enforced, and files are decompressed only when needed.
 */
import {
  BlobReader,
  configure,
  type Entry,
  type FileEntry,
  ZipReader,
} from "@zip.js/zip.js/lib/zip-core-native.js";
import { t } from "../../language/t.ts";
import {
  chosenVault,
  cleanPath,
  type LeftOut,
  pathFault,
  Unreadable,
  type Vault,
  type VaultFile,
  withoutRoot,
} from "../../model/import/vault-file.ts";
import { fileNames } from "../../model/export/file-names.ts";
import {
  marksConversation,
  privateLeftOut,
  withoutConversations,
} from "../../model/import/private-exports.ts";
import { hasChats } from "../../model/import/chats/selection.ts";
import { notesOfSpace } from "../../model/import/space-export.ts";
import { utf8Text } from "../../model/text/decode-text.ts";

// Use the browser's decompression: the content security policy forbids `blob:` workers.
configure({ useWebWorkers: false, useCompressionStream: true });

/** No real collection of notes is larger, and just listing more files would take minutes. */
const filesMax = 50_000;
/**
 * The compression ratio above which a file counts as a zip bomb. Deflate's maximum is 1,032, and
 * real documents are far below this.
 */
const ratioMax = 400;
const ratioCountsFrom = 10_000_000;

export class NoArchive extends Error {
  override readonly name = "NoArchive";
}

/** Reads the picked folder, files or archives. Rejects with `NoArchive` for an unreadable one. */
export async function readChosen(chosen: readonly File[]): Promise<Vault> {
  const { files, leftOut, name, privateParts = [] } = withoutConversations(chosenVault(chosen));
  const archives = files.filter(({ path }) => isArchive(path));
  // In a folder of notes, an archive is an attachment.
  if (archives.length === 0 || (name !== "" && archives.length < files.length)) {
    return withoutPrivateArchives(await notesOfSpace({ name, files, leftOut, privateParts }));
  }
  const vault = await withoutPrivateArchives(await joined(archives, name, leftOut, 0));
  return {
    ...vault,
    files: [...vault.files, ...files.filter(({ path }) => !isArchive(path))],
    privateParts: [...privateParts, ...(vault.privateParts ?? [])],
  };
}

const archiveEnding = /\.(?:zip|textpack|bear2bk)$/iu;
const isArchive = (path: string): boolean => archiveEnding.test(path);
/** Archives nested deeper than this are not unpacked. */
const nestingMax = 2;

/**
 * Drops nested archives that contain private conversations. They would become attachments that
 * every member can download.
 */
async function withoutPrivateArchives(vault: Vault): Promise<Vault> {
  const found = new Set<VaultFile>();
  for (const file of vault.files.filter(({ path }) => isArchive(path))) {
    // An archive that cannot be listed is treated like any other file.
    const entries = await file
      .open(new AbortController().signal)
      .then(entriesOf)
      .catch(() => []);
    if (entries.some(({ filename }) => marksConversation(filename))) found.add(file);
  }
  if (found.size === 0) return withChatArchivesMarked(vault);
  const reason = t(
    "are left out, because everyone in the space could read them. So are the archives that contain them",
    { context: "remark after “Private conversations”" },
  );
  return withChatArchivesMarked({
    ...vault,
    files: vault.files.filter((file) => !found.has(file)),
    leftOut: [...vault.leftOut, { ...privateLeftOut, reason }],
  });
}

async function withChatArchivesMarked(vault: Vault, depth = 0): Promise<Vault> {
  const { signal } = new AbortController();
  const holdsChat = async ({ open }: VaultFile): Promise<boolean> => {
    const inner = await listed(await open(signal), "", nestingMax);
    return hasChats(depth < 1 ? await withChatArchivesMarked(inner, depth + 1) : inner, signal);
  };
  const files: VaultFile[] = [];
  for (const file of vault.files) {
    const isChatArchive =
      isArchive(file.path) && !file.isAttachment && (await holdsChat(file).catch(() => false));
    files.push(isChatArchive ? { ...file, isChatArchive } : file);
  }
  return { ...vault, files };
}

async function listed(archive: Blob, name: string, depth: number): Promise<Vault> {
  const files: VaultFile[] = [];
  const leftOut: LeftOut[] = [];
  const inner: VaultFile[] = [];
  const entries = await entriesOf(archive);
  const knownName = ({ filenameUTF8, filename, rawFilename }: Entry) =>
    filenameUTF8 ? filename : utf8Text(rawFilename);
  const unknown = entries.filter((entry) => knownName(entry) === undefined);
  const names =
    unknown.length === 0
      ? undefined
      : (await import("../../model/text/detect-encoding.ts")).nameDecoder(
          unknown.map(({ rawFilename }) => rawFilename),
        );
  for (const entry of entries) {
    if (entry.directory) continue;
    const { rawFilename, uncompressedSize: size } = entry;
    const known = knownName(entry);
    const filename = known ?? names!.decode(rawFilename);
    const path = cleanPath(filename);
    const reason = path === undefined ? pathFault(filename) : faultOf(entry);
    if (path === undefined || reason !== undefined) {
      leftOut.push({ path: filename.slice(0, 500).toWellFormed(), reason: reason ?? "" });
      continue;
    }
    const modified = entry.lastModDate.getTime();
    const modifiedMs = modified > 0 ? modified : undefined;
    const file = { path, size, modifiedMs, open: (signal: AbortSignal) => unpacked(entry, signal) };
    files.push(known === undefined ? { ...file, nameEncoding: names!.encoding } : file);
    if (isArchive(path)) inner.push(file);
  }
  // Notion's export is an archive that contains more archives.
  const isWrapper = inner.length > 0 && inner.length === files.length && depth < nestingMax;
  return isWrapper
    ? joined(inner, name, leftOut, depth + 1)
    : withoutConversations({ name, files, leftOut });
}

async function joined(
  inner: readonly VaultFile[],
  name: string,
  leftOut: readonly LeftOut[],
  depth: number,
): Promise<Vault> {
  const vaults: Vault[] = [];
  // Notion splits a large export into parts that link to each other.
  const exports = Map.groupBy(
    inner,
    ({ path }, at) => /^(.*)-Part-\d+\.zip$/u.exec(path)?.[1] ?? at,
  );
  for (const archives of exports.values()) {
    const parts: Vault[] = [];
    for (const { path, open } of archives) {
      try {
        const archive = await open(new AbortController().signal);
        parts.push(await listed(archive, path.replace(archiveEnding, ""), depth));
      } catch (error) {
        if (!(error instanceof NoArchive || error instanceof Unreadable)) throw error;
        throw new NoArchive(`${path}: ${error.message}`, { cause: error });
      }
    }
    vaults.push(await notesOfSpace(withoutRoot(merged(parts[0]?.name ?? "", parts))));
  }
  const nameFor = fileNames();
  const whole =
    vaults.length === 1
      ? merged(name || (vaults[0]?.name ?? ""), vaults)
      : merged(
          name,
          vaults.map((vault) => inFolder(vault, nameFor(vault.name))),
        );
  return { ...whole, leftOut: [...leftOut, ...whole.leftOut] };
}

const merged = (name: string, vaults: readonly Vault[]): Vault => ({
  name,
  files: vaults.flatMap(({ files }) => files),
  leftOut: vaults.flatMap(({ leftOut }) => leftOut),
  notes: vaults.flatMap(({ notes = [] }) => notes),
  privateParts: vaults.flatMap(({ privateParts = [] }) => privateParts),
});

/** Each archive gets a folder, so that equal paths in two of them stay two files. */
function inFolder(
  { name, files, leftOut, notes = [], privateParts = [] }: Vault,
  root: string,
): Vault {
  const moved = <T extends { readonly path: string }>(item: T): T => ({
    ...item,
    path: `${root}/${item.path}`,
  });
  // A TextPack is one note, which may link to the others.
  const isOneNote = files.some(({ path }) => path === "info.json");
  return {
    name,
    files: files.map((file) => moved(isOneNote ? file : { ...file, root })),
    // The archive of a single conversation is named after it.
    leftOut: leftOut.map((each) => (each === privateLeftOut ? each : moved(each))),
    notes: notes.map(moved),
    privateParts,
  };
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
        throw new NoArchive(
          t("It has more than {count, plural, one {# file} other {# files}}. Import it in parts.", {
            count: filesMax,
          }),
        );
      }
      entries.push(entry);
    }
  } catch (error) {
    if (error instanceof NoArchive) throw error;
    throw new NoArchive(t("It is not a zip archive, or it is damaged."), { cause: error });
  }
  return entries;
}

function faultOf({ encrypted, symlink, compressedSize, uncompressedSize: size }: Entry) {
  if (encrypted)
    return t("is protected by a password; unpack the archive and choose the folder", {
      context: "remark after a file name",
    });
  if (symlink) return t("is a link to another file", { context: "remark after a file name" });
  const isBomb = size > ratioCountsFrom && size > compressedSize * ratioMax;
  return isBomb
    ? t("would unpack to far more than there is in it", { context: "remark after a file name" })
    : undefined;
}

async function unpacked(entry: FileEntry, signal: AbortSignal): Promise<Blob> {
  const parts: Blob[] = [];
  let size = 0;
  const writable = new WritableStream<Uint8Array<ArrayBuffer>>({
    write(bytes) {
      size += bytes.length;
      if (size > entry.uncompressedSize)
        throw new Unreadable(
          t("is larger than the archive says", { context: "remark after a file name" }),
        );
      // Blobs let the browser move the data to disk.
      parts.push(new Blob([bytes]));
    },
  });
  try {
    await entry.getData(writable, { signal, checkCrc32: true });
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof Unreadable) throw error;
    throw new Unreadable(t("is damaged", { context: "remark after a file name" }), {
      cause: error,
    });
  }
  return new Blob(parts);
}
