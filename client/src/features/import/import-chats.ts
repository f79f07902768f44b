/** Finds the chats in a selection, and imports each into a new channel. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { DateOrder, ImportedChat } from "../../model/import/chats/chat-export.ts";
import { slackChats } from "../../model/import/chats/slack.ts";
import { whatsAppChats } from "../../model/import/chats/whatsapp.ts";
import type { Vault } from "../../model/import/vault-file.ts";
import type { App } from "../../runtime/api/app.ts";
import type { Space } from "../../runtime/api/space.ts";
import type { ImportOptions } from "../../runtime/api/transfer.ts";

export interface FoundChats {
  readonly vault: Vault;
  readonly chats: readonly ImportedChat[];
  readonly warnings: readonly string[];
}

export async function findChats(vault: Vault, signal: AbortSignal): Promise<FoundChats> {
  const warnings = vault.leftOut.map(({ path, reason }) => `${path} ${reason}.`);
  const context = { signal, warn: (message: string) => void warnings.push(message) };
  const slack = await slackChats(vault, context);
  return { vault, warnings, chats: slack.length > 0 ? slack : await whatsAppChats(vault, context) };
}

export interface ChatReport {
  readonly messages: number;
  readonly warnings: readonly string[];
}

/** Rejects with the signal's reason. The messages imported until then stay. */
export async function importChats(
  app: App,
  space: Space,
  { vault, chats }: FoundChats,
  { signal, onProgress, fileBytesMax, order }: ImportOptions & { readonly order: DateOrder },
): Promise<ChatReport> {
  const files = new Map(vault.files.map((file) => [file.path, file]));
  const warnings: string[] = [];
  let count = 0;
  for (const chat of chats) {
    signal.throwIfAborted();
    const messages = chat.messages(order);
    const [target, channel] = await channelFor(app, space, chat);
    if (chat.topic) await target.describeChannel(channel, { topic: chat.topic });
    await target.importMessages({
      channel,
      messages,
      signal,
      source: chat.source,
      onProgress: (done, total) => onProgress({ done, total, name: chat.name }),
      async open({ name, size, path = "" }) {
        const isLarge = size > fileBytesMax;
        const blob = isLarge
          ? undefined
          : await files
              .get(path)
              ?.open(signal)
              .catch(() => undefined);
        signal.throwIfAborted();
        if (blob?.size) return blob;
        warnings.push(
          `${name} is ${isLarge ? "larger than your settings allow" : "empty or damaged"}.`,
        );
        return undefined;
      },
    });
    count += messages.length;
  }
  return { messages: count, warnings };
}

async function channelFor(
  app: App,
  space: Space,
  chat: ImportedChat,
): Promise<[Space, DocumentId]> {
  const base = chat.name.slice(0, 60).toWellFormed().trim();
  const taken = new Set(space.channels.get().map(({ name }) => name));
  let name = base;
  for (let number = 2; taken.has(name); number++) name = `${base}-${number}`;
  if (!chat.isPrivate) return [space, await space.createChannel(name)];
  const own = app.space(await app.converse(space.tag, { kind: "private", name, others: [] }));
  const channel = own?.channels.get().find(({ general }) => general)?.id;
  if (own === undefined || channel === undefined)
    throw new Error("the private channel was not created");
  return [own, channel];
}
