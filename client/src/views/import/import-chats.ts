/** Finds the chats in a selection, and imports each into its channel. */
import { t } from "../../language/t.ts";
import type { SavedFile } from "../../model/export/space-file.ts";
import { leftOutText } from "../../model/files/warning-text.ts";
import type { DateOrder, ImportedChat } from "../../model/import/chats/chat-export.ts";
import { readSelection } from "../../model/import/chats/selection.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import { removeMetadata } from "../../model/metadata/remove-metadata.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { ImportOptions } from "../../runtime/api/transfer.ts";
import { channelsFor } from "./chat-channels.ts";
import { type ChosenDestinations, rememberChoice } from "./chat-destinations.ts";

export interface FoundChats {
  readonly vault: Vault;
  readonly chats: readonly ImportedChat[];
  readonly warnings: readonly string[];
  /** The files that belong to no chat. */
  readonly notes?: Vault;
}

export async function findChats(vault: Vault, signal: AbortSignal): Promise<FoundChats> {
  return { vault, ...(await readSelection(vault, signal)) };
}

export interface ChatReport {
  readonly messages: number;
  /** The number of messages that an earlier import had already added. */
  readonly skipped?: number;
  readonly warnings: readonly string[];
}

interface ChatOptions extends ImportOptions {
  readonly order: DateOrder;
  /** Only the user's choice can put a private chat where others read it. */
  readonly into?: ChosenDestinations;
}

/** If cancelled, rejects with the signal's reason. Messages that were already imported remain. */
export async function importChats(
  app: Engine,
  space: Space,
  { vault, chats }: FoundChats,
  { signal, onProgress, fileBytesMax, keepsLocation, order, into }: ChatOptions,
): Promise<ChatReport> {
  const files = new Map(vault.files.map((file) => [file.path, file]));
  const warnings: string[] = [];
  const open = async ({ name, size, path = "" }: SavedFile): Promise<Blob | undefined> => {
    const isLarge = size > fileBytesMax;
    const file = isLarge ? undefined : files.get(path);
    const blob = await file?.open(signal).catch(() => undefined);
    signal.throwIfAborted();
    if (blob?.size) {
      const content = keepsLocation ? blob : await removeMetadata(blob);
      if (content === undefined) warnings.push(leftOutText(name));
      return content;
    }
    warnings.push(
      isLarge
        ? t("{file} is larger than your settings allow.", { file: name })
        : t("{file} is empty or damaged.", { file: name }),
    );
    return undefined;
  };
  let [count, skipped] = [0, 0];
  for (const chat of chats) {
    signal.throwIfAborted();
    const messages = chat.messages(order);
    for await (const { space: target, channel, reason } of channelsFor(
      app,
      space,
      chat,
      messages,
      into?.get(chat),
    )) {
      if (reason !== "alike") await rememberChoice(app, space, chat, into?.get(chat));
      let added: number | undefined;
      let mayArchive = false;
      await target.importMessages({
        channel,
        messages,
        signal,
        open,
        source: chat.source,
        isContinued: reason === "own",
        onProgress: (done, total) => onProgress({ done, total, name: chat.name }),
        confirm(overlap) {
          // A private chat is continued only from the user's own import. Another member could
          // otherwise prepare a channel to receive the rest of it.
          if (reason !== "alike" || (overlap.isSameChat && (overlap.isOwn || !chat.isPrivate)))
            added = overlap.added;
          mayArchive = !overlap.isInUse && !into?.has(chat);
          return added !== undefined;
        },
      });
      if (added === undefined) continue;
      if (chat.isArchived && mayArchive && added > 0) await target.chat.archive(channel, true);
      count += added;
      skipped += messages.length - added;
      break;
    }
  }
  return { messages: count, warnings, ...(skipped > 0 && { skipped }) };
}
