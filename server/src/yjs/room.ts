/**
 * A room for any Yjs editor. Updates are broadcast immediately and stored with the next batch.
 * Awareness is broadcast, and kept only for new clients. Other relays are notified once an update
 * is durable, and read the store if they miss a notification.
 *
 * The y-websocket protocol has no acknowledgements. So if an update cannot be stored, the room
 * disconnects its clients, which resend it when they reconnect.
 */
import { isMalformed, type Malformed } from "@skein/shared/bytes/malformed.ts";
import type { Env } from "@skein/shared/env.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Bus, Subscription } from "../bus/bus.ts";
import { nextPollMs } from "../bus/store-poller.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { Meter } from "../base/meter.ts";
import { TokenBucket } from "../limits/token-bucket.ts";
import type { TaskSemaphore } from "../limits/task-semaphore.ts";
import { Arrivals } from "./arrivals.ts";
import { Audience } from "./audience.ts";
import { Awareness } from "./awareness.ts";
import type { CacheBudget } from "./cache-budget.ts";
import type { ClientHost, YjsClient } from "./client.ts";
import type { Compactor } from "./compactor.ts";
import { emptyRoomBytes, type HeldMemory, type MemoryHolder } from "./held-memory.ts";
import { YjsStorePoller } from "./store-poller.ts";
import { encodeParts, MergedUpdates } from "./merged-updates.ts";
import {
  type AwarenessState,
  closeCodes,
  type CloseCode,
  encodeAwareness,
  encodeUpdate,
  readMessage,
  type YjsMessage,
} from "./protocol.ts";
import { decodeYjsPublication, encodeYjsPublication, type YjsPublication } from "./publication.ts";
import { RoomDocument } from "./room-document.ts";
import type { Saver, SavesUpdates } from "./saver.ts";
import { roomBytes, type StoredRoom, type YjsBatch, type YjsStore } from "../store/yjs-store.ts";
import type { StoredTotal } from "./stored-total.ts";
import { type PartLimits, readUpdate, type Update } from "./update.ts";

export interface YjsRoomOptions {
  readonly name: string;
  /** The room's bus channel. */
  readonly address: SpaceTag;
  readonly env: Env;
  readonly limits: RelayLimits;
  readonly store: YjsStore;
  readonly bus: Bus;
  readonly saver: Saver;
  readonly compactor: Compactor;
  readonly cache: CacheBudget;
  /** `memory` and `stored` are shared by all rooms. */
  readonly memory: HeldMemory;
  readonly stored: StoredTotal;
  readonly meter: Pick<Meter, "yjsRefused">;
  /** Limits how many rooms load at the same time. */
  readonly openings: TaskSemaphore;
  /** Limits concurrent store polls across rooms. */
  readonly turns: TaskSemaphore;
  /** Called once, when the room closes with no clients and no pending writes. */
  readonly onEmpty: (room: YjsRoom) => void;
  readonly onFailed: (error: unknown) => void;
}

export class YjsRoom implements ClientHost, SavesUpdates, MemoryHolder {
  readonly #options: YjsRoomOptions;
  readonly #document: RoomDocument;
  readonly #awareness = new Awareness();
  readonly #audience: Audience;
  readonly #partLimits: PartLimits;
  readonly #written: TokenBucket;
  readonly #subscription: Subscription;
  /** Bus messages received while the room is loading. Undefined afterwards. */
  #early: Uint8Array[] | undefined = [];
  #unsaved = new MergedUpdates();
  #saving: MergedUpdates | undefined;
  /** Callbacks that wait for `#unsaved` and for `#saving` to be stored. */
  #afterUnsaved: (() => void)[] = [];
  #afterSaving: (() => void)[] = [];
  readonly #arrivals = new Arrivals();
  /** The last contiguous update number that was known when the current save began. */
  #seenBefore = 0;
  readonly #poller: YjsStorePoller;
  #isCompacting = false;
  /** True if a client has reconnected since the last tick. */
  #hasReturned = false;
  #changedAtMs: number;
  #compactedAtMs = 0;
  #closed = false;

  /** Rejects if the store fails. */
  static async open(options: YjsRoomOptions): Promise<YjsRoom> {
    const room = new YjsRoom(options);
    try {
      await room.#subscription.ready;
      await options.openings.run(async () =>
        room.#begin(await options.store.read(options.name, 0)),
      );
      return room;
    } catch (error) {
      room.#close();
      throw error;
    }
  }

  private constructor(options: YjsRoomOptions) {
    const { name, address, env, limits, store, bus, cache } = options;
    this.#options = options;
    this.#audience = new Audience(options.meter);
    this.#document = new RoomDocument({
      cache,
      readSnapshot: async () => (await store.read(name, 0)).snapshot,
    });
    this.#partLimits = {
      runsMax: limits.yjsRunsMax,
      rangesMax: limits.yjsDeletedRangesMax,
    };
    const now = env.clock.now();
    const perSecond = limits.spaceBytesPerMinute / 60;
    this.#written = new TokenBucket({ perSecond, burst: limits.spaceBytesPerMinute }, now);
    this.#changedAtMs = now;
    this.#poller = new YjsStorePoller({
      turns: options.turns,
      clock: env.clock,
      onFailed: options.onFailed,
      read: async () => {
        const stored = await store.read(name, this.#arrivals.through);
        if (!this.#closed) await this.#applyStored(stored);
      },
    });
    this.#subscription = bus.subscribe(
      address,
      (message) => this.#onPublication(message),
      () => this.#poll(),
    );
  }

  get name(): string {
    return this.#options.name;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** True if there are updates that have not been compacted yet. */
  get isBehind(): boolean {
    return this.#document.isBehind;
  }

  /** The message that asks a client for what the room lacks. */
  get step1(): Uint8Array {
    return this.#document.step1;
  }

  /** Calls back once everything received so far is stored, and never if storing fails. */
  whenSaved(callback: () => void): void {
    if (!this.#unsaved.isEmpty) this.#afterUnsaved.push(callback);
    else if (this.#saving === undefined) callback();
    else this.#afterSaving.push(callback);
  }

  enter(client: YjsClient): void {
    this.#audience.add(client);
    client.send(this.#document.step1);
    const present = this.#awareness.present();
    if (present.length > 0) client.send(encodeAwareness(present));
  }

  tick(nowMs: number): void {
    this.#awareness.expire(nowMs);
    if (this.#hasReturned) {
      this.#hasReturned = false;
      this.#askToRise();
      this.#publish({ kind: "rise" });
    }
    const { address, bus, limits } = this.#options;
    // Poll periodically, because the bus can lose messages silently.
    const isBehind = this.#poller.hasFailed || this.#arrivals.hasGap;
    if (nowMs - this.#poller.lookedAtMs >= nextPollMs(limits, bus, isBehind, address)) this.#poll();
    const { yjsCompactIdleMs, yjsCompactIdleBytes } = limits;
    const isIdle = nowMs - this.#changedAtMs >= yjsCompactIdleMs;
    if (isIdle && this.#document.tailBytes >= yjsCompactIdleBytes) this.#compact();
    this.#reportMemory();
    this.#closeIfEmpty();
  }

  // MemoryHolder

  giveUp(): void {
    this.#audience.refuseAll("memory");
    this.#closeIfEmpty();
  }

  // ClientHost

  receive(client: YjsClient, bytes: Uint8Array): void {
    const message = readMessage(bytes);
    if (isMalformed(message)) {
      return client.end(codeOf(message), message.message);
    }
    switch (message.type) {
      case "step 1":
        return this.#answer(client, message);
      case "update":
        return this.#onUpdate(client, message.update, bytes);
      case "awareness":
        return this.#onAwareness(client, message.states, bytes);
      case "query awareness":
        return client.send(encodeAwareness(this.#awareness.present()));
    }
  }

  leave(client: YjsClient): void {
    this.#audience.delete(client);
    const left = this.#awareness.leave(client, this.#options.env.clock.now());
    if (left.length > 0) {
      const message = encodeAwareness(left);
      this.#spreadAwareness(client, message);
    }
    this.#closeIfEmpty();
  }

  // SavesUpdates

  takeUnsaved(): YjsBatch {
    this.#seenBefore = this.#arrivals.through;
    this.#saving = this.#unsaved;
    this.#afterSaving = this.#afterUnsaved.splice(0);
    this.#unsaved = new MergedUpdates();
    return { room: this.name, updates: [this.#saving.encode()] };
  }

  onSaved(last: number, { updates }: YjsBatch): void {
    this.#saving = undefined;
    let bytes = 0;
    for (const { length } of updates) bytes += length;
    const isFirst = last === updates.length;
    this.#options.stored.add(bytes + (isFirst ? roomBytes : 0));
    const isSmall = bytes <= this.#options.limits.yjsPublishedBytesMax;
    this.#publish(isSmall ? { kind: "updates", last, updates } : { kind: "stored", last });
    // The store reused update numbers, so it must have been restored from a backup.
    if (last - updates.length < this.#seenBefore) return this.#restart();
    for (const callback of this.#afterSaving.splice(0)) callback();
    this.#arrivals.add(last - updates.length + 1, last);
    if (this.#document.tailBytes >= this.#options.limits.yjsCompactBytes) this.#compact();
    this.#closeIfEmpty();
  }

  onNotSaved(reason: "full" | "out of reach" | "too much"): void {
    this.#saving = undefined;
    this.#unsaved = new MergedUpdates();
    this.#afterSaving = [];
    this.#afterUnsaved = [];
    if (reason === "out of reach") {
      this.#audience.end(closeCodes.tryAgainLater, "the relay's store is out of reach");
    } else this.#audience.refuseAll(reason === "full" ? "room" : "unsaved");
    this.#closeIfEmpty();
  }

  // Messages from clients

  #answer(client: YjsClient, { vector, state }: Extract<YjsMessage, { type: "step 1" }>): void {
    this.#compactIfDue();
    // A client with a non-empty document is reconnecting.
    if (state.size > 0) this.#hasReturned = true;
    const answer = this.#document.answer(vector, state);
    if (!(answer instanceof Promise)) return client.send(answer);
    answer.then(
      (message) => client.send(message),
      (error: unknown) => {
        this.#options.onFailed(error);
        client.end(closeCodes.tryAgainLater, "the relay's store is out of reach");
      },
    );
  }

  #onUpdate(client: YjsClient, bytes: Uint8Array, message: Uint8Array): void {
    const { env, saver } = this.#options;
    const update = readUpdate(bytes, this.#partLimits);
    if (isMalformed(update)) return client.end(codeOf(update), update.message);
    // A client that brings nothing new may stay, even in a full room.
    if (!this.#document.isNews(update) || !this.#hasRoomFor(client, update, bytes.length)) return;
    const news = this.#document.add(update);
    const now = env.clock.now();
    this.#changedAtMs = now;
    this.#unsaved.add(news);
    saver.add(this, bytes.length);
    const broadcast = news === update ? asUpdate(message) : encodeUpdate(encodeParts(news));
    this.#audience.tell(broadcast, client);
    if (this.#written.take(bytes.length, now) > 0) this.#audience.refuse(client, "too_fast");
    this.#reportMemory();
  }

  /**
   * Checks the quotas before the broadcast, and disconnects the client if the update is too big.
   */
  #hasRoomFor(client: YjsClient, { structs }: Update, bytes: number): boolean {
    const { limits, stored } = this.#options;
    const isRoomFull = this.#document.bytes + bytes > limits.yjsDocumentBytesMax;
    if (!isRoomFull && !stored.isFull(structs.length === 0)) return true;
    this.#audience.refuse(client, isRoomFull ? "room" : "store");
    return false;
  }

  #onAwareness(client: YjsClient, states: readonly AwarenessState[], bytes: Uint8Array): void {
    const left = this.#awareness.leftBehind(states);
    if (left.length > 0) client.send(encodeAwareness(left));
    const isNews = this.#awareness.take(states, client, this.#options.env.clock.now());
    if (!isNews) return;
    this.#spreadAwareness(client, bytes.slice());
    this.#reportMemory();
  }

  #askToRise(): void {
    if (this.#audience.size <= this.#options.limits.yjsRisingMax) this.#awareness.askToRise();
  }

  #spreadAwareness(from: YjsClient, message: Uint8Array): void {
    this.#audience.tellLossy(message, from);
    this.#publish({ kind: "awareness", message });
  }

  // Other relays

  #publish(publication: YjsPublication): void {
    const { bus, address } = this.#options;
    if (bus.isAlone !== true) bus.publish(address, encodeYjsPublication(publication));
  }

  #onPublication(bytes: Uint8Array): void {
    if (this.#early !== undefined) {
      // On overflow, the store is polled again after loading.
      if (this.#early.length <= this.#options.limits.meanwhileMax) this.#early.push(bytes);
      return;
    }
    const publication = decodeYjsPublication(bytes);
    // Whatever an unreadable message announced is in the store.
    if (isMalformed(publication)) return this.#poll();
    switch (publication.kind) {
      case "updates": {
        const { last, updates } = publication;
        const isNews = this.#takeStored(updates);
        if (isNews && last <= this.#arrivals.through) return this.#restart();
        return this.#arrivals.add(last - updates.length + 1, last);
      }
      case "stored":
        return this.#poll();
      case "awareness": {
        const message = readMessage(publication.message);
        if (isMalformed(message) || message.type !== "awareness") return undefined;
        const now = this.#options.env.clock.now();
        if (!this.#awareness.take(message.states, undefined, now)) return undefined;
        this.#audience.tellLossy(publication.message.slice());
        return undefined;
      }
      case "who": {
        const present = this.#awareness.present();
        if (present.length > 0) {
          this.#publish({ kind: "awareness", message: encodeAwareness(present) });
        }
        return undefined;
      }
      case "rise":
        return this.#askToRise();
    }
  }

  async #begin(stored: StoredRoom): Promise<void> {
    await this.#applyStored(stored);
    const early = this.#early ?? [];
    this.#early = undefined;
    for (const bytes of early) this.#onPublication(bytes);
    if (early.length > this.#options.limits.meanwhileMax) this.#poll();
    this.#publish({ kind: "who" });
    this.#reportMemory();
  }

  /** Applies and broadcasts stored data that the bus did not deliver. */
  async #applyStored({ snapshot, updates, last }: StoredRoom): Promise<void> {
    if (last < this.#arrivals.through) return this.#restart();
    if (snapshot !== undefined) {
      const update = await this.#document.catchUp(snapshot);
      if (update !== undefined) this.#audience.tell(encodeUpdate(update));
    }
    this.#takeStored(updates);
    this.#arrivals.reach(last);
  }

  /** Applies and broadcasts stored updates. Returns whether any was new. */
  #takeStored(updates: readonly Uint8Array[]): boolean {
    let isNews = false;
    for (const bytes of updates) {
      const update = readUpdate(bytes);
      if (isMalformed(update)) this.#options.onFailed(update);
      else if (this.#document.isNews(update)) {
        isNews = true;
        const news = this.#document.add(update);
        this.#audience.tell(encodeUpdate(news === update ? bytes : encodeParts(news)));
      }
    }
    return isNews;
  }

  /** Polls the store, unless the room is still loading or closed. */
  #poll(): void {
    if (this.#early === undefined && !this.#closed) this.#poller.look();
  }

  // Compaction and closing

  /**
   * A well-formed update can still break Yjs in every new client, until compaction removes it. So a
   * joining client triggers a compaction, which protects later ones.
   */
  #compactIfDue(): void {
    const { env, limits } = this.#options;
    const isDue = env.clock.now() - this.#compactedAtMs >= limits.yjsProveEveryMs;
    if (isDue && this.#document.isBehind) this.#compact();
  }

  #compact(): void {
    if (this.#isCompacting) return;
    this.#isCompacting = true;
    this.#compactedAtMs = this.#options.env.clock.now();
    const unsaved = this.#saving === undefined ? [] : [this.#saving];
    const done = this.#document.compacting([...unsaved, this.#unsaved]);
    this.#options.compactor
      .compact(this.name)
      .then(done, (error: unknown) => {
        this.#options.onFailed(error);
        return done();
      })
      .catch(this.#options.onFailed)
      .finally(() => (this.#isCompacting = false));
  }

  /** After a restore of the store, makes all clients reconnect and resend what it lost. */
  #restart(): void {
    this.#audience.end(closeCodes.restart, "the relay's store was restored");
    this.#closeIfEmpty();
  }

  #reportMemory(): void {
    if (this.#closed) return;
    this.#options.memory.use(
      this,
      emptyRoomBytes + this.#document.heldBytes + this.#awareness.bytes,
    );
  }

  #closeIfEmpty(): void {
    const isSaving = this.#saving !== undefined || !this.#unsaved.isEmpty;
    if (this.#closed || this.#audience.size > 0 || isSaving) return;
    this.#close();
    this.#options.onEmpty(this);
  }

  #close(): void {
    this.#closed = true;
    this.#subscription.end();
    this.#document.close();
    this.#options.memory.release(this);
  }
}

const codeOf = ({ fault }: Malformed): CloseCode =>
  fault === "size" ? closeCodes.tooLarge : closeCodes.malformed;

/** Relabels a step 2 as an update, or others would take it for the reply to their own step 1. */
function asUpdate(message: Uint8Array): Uint8Array {
  const update = message.slice();
  update[1] = 2;
  return update;
}
