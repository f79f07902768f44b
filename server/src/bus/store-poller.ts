/**
 * Updates a room (a space's state on this relay) with changes that other relays stored but the
 * message bus lost. It polls the store periodically, and whenever the bus reports a loss. A few new
 * batches of log entries are read once and sent to all sessions. If there are many, or a log
 * was pruned, each session reads the store at its own pace.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import { ifBranch, signerOf } from "@skein/shared/log/branch.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { lastSeq } from "@skein/shared/log/entry.ts";
import { isSameHead, type LogHead } from "@skein/shared/log/store.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import type { Exchange } from "@skein/shared/sync/exchange.ts";
import type { Bus } from "./bus.ts";
import type { RelayLimits } from "../limits/limits.ts";
import type { RelayStore } from "../store/store.ts";
import type { TaskSemaphore } from "../limits/task-semaphore.ts";

/** The most batches that one poll reads from a log (3 MB in total), one at a time. */
const batchesMax = 16;

/** The delay until a room's next unprompted poll of the store. */
export function nextPollMs(
  { lookEveryMs, lookRetryMs, lookAloneMs }: RelayLimits,
  bus: Pick<Bus, "health" | "reaches">,
  isBehind: boolean,
  space?: SpaceTag,
): number {
  if (isBehind) return lookRetryMs;
  if (space !== undefined && bus.reaches?.(space)) return lookEveryMs;
  return bus.health.state === "down" ? lookAloneMs : lookEveryMs;
}

export interface StorePollerOptions {
  readonly tag: SpaceTag;
  readonly store: Pick<RelayStore, "heads" | "registers" | "read" | "hashes">;
  readonly exchange: Exchange;
  /** Limits concurrent polls across all rooms, since they all poll after a bus outage. */
  readonly turns: TaskSemaphore;
  /** Called when a poll fails, so the room may still be out of date. */
  readonly onFailed: (error: unknown) => void;
}

export class StorePoller {
  readonly #options: StorePollerOptions;
  #state: "idle" | "waiting" | "looking" = "idle";
  #isAskedAgain = false;
  #closed = false;
  #isBehind = false;

  constructor(options: StorePollerOptions) {
    this.#options = options;
  }

  /** True if the last poll was incomplete and no other is pending. */
  get isBehind(): boolean {
    return this.#isBehind && this.#state === "idle";
  }

  /** Polls the store. A call during a poll schedules one more. */
  look(): void {
    if (this.#closed) return;
    // The running poll may have read the store before the change that prompted this call.
    if (this.#state === "looking") this.#isAskedAgain = true;
    if (this.#state !== "idle") return;
    this.#state = "waiting";
    this.#options.turns.take(() => this.#poll());
  }

  close(): void {
    this.#closed = true;
  }

  async #poll(): Promise<void> {
    if (this.#closed) return;
    this.#state = "looking";
    this.#isAskedAgain = false;
    let isComplete = false;
    try {
      isComplete = await this.#readStore();
    } catch (error) {
      if (!this.#closed) this.#options.onFailed(error);
    }
    this.#state = "idle";
    this.#isBehind = !isComplete;
    if (this.#isAskedAgain) this.look();
  }

  /** Updates the room from the store. False if a concurrent change left that incomplete. */
  async #readStore(): Promise<boolean> {
    const { exchange, store, tag } = this.#options;
    const before = new Map(exchange.holdings.logs);
    const [heads, registers] = await Promise.all([store.heads(tag), store.registers(tag)]);
    if (this.#closed) return true;
    for (const register of registers) exchange.ownRegister(register);

    const apart = splitSigners(before.values(), heads);
    let hasNewBase = false;
    let isComplete = true;
    for (const head of heads) {
      if (apart.has(signerOf(head))) continue;
      const held = exchange.holdings.head(head.replica);
      // The log grew or was split during the read, so the stored head may be stale.
      if (held !== before.get(head.replica))
        isComplete &&= held !== undefined && held.to >= head.to;
      else if (held === undefined && head.branch === undefined && head.from === 1) {
        exchange.ownHeld(head);
      } else if (held === undefined || held.from < head.from) {
        exchange.began(head);
        hasNewBase = true;
      } else if (held.to < head.to) {
        const outcome = await this.#follow(head);
        if (this.#closed) return true;
        if (outcome === "apart") apart.add(signerOf(head));
        isComplete &&= outcome !== "moved";
      }
    }
    for (const signer of apart) exchange.splitElsewhere(signer);
    // Sessions must learn of a log's new base, and of a branch before its entries.
    if (hasNewBase) exchange.compare();
    return isComplete;
  }

  /**
   * Reads a log's new batches. Returns "apart" if they do not continue the known log (a fork), and
   * "moved" if the log changed during the read.
   */
  async #follow(head: LogHead): Promise<"whole" | "apart" | "moved"> {
    const { exchange, store, tag } = this.#options;
    const { replica, publicKey } = head;
    for (let batches = 0; batches < batchesMax; batches++) {
      const held = exchange.holdings.head(replica);
      if (this.#closed || held === undefined || held.to >= head.to) return "whole";
      const batch = await store.read(tag, replica, held.to + 1, limits.batchBytesMax);
      if (batch === undefined) return "moved";
      const from = Math.max(1, held.to);
      const stored = await store.hashes(tag, replica, from, lastSeq(batch));
      if (this.#closed) return "whole";
      if (exchange.holdings.head(replica) !== held) return "moved";
      const previous = held.to === 0 ? zeroHash : stored[0];
      const hashes = held.to === 0 ? stored : stored.slice(1);
      if (previous === undefined || hashes.length !== batch.entries.length) return "moved";
      if (held.to > 0 && !equalBytes(previous, held.hash)) return "apart";
      exchange.heldElsewhere({
        ...batch,
        ...ifBranch(head.branch),
        publicKey,
        previous,
        hashes,
      });
    }
    const held = exchange.holdings.head(replica);
    const [stored] = await store.hashes(tag, replica, head.to, head.to);
    const isThere = stored !== undefined && equalBytes(stored, head.hash);
    if (this.#closed || !isThere || exchange.holdings.head(replica) !== held) return "moved";
    exchange.ownHeld(head);
    return "whole";
  }
}

/**
 * The signers of logs that the room knew but the store no longer has in that form, because a fork
 * split them.
 */
function splitSigners(before: Iterable<LogHead>, heads: readonly LogHead[]): Set<ReplicaId> {
  const stored = new Map(heads.map((head) => [head.replica, head]));
  const apart = new Set<ReplicaId>();
  for (const held of before) {
    const head = stored.get(held.replica);
    const isThere = head !== undefined && (head.to > held.to || isSameHead(head, held));
    if (!isThere) apart.add(signerOf(held));
  }
  return apart;
}
