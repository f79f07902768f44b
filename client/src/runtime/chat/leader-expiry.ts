/**
 * Erases a space's expired and deleted messages, notifies open views, and tells the relay to erase
 * them too. It runs in the leader tab, the one that syncs.
 */
import { amendmentOf } from "@skein/shared/chat/amendment.ts";
import { fileKind } from "@skein/shared/chat/file.ts";
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { dayMs, ownExpiresAtMs } from "@skein/shared/crdt/op/expiry.ts";
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import { commandDrops } from "@skein/shared/read-models/body-drops.ts";
import type { Erased } from "@skein/shared/read-models/erasing.ts";
import {
  expire,
  type ExpiringOptions,
  unexpiredEntries,
} from "@skein/shared/read-models/expiring.ts";
import { dueRelayErasures, nextExpiryMs } from "@skein/shared/read-models/expiry-queue.ts";
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Replica } from "@skein/shared/replica.ts";
import { announceErased } from "../outbox/erased-entries.ts";
import { dropKeyIn, mayCommandDrops } from "./body-drops.ts";
import { expireDeferred } from "./deferred-expiry.ts";
import { eraseDeleted } from "./erase-deleted.ts";
import { RelayExpiries, type SendCommand } from "./relay-expiries.ts";
import type { LeaderFeature } from "../../engine/core/leader-feature.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** The delay before retrying after a storage or relay failure. */
const retryAfterMs = 3_600_000;
/** Erasures that have to wait are retried at most this often. */
const retryErasingMs = 500;
/** The operations that trigger a run. An edit may belong to a message that is already erased. */
const wakingKinds: ReadonlySet<string | undefined> = new Set(["expire", "erase", "edit", "repost"]);

export interface LeaderExpiryOptions {
  readonly core: SpaceCore;
  readonly replica: Replica;
  /** Called before expired entries are erased, to delete the files and drafts that only they need. */
  readonly beforeGoing?: (entries: readonly DecryptedEntry[]) => Promise<unknown>;
  /** Likewise for a deleted message. */
  readonly beforeErasing?: (erased: Erased) => Promise<void>;
  readonly request: (request: RelayRequest) => Promise<Answer>;
  /** Called when `wakeAtMs` has changed. */
  readonly onDue: () => void;
}

export class LeaderExpiry implements LeaderFeature {
  readonly #options: LeaderExpiryOptions;
  readonly #unsubscribers: readonly (() => void)[];
  readonly #relayExpiries: RelayExpiries;
  #wakeAtMs = 0;
  #deferredDueMs = 0;
  #busy = false;
  #isErasing = false;
  #closed = false;
  #lastCommand: Promise<unknown> = Promise.resolve();

  constructor(options: LeaderExpiryOptions) {
    this.#options = options;
    const { core } = options;
    this.#relayExpiries = new RelayExpiries(core, this.#send);
    const soon = (): void => this.#wake(core.device.env.clock.now() + retryErasingMs);
    const retry = (): void => {
      if (this.#isErasing) soon();
    };
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        const comes = ({ operations }: (typeof entries)[number]) =>
          operations.some((operation) => wakingKinds.has(amendmentOf(operation)?.kind));
        if (entries.some(comes)) this.#wake(0);
        else retry();
      }),
      core.sent.subscribe(retry),
      core.catchUp.isInSync.subscribe(retry),
      core.onFilled.on(soon),
      core.onMissed.on(soon),
    ];
  }

  /** Called when a relay connects, because it may have erasures to catch up on. */
  connected(): void {
    this.#wake(0);
  }

  /**
   * Call this before a snapshot replaces the entries up to `vector`. It resolves with a function to
   * call afterwards, which deletes the files and drafted edits of their disappearing messages.
   */
  async beforeInstalling(vector: VersionVector): Promise<() => Promise<unknown>> {
    const { core, beforeGoing } = this.#options;
    const { kv, store } = core.device;
    const matters = ({ replica, plain }: DecryptedEntry): boolean => {
      const isOwn = core.memberOf(replica) === core.me;
      const hasFiles = plain?.operations.some(({ kind }) => kind === fileKind) === true;
      // Others still show the message, and may wait for a file that only this device has.
      return hasFiles ? !isOwn || core.outgoing.get().size === 0 : isOwn;
    };
    const isWithin = (replica: ReplicaId, seq: number): boolean => seq <= seqOf(vector, replica);
    const entries = await unexpiredEntries({ kv, store, keyring: core.keyring }, isWithin, matters);
    return async () => beforeGoing?.(entries);
  }

  wakeAtMs(): number {
    return this.#busy || this.#closed ? Number.POSITIVE_INFINITY : this.#wakeAtMs;
  }

  tick(): void {
    const { device, tag } = this.#options.core;
    const nowMs = device.env.clock.now();
    if (nowMs < this.wakeAtMs()) return;
    this.#busy = true;
    this.#wakeAtMs = Number.POSITIVE_INFINITY;
    const done = (nextMs: number, error?: unknown) => {
      device.troubles.storage(`expiry ${tag}`, error);
      this.#busy = false;
      this.#wake(nextMs);
    };
    this.#work(nowMs).then(done, (error: unknown) => done(nowMs + retryAfterMs, error));
  }

  close(): void {
    this.#closed = true;
    this.#relayExpiries.close();
    for (const undo of this.#unsubscribers) undo();
  }

  /** A relay runs one erase command at a time for each connection. */
  readonly #send: SendCommand = async (command) => {
    const request = (): Promise<Answer> => this.#options.request({ type: "command", command });
    const answer = this.#lastCommand.then(request, request);
    this.#lastCommand = answer;
    return (await answer).kind === "done";
  };

  /** Returns the time of the next run. */
  async #work(nowMs: number): Promise<number> {
    const { core } = this.#options;
    const { kv } = core.device;
    const next = async () => (await nextExpiryMs(kv, core.tag)) ?? Number.POSITIVE_INFINITY;
    const isDue = (await next()) <= nowMs;
    if (isDue) await this.#eraseExpired(nowMs);
    this.#isErasing = true;
    this.#isErasing = !(await eraseDeleted({ ...this.#options, isClosed: () => this.#closed }));
    const [left] = await dueRelayErasures(kv, core.tag, nowMs, 1);
    let isRelayUpdated = true;
    if (left !== undefined && !this.#closed) {
      const { suite, env } = core.device;
      const { clock } = env;
      const [keyOf, send] = [dropKeyIn(core), this.#send];
      isRelayUpdated = await commandDrops({ kv, suite, space: core.tag, clock, keyOf, send });
    }
    const nextMs = await next();
    if (nextMs < Number.POSITIVE_INFINITY) this.#relayExpiries.resume();
    // A message that is still due could not be erased because its log is corrupted. Retry later.
    const laterMs = nextMs > nowMs ? nextMs : nowMs + retryAfterMs;
    if (this.#deferredDueMs <= nowMs) this.#deferredDueMs = await this.#eraseDeferred(nowMs);
    const dueMs = Math.min(laterMs, this.#deferredDueMs);
    return isRelayUpdated ? dueMs : Math.min(dueMs, nowMs + retryAfterMs);
  }

  /** No event announces an entry that is not applied. A daily search suffices, as none expires sooner. */
  async #eraseDeferred(nowMs: number): Promise<number> {
    const { core, replica } = this.#options;
    if (this.#closed || replica.applier.unapplied === 0 || core.membership.get().reach.size === 0)
      return nowMs + dayMs;
    return Math.min(await expireDeferred(core, replica, nowMs), nowMs + dayMs);
  }

  async #eraseExpired(nowMs: number): Promise<void> {
    const { core, beforeGoing } = this.#options;
    const { kv, store } = core.device;
    const mayCommand = (log: ReplicaId) => mayCommandDrops(core, log);
    // Other devices' logs need no delay: their expiry already uses this device's clock.
    const goesAtMs: ExpiringOptions["goesAtMs"] = (log, seq, dueMs) =>
      log === core.log ? ownExpiresAtMs(dueMs, core.ledger.storedByMs(log, seq)) : 0;
    const options = {
      kv,
      store,
      keyring: core.keyring,
      mayCommand,
      goesAtMs,
      beforeGoing: async (entries: readonly DecryptedEntry[]) => {
        await beforeGoing?.(entries);
        // If the service was closed meanwhile, the cleanup may be incomplete.
        return !this.#closed;
      },
    };
    for (let isMore = true; isMore && !this.#closed;) {
      const expired = await expire(options, nowMs);
      announceErased(core, expired.entries);
      ({ isMore } = expired);
    }
  }

  #wake(atMs: number): void {
    this.#wakeAtMs = Math.min(this.#wakeAtMs, atMs);
    this.#options.onDue();
  }
}
