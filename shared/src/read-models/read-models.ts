/**
 * The database queries that views use. Any tab may call them at any time, and each is one read
 * transaction. Only drafts are written here; the leader tab writes the rest (device-store.ts).
 */
import type { PlacedFile } from "../chat/file.ts";
import type { OrderKey } from "../crdt/order-key.ts";
import type { VersionVector } from "../clock/version-vector.ts";
import type { Delivered } from "../crdt/crdt.ts";
import type { Amendment } from "../crdt/op/amendment.ts";
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { amendmentsAfter, amendmentsOf, pinsOf } from "./amendment-rows.ts";
import { type ReplyRow, repliesAfter, repliesBetween } from "./reply-rows.ts";
import { filesBefore, filesBetween } from "./file-rows.ts";
import type { Kv, Reading } from "../device/kv.ts";
import {
  allChannelCounts,
  channelCounts,
  type MessageRecord,
  type MessagePage,
  messagesAt,
  messagesBefore,
  messagesFrom,
  type Unread,
  type UnreadBounds,
  unreadMessages,
} from "./message-rows.ts";
import type { ChannelCounts } from "../device/snapshot/channel-format.ts";
import { pendingFrom } from "./pending-segments.ts";
import { stores } from "../device/stores.ts";
import { DocumentReads } from "../device/document-reads.ts";

/** The cached list of notes and channels, shown before Automerge has loaded. */
export interface CatalogModel {
  /** The number of the last catalog update that it includes. */
  readonly upTo: number;
  /** Opaque here. The code that writes it defines the format. */
  readonly model: unknown;
}

/** Data about a range of messages that is stored outside their segments, except pins. */
export interface BesideMessages {
  readonly amendments: readonly Delivered<Amendment>[];
  /** Replies to these messages, from anywhere later in the channel. */
  readonly answers: readonly ReplyRow[];
  readonly files: readonly PlacedFile[];
}

const channelStores = [stores.messages, stores.pending] as const;

export class ReadModels {
  /** The engine's queries. */
  readonly documents: DocumentReads;
  readonly #kv: Kv;

  constructor(kv: Kv) {
    this.documents = new DocumentReads(kv);
    this.#kv = kv;
  }

  /** Undefined before the first message. */
  async channel(space: SpaceTag, channel: DocumentId): Promise<ChannelCounts | undefined> {
    return this.#read([stores.channels], (tx) => channelCounts(tx, space, channel));
  }

  /** The counts of every channel that has messages. */
  async channels(space: SpaceTag): Promise<ReadonlyMap<DocumentId, ChannelCounts>> {
    return this.#read([stores.channels], (tx) => allChannelCounts(tx, space));
  }

  /** The `limit` messages before `before`, or the newest ones. */
  async messagesBefore(
    space: SpaceTag,
    channel: DocumentId,
    before: OrderKey | undefined,
    limit: number,
  ): Promise<MessagePage> {
    return this.#read(channelStores, (tx) => messagesBefore(tx, space, channel, before, limit));
  }

  /** Up to `limit` messages starting at `from`, inclusive. */
  async messagesFrom(
    space: SpaceTag,
    channel: DocumentId,
    from: OrderKey,
    limit: number,
  ): Promise<MessagePage> {
    return this.#read(channelStores, (tx) => messagesFrom(tx, space, channel, from, limit));
  }

  /**
   * The amendments to messages with Lamport times from `first` to `last`. Messages can share a
   * time, so `AmendedMessage` picks out its own.
   */
  async amendments(
    space: SpaceTag,
    channel: DocumentId,
    first: number,
    last: number,
  ): Promise<readonly Delivered<Amendment>[]> {
    return this.#read([stores.amendments], (tx) => amendmentsOf(tx, space, channel, first, last));
  }

  /** The next `limit` amendments, for iterating over a channel. */
  async amendmentsAfter(
    space: SpaceTag,
    channel: DocumentId,
    after: number | Delivered<Amendment>,
    limit: number,
  ): Promise<readonly Delivered<Amendment>[]> {
    return this.#read([stores.amendments], (tx) =>
      amendmentsAfter(tx, space, channel, after, limit),
    );
  }

  /** The amendments, replies and files of messages with Lamport times from `first` to `last`. */
  async besideMessages(
    space: SpaceTag,
    channel: DocumentId,
    first: number,
    last: number,
  ): Promise<BesideMessages> {
    return this.#read([stores.amendments, stores.answers, stores.files], async (tx) => {
      const [amendments, answers, files] = await Promise.all([
        amendmentsOf(tx, space, channel, first, last),
        repliesBetween(tx, space, channel, first, last),
        filesBetween(tx, space, channel, first, last),
      ]);
      return { amendments, answers, files };
    });
  }

  /** The next `limit` replies, ordered by their parent's time, for following a thread. */
  async answersAfter(
    space: SpaceTag,
    channel: DocumentId,
    after: number | ReplyRow,
    limit: number,
  ): Promise<readonly ReplyRow[]> {
    return this.#read([stores.answers], (tx) => repliesAfter(tx, space, channel, after, limit));
  }

  /** All pin and unpin operations of a channel, for `pinnedIn`. */
  async pins(space: SpaceTag, channel: DocumentId): Promise<readonly Delivered<Amendment>[]> {
    return this.#read([stores.pins], (tx) => pinsOf(tx, space, channel));
  }

  /** The files of messages with Lamport times from `first` to `last`. */
  async files(
    space: SpaceTag,
    channel: DocumentId,
    first: number,
    last: number,
  ): Promise<readonly PlacedFile[]> {
    return this.#read([stores.files], (tx) => filesBetween(tx, space, channel, first, last));
  }

  /** The `limit` files of a channel before `before`, or its newest ones, the newest first. */
  async filesBefore(
    space: SpaceTag,
    channel: DocumentId,
    before: OrderKey | undefined,
    limit: number,
  ): Promise<readonly PlacedFile[]> {
    return this.#read([stores.files], (tx) => filesBefore(tx, space, channel, before, limit));
  }

  async message(
    space: SpaceTag,
    channel: DocumentId,
    key: OrderKey,
  ): Promise<MessageRecord | undefined> {
    return (await this.messagesAt(space, channel, [key]))[0];
  }

  /** The stored messages among `keys`, in that order. Ascending keys are fastest. */
  async messagesAt(
    space: SpaceTag,
    channel: DocumentId,
    keys: readonly OrderKey[],
  ): Promise<readonly MessageRecord[]> {
    return this.#read([stores.messages], (tx) => messagesAt(tx, space, channel, keys));
  }

  /** The messages that `mark` does not cover and that are not by `own`, at most `countMax`. */
  async unread(
    space: SpaceTag,
    channel: DocumentId,
    mark: VersionVector,
    own: ReadonlySet<ReplicaId>,
    countMax: number,
    bounds?: UnreadBounds,
  ): Promise<Unread> {
    return this.#read([stores.channels, ...channelStores], (tx) =>
      unreadMessages(tx, space, channel, mark, own, countMax, bounds),
    );
  }

  /** The end of the pending segment that starts at `first` (`MessagePage.pending`). */
  async pendingTo(
    space: SpaceTag,
    channel: DocumentId,
    first: OrderKey,
  ): Promise<OrderKey | undefined> {
    return (await this.#read([stores.pending], (tx) => pendingFrom(tx, space, channel, first)))
      ?.before;
  }

  async catalog(space: SpaceTag): Promise<CatalogModel | undefined> {
    return this.#read([stores.catalogs], async (tx) => {
      return (await tx.get(stores.catalogs, space)) as CatalogModel | undefined;
    });
  }

  async draft(space: SpaceTag, channel: DocumentId): Promise<string> {
    return this.#read([stores.drafts], (tx) => draftIn(tx, space, channel));
  }

  /**
   * Updates a draft atomically, so that a concurrent change from another tab is not lost. Uses
   * relaxed durability, as it runs during typing. Only a power failure can lose it.
   */
  async changeDraft(
    space: SpaceTag,
    channel: DocumentId,
    change: (text: string) => string,
  ): Promise<void> {
    return this.#kv.write([stores.drafts], "relaxed", async (tx) => {
      const before = await draftIn(tx, space, channel);
      const text = change(before);
      if (text === before) return;
      if (text === "") tx.delete(stores.drafts, [space, channel]);
      else tx.put(stores.drafts, [space, channel], text);
    });
  }

  async #read<T>(scope: readonly string[], body: (tx: Reading) => Promise<T>): Promise<T> {
    return this.#kv.read(scope, body);
  }
}

const draftIn = async (tx: Reading, space: SpaceTag, channel: DocumentId): Promise<string> =>
  ((await tx.get(stores.drafts, [space, channel])) as string | undefined) ?? "";
