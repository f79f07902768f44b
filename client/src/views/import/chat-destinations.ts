/** The existing channels that a chat can be imported into, and the one to suggest. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { sha256 } from "@skein/shared/crypto/sha256.ts";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { foldedName } from "../../model/chat/channel-names.ts";
import type { ImportedChat } from "../../model/import/chats/chat-export.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";

export interface Destination {
  /** The space that holds the channel. A private channel has its own. */
  readonly space: SpaceTag;
  readonly channel: DocumentId;
  readonly name: string;
  readonly isPrivate: boolean;
  /** False if it is archived, or its messages disappear, which imported ones would not. */
  readonly isOffered: boolean;
}

/** A chat without an entry gets a channel of its own, or continues in that channel. */
export type ChosenDestinations = ReadonlyMap<ImportedChat, Destination>;

export const addressOf = ({ space, channel }: Pick<Destination, "space" | "channel">): string =>
  `${space}/${channel}`;

/** The channels in which the user can post. */
export function destinationsIn(app: Engine, space: Space): Destination[] {
  const open = space.chat.channels
    .get()
    .map((row) => ({ ...row, space: space.tag, channel: row.id }));
  const closed = space.conversations.rows.get().filter(({ kind }) => kind === "private");
  return [...open, ...closed].flatMap(({ space: tag, channel, name, archived, stays }) => {
    const target = app.space(tag);
    if (target === undefined || target.myRole.get() === "reader") return [];
    const row = target.chat.channels.get().find(({ id }) => id === channel);
    if (row?.isAnnouncementOnly && target.myRole.get() !== "owner") return [];
    const isOffered = !archived && !stays?.days;
    return { space: tag, channel, name, isPrivate: tag !== space.tag, isOffered };
  });
}

/** The personal setting that stores a chat's channel. It survives renaming either. */
export function settingKey(space: Space, chat: ImportedChat, identity: unknown): string {
  const text = JSON.stringify([space.tag, chat.source, identity]);
  return `imported/${toHex(sha256(new TextEncoder().encode(text))).slice(0, 32)}`;
}

/**
 * The settings that can store the user's choice for this chat, best first. A chat without an id is
 * known by its name and first messages, of which an earlier export may have had fewer.
 */
function choiceKeys(space: Space, chat: ImportedChat): string[] {
  if (chat.id) return [settingKey(space, chat, { chosen: chat.id })];
  const start = chat
    .messages("day first")
    .slice(0, 5)
    .map(({ text }) => text);
  return start
    .map((_, at) => settingKey(space, chat, { chosen: [chat.name, start.slice(0, at + 1)] }))
    .toReversed();
}

export async function rememberChoice(
  app: Engine,
  space: Space,
  chat: ImportedChat,
  destination: Destination | undefined,
): Promise<void> {
  const [key] = choiceKeys(space, chat);
  if (key !== undefined) await app.setSetting(key, destination ? addressOf(destination) : "own");
}

/**
 * Suggests the user's last choice for each chat. Otherwise a public chat that is new here goes to
 * the open channel with its name, which has the same readers as a new one.
 */
export function suggestedDestinations(
  app: Engine,
  space: Space,
  chats: readonly ImportedChat[],
): ChosenDestinations {
  const offered = destinationsIn(app, space).filter(({ isOffered }) => isOffered);
  const suggestionFor = (chat: ImportedChat): Destination | undefined => {
    const choice = choiceKeys(space, chat)
      .map((key) => app.setting(key).get())
      .find(Boolean);
    if (choice !== undefined) return offered.find((each) => addressOf(each) === choice);
    const hasOwnChannel = app.setting(settingKey(space, chat, { id: chat.id })).get();
    if (chat.isPrivate || chat.isArchived || hasOwnChannel) return undefined;
    return offered.find(
      ({ name, isPrivate }) => !isPrivate && foldedName(name) === foldedName(chat.name),
    );
  };
  return new Map(
    chats.flatMap((chat) => {
      const destination = suggestionFor(chat);
      return destination ? [[chat, destination]] : [];
    }),
  );
}
