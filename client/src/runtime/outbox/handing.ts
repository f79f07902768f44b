/**
 * Tracks whether this device's entries in a space may have been sent, because only unsent entries
 * can be cancelled. A database row marks the unsent range (device/unsent-marker.ts). "Handing"
 * means sending, and "away" means that the row exists.
 *
 * The row alone is not enough: a frozen leader tab may resume with its connections and keep
 * sending. So a tab holds a shared Web Lock, which is never stolen, from before it reads entries to
 * send until its last connection closes. Cancelling needs that lock exclusively.
 *
 *   away ──an entry is about to be sent──▶ handing ──no connection is left──▶ away
 *
 * Invariants:
 * 1. `handing` starts only once the lock is held and the row is deleted from disk.
 * 2. The row is written again only while no tab of this device is sending.
 */
import {
  beginSendingOwnEntries,
  type AlreadySentRange,
  endSendingOwnEntries,
  readAlreadySentRange,
} from "@skein/shared/device/unsent-marker.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { untilNoHold } from "./deletion-hold.ts";
import { moveEarlyPosts } from "./early-posts.ts";
import { handingLock, whileNotSending } from "./sending-lock.ts";

interface HeldLock {
  readonly release: () => void;
  /** Resolves when the browser has released the lock, shortly after `release`. Never rejects. */
  readonly released: Promise<unknown>;
  readonly ready: Promise<void>;
  isReady: boolean;
}

export class Handing {
  readonly #core: SpaceCore;
  /** The sessions that entries could be sent to. */
  readonly #sessions: () => Iterable<Session>;
  #held: HeldLock | undefined;
  /** The `released` promise of the most recent lock. */
  #released: Promise<unknown> | undefined;
  /** Whether the row exists, as far as this tab knows. */
  #isAway = false;
  #ending = false;
  /**
   * `look` was called while waiting for the lock or the disk. It must be repeated, since nothing
   * else calls it after the last disconnect.
   */
  #needsRecheck = false;
  #closed = false;

  constructor(core: SpaceCore, sessions: () => Iterable<Session>) {
    this.#core = core;
    this.#sessions = sessions;
  }

  /**
   * Call this before reading one of this device's entries for a peer. Undefined means that it can
   * be read now.
   */
  begin(): Promise<void> | undefined {
    if (this.#held?.isReady === true) return undefined;
    this.#held ??= this.#hold();
    return this.#held.ready;
  }

  /**
   * Called when a peer has listed its logs. Resolves with any range that it holds although this
   * device considered it unsent.
   *
   * The peer will be sent the next entries, so the lock is taken now and they need not wait for it.
   */
  async compared(): Promise<AlreadySentRange | undefined> {
    const { device, tag } = this.#core;
    await this.begin();
    return readAlreadySentRange(device.kv, tag);
  }

  /**
   * Called when a peer disconnects or cannot be reached. Every start begins by connecting, which is
   * not worth a write: a tab writes the row when it needs it (first-posts.ts).
   */
  look(isConnecting = false): void {
    if (isConnecting && this.#held === undefined) return;
    const [someone] = this.#sessions();
    this.#needsRecheck = this.#ending || this.#held?.isReady === false;
    const isOver = this.#held !== undefined || !this.#isAway;
    if (this.#closed || this.#needsRecheck || someone !== undefined || !isOver) return;
    this.#ending = true;
    this.#releaseLock();
    const ended = (): void => {
      this.#ending = false;
      this.#recheck();
    };
    // After a storage error nothing can be cancelled until a later `look` succeeds.
    this.#end().then(ended, ended);
  }

  close(): void {
    this.#closed = true;
    this.#releaseLock();
  }

  #recheck(): void {
    if (this.#needsRecheck) this.look();
  }

  /** The highest seq of this device's log that a connected peer holds. */
  #heldTo(): number {
    const { log } = this.#core;
    return Math.max(0, ...[...this.#sessions()].map((session) => session.holdsTo(log)));
  }

  /** The last chance to cancel entries. */
  async #prepare(): Promise<void> {
    const core = this.#core;
    await untilNoHold(core, true);
    const isNew = core.record.get().admission.kind === "joiner" && core.sent.get().sentTo === 0;
    if (isNew && core.mayWrite && !this.#closed && core.head.get() + core.pending > 0) {
      // A new member's first messages are rewritten to sort after the history. If that fails, they
      // are sent as they are.
      await whileNotSending(core, () => moveEarlyPosts(core)).catch(() => {});
      // The user may have deleted one meanwhile.
      await untilNoHold(core, true);
    }
  }

  #hold(): HeldLock {
    const { locks } = this.#core.device.platform;
    const { promise: over, resolve: release } = Promise.withResolvers<void>();
    const granted = Promise.withResolvers<void>();
    const released = this.#prepare()
      .then(() =>
        locks.request(handingLock(this.#core), { mode: "shared" }, () => {
          granted.resolve();
          return over;
        }),
      )
      .catch(granted.reject);
    const ready = granted.promise.then(async () => {
      // A closed leader has no sessions left to send to.
      if (this.#closed) return;
      await beginSendingOwnEntries(this.#core.device.kv, this.#core.tag, this.#heldTo());
      this.#isAway = false;
      held.isReady = true;
    });
    const held: HeldLock = { release, released, ready, isReady: false };
    ready.then(
      () => this.#recheck(),
      () => {
        // The caller of `begin` retries.
        if (this.#held === held) this.#releaseLock();
        this.#recheck();
      },
    );
    return held;
  }

  #releaseLock(): void {
    this.#held?.release();
    this.#released = this.#held?.released ?? this.#released;
    this.#held = undefined;
  }

  /** Writes the row again, unless another tab may still be sending. */
  async #end(): Promise<void> {
    const { device, tag, log } = this.#core;
    // Otherwise this tab's own lock could be mistaken for another tab's.
    await this.#released;
    await whileNotSending(this.#core, async () => {
      await endSendingOwnEntries(device.kv, tag, log);
      this.#isAway = true;
    });
  }
}
