/**
 * Lists, opens and describes a space's channels. A space stores their settings in its catalog. A
 * conversation stores only its topic there.
 */
import type { ChannelDescription } from "@skein/shared/catalog/catalog.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import type { Observable } from "../../platform/observable.ts";
import type { ChannelNews, ChannelRow, OpenThread } from "../chat/api.ts";
import type { LiveChannel } from "../chat/channel.ts";
import { openChannel } from "../chat/open-channel.ts";
import { type ConversationPlace, placeIn, placeKey, placeValue } from "./conversation-place.ts";

export class SpaceChat {
  /** In display order, including archived channels. */
  readonly channels: Observable<readonly ChannelRow[]>;
  /** One summary for each channel or conversation with unread messages. */
  readonly news: Observable<readonly ChannelNews[]>;
  readonly #space: Space;

  constructor(space: Space) {
    this.#space = space;
    this.channels = space.listing.channels;
    this.news = space.conversations.news(space.listing.news);
  }

  /** A sparse channel loads only the message that `reach` asks for. */
  open(channel: DocumentId, isSparse = false): Promise<LiveChannel> {
    return openChannel(this.#space, channel, isSparse);
  }

  /** `message` is a message name. Undefined if this device has neither it nor a reply to it. */
  async openThread(channel: DocumentId, message: string): Promise<OpenThread | undefined> {
    const { LiveThread } = await import("../chat/thread.ts");
    const { core, removals, reads, readReporter } = this.#space;
    return LiveThread.open(core, channel, message, removals.hidden, {
      core,
      marks: reads,
      reads: readReporter,
    });
  }

  /** Makes `news` look further back until the returned function is called. */
  watchNews(): () => void {
    return this.#space.conversations.watchNews(this.#space.reads.watch());
  }

  /** Omitted fields are unchanged. An empty topic removes the topic. */
  async describe(channel: DocumentId, description: ChannelDescription): Promise<void> {
    const { core, catalog, within } = this.#space;
    const { name: spaceName, ...rest } = description;
    if (within === undefined) return catalog.describeChannel(channel, description);
    // A private channel's name is its space's name, so that a member knows it as soon as they
    // receive the keys.
    if (spaceName !== undefined) await core.appendMembership({ kind: "name", spaceName });
    if (rest.topic !== undefined) await catalog.describeChannel(channel, rest);
  }

  /** Applies to all members, but in a conversation only to this user. Not for the first channel. */
  archive(channel: DocumentId, archived: boolean): Promise<void> {
    const { catalog, within } = this.#space;
    return within === undefined
      ? catalog.archiveChannel(channel, archived)
      : this.#put({ archived });
  }

  /** Pins a channel to the top of the list, with the same scope as `archive`. */
  pin(channel: DocumentId, pinned: boolean): Promise<void> {
    const { catalog, within } = this.#space;
    return within === undefined ? catalog.pinChannel(channel, pinned) : this.#put({ pinned });
  }

  /** Changes the user's personal settings, for every conversation that is shown in this row. */
  async #put(change: Partial<ConversationPlace>): Promise<void> {
    const { engine, conversation, tag } = this.#space;
    for (const { space } of conversation.get()?.parts ?? [{ space: tag }]) {
      const key = placeKey(space);
      const before = placeIn(engine.setting(key).get());
      await engine.setSetting(key, placeValue({ ...before, ...change }));
    }
  }
}
