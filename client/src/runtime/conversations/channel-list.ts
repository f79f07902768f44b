/** Derives the sidebar's channel rows for a space or conversation, with their unread counts. */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { channelPinKey, channelPinValue } from "../../model/settings/channel-pins.ts";
import { levelKey, levelOf } from "../../model/settings/notify-settings.ts";
import { Cell, derived, nested, type Observable, sameValue } from "../../platform/observable.ts";
import type { ChannelNews, ChannelRow, ConversationRow } from "../chat/api.ts";
import type { Space } from "../../engine/space.ts";
import { placeIn, placeKey } from "./conversation-place.ts";
import { conversationOf } from "./conversations.ts";

export class ChannelList {
  readonly channels: Observable<readonly ChannelRow[]>;
  readonly news: Observable<readonly ChannelNews[]>;
  readonly conversation: Observable<ConversationRow | undefined>;
  /** The same row, before it is numbered or merged with duplicates. */
  readonly conversationAlone: Observable<ConversationRow | undefined>;
  /** Set by the parent space while another conversation has the same name. */
  readonly numberedName = new Cell<string | undefined>(undefined);
  /**
   * Set by the parent space while there are duplicates: direct conversations with the same members,
   * shown as one.
   */
  readonly merged = new Cell<Partial<ConversationRow> | undefined>(undefined);

  constructor({
    core,
    catalog,
    reads: marks,
    comments: { channels: commented },
    engine,
    listed,
  }: Space) {
    const settingsByKey = engine.settings;
    const { tag } = core;
    const { within } = core.record.get();
    // A conversation has one channel. Others, which only a modified app can create, are ignored.
    const channelRows = derived([catalog.channels], (channels) =>
      within === undefined ? channels : channels.filter(({ general }) => general),
    );
    const general = derived([channelRows], (channels) =>
      channels.find((channel) => channel.general),
    );
    const loadedRow = conversationOf(
      core,
      derived([general], (its) => ({ topic: its?.topic, stays: its?.stays }), sameValue),
      derived(
        [marks.news, settingsByKey],
        (news, set) => {
          const { unread, wanted } = unreadCountsOf(news, set, tag, core.documents.general);
          return { unread, wanted, ...placeIn(set?.get(placeKey(tag))) };
        },
        sameValue,
      ),
      within === undefined
        ? marks.hasMessages
        : derived([marks.hasMessages, catalog.tree], (has, { notes }) => has || notes.length > 0),
      settingsByKey,
    );
    const listedRow = new Cell(listed?.row);
    if (listed !== undefined) {
      marks.news.set(new Map(listed.news.map((news) => [news.channel, news])));
      const loading = [core.ready, catalog.painted, marks.lookForMessages()];
      void Promise.allSettled(loading).then(() => listedRow.set(undefined));
    }
    this.conversationAlone = derived([listedRow, loadedRow], (early, row) => early ?? row);
    this.conversation = derived(
      [this.conversationAlone, this.numberedName, this.merged],
      (row, name, merged) => row && { ...row, ...merged, name: name ?? row.name },
    );
    this.channels = derived(
      [channelRows, marks.news, settingsByKey, this.conversation, core.rules.version],
      (channels, news, set, conversation) =>
        channels.map((channel) => {
          // A conversation's name and placement come from its row, not from the catalog.
          const { name, topic, pinned, archived } = conversation ?? channel;
          const isPinnedForMe = set?.get(channelPinKey(tag, channel.id)) === channelPinValue(true);
          return {
            ...channel,
            name,
            topic,
            pinned,
            archived,
            ...(isPinnedForMe && { isPinnedForMe }),
            ...(core.rules.isAnnouncementOnly(channel.id) && { isAnnouncementOnly: true }),
            ...unreadCountsOf(news, set, tag, channel.id),
            // `wanted` is not merged, because the space already sums it over all duplicates.
            ...(conversation?.parts && { unread: conversation.unread, stays: conversation.stays }),
          };
        }),
      sameValue,
    );
    const comments = derived([channelRows, marks.news], (channels, news) =>
      [...news.values()].filter((each) => !channels.some(({ id }) => id === each.channel)),
    );
    // Build the note list, which can have thousands of rows, only if there are unread comments.
    const notes = nested(comments, ({ length }) => (length > 0 ? catalog.notes : undefined));
    this.news = derived([this.channels, marks.news, comments, notes], (channels, news, others) => [
      ...channels.flatMap(({ id, notify }) => (notify === "left" ? [] : (news.get(id) ?? []))),
      ...commented.newsOf(others),
    ]);
  }
}

/**
 * A channel's unread count, and how many of those messages the user wants to be notified of
 * (`wanted`).
 */
function unreadCountsOf(
  news: ReadonlyMap<DocumentId, ChannelNews>,
  settings: ReadonlyMap<string, string> | undefined,
  space: SpaceTag,
  channel: DocumentId,
): Pick<ChannelRow, "unread" | "wanted" | "notify"> {
  const { count: unread = 0, mentions = [] } = news.get(channel) ?? {};
  const notify = levelOf(settings?.get(levelKey(space, channel)));
  return {
    unread,
    wanted: { all: unread, mentions: mentions.length, none: 0, left: 0 }[notify],
    notify,
  };
}
