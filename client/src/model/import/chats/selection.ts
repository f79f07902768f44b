/** Divides chosen files into chats and notes. Every member reads notes, so nothing of a chat export may be among them. */
import { t } from "../../../language/t.ts";
import { fileRemark } from "../file-remarks.ts";
import { FileLedger } from "../file-ledger.ts";
import { isHiddenOrSystemFile, type LeftOut, type Vault, type VaultFile } from "../vault-file.ts";
import { folderOf, nameOf } from "../vault-map.ts";
import type { ChatContext, ImportedChat } from "./chat-export.ts";
import { type ChatFormat, chatFormatOf } from "./chat-formats.ts";
import { slackChats, slackRoots } from "./slack.ts";
import { telegramChats } from "./telegram.ts";
import { whatsAppChats } from "./whatsapp.ts";

interface Selection {
  readonly chats: readonly ImportedChat[];
  /** Names every file that the chats leave out. Empty if the selection has only notes. */
  readonly warnings: readonly string[];
  /** The files that belong to no chat export. */
  readonly notes: Vault;
}

const refusals: Partial<Record<ChatFormat, string>> = {
  Discord: t("is a Discord export. Skein does not import Discord chats", {
    context: "remark after a file name",
  }),
  "Telegram HTML": t("is a Telegram export in HTML. Export it from Telegram Desktop as JSON", {
    context: "remark after a file name",
  }),
  Slack: t("is part of a Slack export. Choose the whole export", {
    context: "remark after a file name",
  }),
  archive: t("holds a chat. Choose it on its own to import the chat", {
    context: "remark after a file name",
  }),
  other: t("is a chat from an app that Skein does not import", {
    context: "remark after a file name",
  }),
  "too large": t("is over 200 MB. If it is a chat, export a shorter period", {
    context: "remark after a file name",
  }),
};

/** The import report is a note too, so it names no chat. */
const chatsLeftOut: LeftOut = {
  path: t("Chats and their files"),
  reason: t("are not imported as notes, because everyone in the space could read them", {
    context: "remark after “Chats and their files”",
  }),
};

export async function hasChats({ files }: Vault, signal: AbortSignal): Promise<boolean> {
  for (const file of files) if (await chatFormatOf(file, signal)) return true;
  return false;
}

export async function readSelection(vault: Vault, signal: AbortSignal): Promise<Selection> {
  const roots = slackRoots(vault.files.map(({ path }) => path));
  const isInSlack = (path: string): boolean => roots.some((root) => path.startsWith(root));
  const others = vault.files.filter(({ path }) => !isInSlack(path));
  const formats = new Map<VaultFile, ChatFormat>();
  for (const file of others) {
    const format = await chatFormatOf(file, signal);
    if (format !== undefined) formats.set(file, format);
  }
  if (roots.length === 0 && formats.size === 0) return { chats: [], warnings: [], notes: vault };

  const ledger = new FileLedger(vault.files);
  const used = new Set<VaultFile>();
  const warnings: string[] = [];
  const context: ChatContext = {
    signal,
    warn: (message) => void warnings.push(message),
    use: (file) => void used.add(file),
  };
  const chats = [
    ...(await slackChats(vault, context)),
    ...(await whatsAppChats({ ...vault, files: others }, context)),
  ];
  const byPath = new Map(others.map((file) => [file.path, file]));
  for (const [file, format] of formats) {
    if (format === "Telegram") chats.push(...(await telegramChats(file, byPath, context)));
  }

  const unused = others.filter((file) => !used.has(file) && !formats.has(file));
  const isMedia = mediaTest(formats, unused);
  const files = unused.filter(({ path }) => !isMedia(path) && !isHiddenOrSystemFile(path));
  for (const file of used) ledger.use(file);
  for (const file of files)
    ledger.skip(file, t("is not part of a chat", { context: "remark after a file name" }));
  for (const [file, format] of formats) if (refusals[format]) ledger.skip(file, refusals[format]);
  for (const { path, reason } of [
    ...vault.leftOut,
    ...ledger.leftOut(
      t("is left out, because no imported message has it", { context: "remark after a file name" }),
    ),
  ])
    warnings.push(`${fileRemark(path, reason)}.`);
  return { chats, warnings, notes: { ...vault, files, leftOut: [chatsLeftOut] } };
}

const isNote = (path: string): boolean =>
  /\.(?:md|markdown|mdown|txt|x?html?|enex)$/iu.test(path) && !/^_?chat\./iu.test(nameOf(path));

const mediaName =
  /^(?:\d{8}-|[A-Z]{3}-\d{8}-WA|_?chat\.|(?:chats|contacts|files|lists|photos|profile_pictures|round_video_messages|stickers|stories|video_files|voice_messages|[^/]+_Files)\/)/u;

/**
 * Tells whether a file that no message mentions belongs to a chat export. Files in a chat's folder do, unless notes
 * share the folder: then only the names that chat apps give count.
 */
function mediaTest(
  formats: ReadonlyMap<VaultFile, ChatFormat>,
  unused: readonly VaultFile[],
): (path: string) => boolean {
  const folders = new Set(Array.from(formats.keys(), ({ path }) => folderOf(path)));
  const above = (path: string): string[] =>
    path === "" ? [] : [folderOf(path), ...above(folderOf(path))];
  const isNamed = (path: string): boolean =>
    above(path).some(
      (folder) =>
        folders.has(folder) && mediaName.test(path.slice(folder.length).replace(/^\//u, "")),
    );
  const withNotes = new Set(
    unused.flatMap(({ path }) => (isNote(path) && !isNamed(path) ? above(path) : [])),
  );
  return (path) =>
    isNamed(path) || above(path).some((folder) => folders.has(folder) && !withNotes.has(folder));
}
