/** Selects the notes of Skein's own export, with their attachments and comments. */
import { t } from "../../language/t.ts";
import { readSpaceFile, spaceFileName } from "../export/space-file.ts";
import { FileLedger } from "./file-ledger.ts";
import type { CommentedNote, Vault, VaultFile } from "./vault-file.ts";

/** The limit for `space.json`, which also holds every message and is read as one string. */
const spaceFileBytesMax = 200_000_000;

/** Reduces an export of a whole space to its notes and their comments, without channels. */
export async function notesOfSpace(vault: Vault): Promise<Vault> {
  const space = vault.files.find(({ path }) => path === spaceFileName);
  if (space === undefined) return vault;
  const notes = await commentedNotes(space);
  // An export's folders identify it if its space file cannot be read.
  const isExport =
    notes !== undefined || vault.files.some(({ path }) => /^(?:notes|channels)\//u.test(path));
  if (!isExport) return vault;
  const files = vault.files
    .filter(({ path }) => /^(?:notes|files\/notes)\//u.test(path))
    .map((file) => (file.path.startsWith("files/") ? { ...file, isAttachment: true } : file));
  const ledger = new FileLedger(vault.files);
  for (const file of [space, ...files]) ledger.use(file);
  for (const file of vault.files) {
    const [folder] = file.path.split("/");
    // Previews are drawn again, and comments come from the space file.
    if (folder === "previews" || (folder === "comments" && notes)) ledger.use(file);
    else if (folder === "comments")
      ledger.skip(
        file,
        t("has comments, which could not be read", { context: "remark after a file name" }),
      );
    else if (folder === "channels")
      ledger.skip(file, t("was said in a channel", { context: "remark after a file name" }));
    else if (folder === "files")
      ledger.skip(file, t("was sent in a channel", { context: "remark after a file name" }));
  }
  const lost = ledger.leftOut(
    t("is not part of the exported space", { context: "remark after a file name" }),
  );
  return { ...vault, files, leftOut: [...vault.leftOut, ...lost], ...(notes && { notes }) };
}

/** Returns undefined if the file is corrupted, too large, or too old to record notes' paths. */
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
  const notes = file.notes.map(({ id, path, parent, comments = [] }) => ({
    id,
    path,
    parent,
    comments,
  }));
  const isOld = notes.some(({ path, comments }) => path === undefined && comments.length > 0);
  return isOld ? undefined : notes.map(({ path = "", ...note }) => ({ ...note, path }));
}
