/** Finds the channels that an earlier import of a chat may have created, and creates new ones. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { SavedMessage } from "../../model/export/space-file.ts";
import type { ImportedChat } from "../../model/import/chats/chat-export.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

export interface ChatChannel {
  /** The space that holds the channel. A private channel has its own. */
  readonly space: Space;
  readonly channel: DocumentId;
  /** Whether the channel is known to hold this chat. If not, its messages must be compared. */
  readonly isCertain: boolean;
}

/**
 * Yields candidate channels. Stop at the first that holds the chat, because requesting the last
 * candidate creates a new channel.
 */
export async function* channelsFor(
  app: Engine,
  space: Space,
  chat: ImportedChat,
  messages: readonly SavedMessage[],
): AsyncGenerator<ChatChannel> {
  // The mapping is stored in personal settings, so it survives renaming the channel or the chat.
  const start = messages.slice(0, 5);
  // Only a match on the first identity is certain. If the chat has no id, that requires an
  // identical export.
  const identities = chat.id
    ? [{ id: chat.id }]
    : [
        [chat.name, start, messages.length, messages.at(-1)],
        chat.name,
        start.map(({ text }) => text),
      ];
  const keys = identities.map((identity) => {
    const hash = sha256(
      new TextEncoder().encode(JSON.stringify([space.tag, chat.source, identity])),
    );
    return `imported/${toHex(hash).slice(0, 32)}`;
  });
  const remembered = keys.map((key) => app.setting(key).get());
  const base = chat.name.slice(0, 60).toWellFormed().trim() || chat.source;
  const open = space.chat.channels
    .get()
    .map(({ id, name }) => ({ space: space.tag, channel: id, name }));
  const closed = space.conversations.rows.get().filter(({ kind }) => kind === "private");
  for (const { space: tag, channel, name } of chat.isPrivate ? closed : open) {
    const target = app.space(tag);
    if (target === undefined || target.myRole.get() === "reader") continue;
    const row = target.chat.channels.get().find(({ id }) => id === channel);
    if (row?.isAnnouncementOnly && target.myRole.get() !== "owner") continue;
    const isRemembered = remembered.includes(`${tag}/${channel}`);
    if (isRemembered || name === base || name.replace(/-\d+$| \(\d+\)$/u, "") === base)
      yield { space: target, channel, isCertain: remembered[0] === `${tag}/${channel}` };
  }
  const taken = new Set([...open, ...closed].map(({ name }) => name));
  let name = base;
  for (let number = 2; taken.has(name); number++) name = `${base}-${number}`;
  const [target, channel] = chat.isPrivate
    ? await privateChannel(app, space, name)
    : [space, await space.catalog.createChannel(name)];
  for (const key of keys) await app.setSetting(key, `${target.tag}/${channel}`);
  if (chat.topic) await target.chat.describe(channel, { topic: chat.topic });
  yield { space: target, channel, isCertain: true };
}

async function privateChannel(
  app: Engine,
  space: Space,
  name: string,
): Promise<[Space, DocumentId]> {
  const own = app.space(
    await app.conversations.start(space.tag, { kind: "private", name, others: [] }),
  );
  const channel = own?.chat.channels.get().find(({ general }) => general)?.id;
  if (own === undefined || channel === undefined)
    throw new Error(t("The private channel could not be created."));
  return [own, channel];
}
