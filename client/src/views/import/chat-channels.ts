/** Finds the channels that an earlier import of a chat may have created, and creates new ones. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { SavedMessage } from "../../model/export/space-file.ts";
import type { ImportedChat } from "../../model/import/chats/chat-export.ts";
import { Unreadable } from "../../model/import/vault-file.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { addressOf, type Destination, destinationsIn, settingKey } from "./chat-destinations.ts";

export interface ChatChannel {
  /** The space that holds the channel. A private channel has its own. */
  readonly space: Space;
  readonly channel: DocumentId;
  /** "own" was created for this chat. "alike" may hold it, so its messages must be compared. */
  readonly reason: "own" | "chosen" | "alike";
}

/**
 * Yields candidate channels. Stop at the first that holds the chat, because the last candidate is
 * the chosen channel, or else a new one that is created on request.
 */
export async function* channelsFor(
  app: Engine,
  space: Space,
  chat: ImportedChat,
  messages: readonly SavedMessage[],
  chosen: Destination | undefined,
): AsyncGenerator<ChatChannel> {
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
  const keys = identities.map((identity) => settingKey(space, chat, identity));
  const remembered = keys.map((key) => app.setting(key).get());
  const base = chat.name.slice(0, 60).toWellFormed().trim() || chat.source;
  // Another member may have imported the chat beside the channel with its name.
  const looksForEarlier =
    chosen === undefined || (chosen.name === base && !remembered[0] && !chat.isPrivate);
  for (const destination of looksForEarlier ? destinationsIn(app, space) : []) {
    const { channel, name, isPrivate } = destination;
    const target = app.space(destination.space);
    if (target === undefined || isPrivate !== (chosen ?? chat).isPrivate) continue;
    const address = addressOf(destination);
    if (
      remembered.includes(address) ||
      name === base ||
      name.replace(/-\d+$| \(\d+\)$/u, "") === base
    )
      yield { space: target, channel, reason: remembered[0] === address ? "own" : "alike" };
  }
  if (chosen !== undefined) {
    const isOpen = destinationsIn(app, space).some(
      (each) => each.isOffered && addressOf(each) === addressOf(chosen),
    );
    const target = app.space(chosen.space);
    if (!isOpen || target === undefined)
      throw new Unreadable(
        t("Messages can no longer be imported into {channel}.", { channel: chosen.name }),
      );
    yield { space: target, channel: chosen.channel, reason: "chosen" };
    return;
  }
  const closed = space.conversations.rows.get().filter(({ kind }) => kind === "private");
  const taken = new Set([...space.chat.channels.get(), ...closed].map(({ name }) => name));
  let name = base;
  for (let number = 2; taken.has(name); number++) name = `${base}-${number}`;
  const [target, channel] = chat.isPrivate
    ? await privateChannel(app, space, name)
    : [space, await space.catalog.createChannel(name)];
  for (const key of keys) await app.setSetting(key, `${target.tag}/${channel}`);
  if (chat.topic) await target.chat.describe(channel, { topic: chat.topic });
  yield { space: target, channel, reason: "own" };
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
