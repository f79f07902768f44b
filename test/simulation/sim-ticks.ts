/** Derives a tab's ticks with the app's ledger, and checks them by hash against what others have. */
import type { ReadyEntry } from "@skein/shared/device/store.ts";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { VerifiedBatch } from "@skein/shared/log/store.ts";
import { ReceiptLedger } from "@skein/shared/receipt/ledger.ts";
import { ReceiptScope } from "@skein/shared/receipt/scope.ts";
import type { Tab } from "@skein/shared/simulated/party.ts";
import type { Ground } from "./ground.ts";
import type { SimDevice } from "./sim-device.ts";

export function noteEntries(hashes: Set<string>, batch: VerifiedBatch | undefined): void {
  for (const hash of batch?.hashes ?? []) hashes.add(toHex(hash));
}

export class SimTicks {
  readonly #ground: Ground;
  readonly #device: SimDevice;
  readonly #tab: Tab;
  readonly #scope = new ReceiptScope();
  readonly #ledger: ReceiptLedger;
  /** Hashes of what this tab wrote, by seq. */
  readonly #written = new Map<number, string>();
  readonly #applied = new Set<string>();

  constructor(ground: Ground, device: SimDevice, tab: Tab) {
    this.#ground = ground;
    this.#device = device;
    this.#tab = tab;
    this.#ledger = new ReceiptLedger({
      log: () => this.#log,
      head: () => this.#head,
      signerOf: (log) => (log === this.#log ? device.replica : log),
      isMine: (log) => log === this.#log,
      scope: this.#scope,
      vectorOf: (replica) => tab.board.clock(replica),
    });
    this.#watch(tab.store);
  }

  stored(seq: number): void {
    this.#ledger.noteStored(this.#log, seq, this.#ground.nowMs);
    this.check();
  }

  check(): void {
    const { replica, board } = this.#tab;
    if (replica === undefined) return;
    this.#scope.learn(replica.scopeFacts);
    for (const reader of this.#readers) {
      this.#ledger.noteClock(reader, board.clock(reader), this.#ground.nowMs);
    }
    for (const [seq, hash] of this.#written) {
      const untrue = this.#untrueTick(seq, hash);
      if (untrue) this.#ground.violated(`device ${this.#device.index} shows ${seq} as ${untrue}`);
    }
  }

  /** Describes a tick that is still missing after convergence. */
  missing(): string | undefined {
    this.check();
    if (this.#ledger.storedTo(this.#log) < this.#head) return "does not show all as sent";
    const isBehind = (reader: ReplicaId): boolean =>
      this.#ledger.deliveredTo(reader, this.#log) < this.#head;
    return this.#readers.some(isBehind) ? "does not show all as delivered" : undefined;
  }

  #untrueTick(seq: number, hash: string): string | undefined {
    const { devices, relays } = this.#device;
    const others = devices.filter((device) => device !== this.#device);
    const has = ({ entriesEver }: { entriesEver: Set<string> }): boolean => entriesEver.has(hash);
    const isStored = others.some(has) || relays.some(({ store }) => has(store));
    if (this.#ledger.storedTo(this.#log) >= seq && !isStored) return "sent, which nobody else has";
    for (const reader of this.#readers) {
      const copies = others.filter(({ replica }) => replica === reader);
      if (this.#ledger.deliveredTo(reader, this.#log) < seq || copies.some(has)) continue;
      // A clock has no hashes, so it can mean a branch that this device has not received yet.
      const meant = copies.flatMap(({ appliedAs }) => [...(appliedAs.get(this.#log) ?? [])]);
      if (isStored && meant.some((other) => !this.#applied.has(other))) continue;
      return "delivered to a device that lacks it";
    }
    return undefined;
  }

  #watch(store: Tab["store"]): void {
    const { entriesEver, appliedAs } = this.#device;
    const [append, appendOwn] = [store.append.bind(store), store.appendOwn.bind(store)];
    const [apply, takeApart] = [store.apply.bind(store), store.takeApart.bind(store)];
    const appendAndApply = store.appendAndApply.bind(store);
    const noteApplied = (entries: readonly ReadyEntry[]): void => {
      for (const { replica, hash } of entries) {
        this.#applied.add(toHex(hash));
        getOrInsert(appliedAs, replica, () => new Set<string>()).add(toHex(hash));
      }
    };
    const watched: Partial<Tab["store"]> = {
      appendAndApply: (space, batches, step) => {
        for (const batch of batches) noteEntries(entriesEver, batch);
        noteApplied(step.entries);
        return appendAndApply(space, batches, step);
      },
      append: (space, batches) => {
        for (const batch of batches) noteEntries(entriesEver, batch);
        return append(space, batches);
      },
      appendOwn: (space, base, batches, lamport, named, step) => {
        for (const batch of batches) noteEntries(entriesEver, batch);
        noteApplied(step?.entries ?? []);
        const appending = appendOwn(space, base, batches, lamport, named, step);
        // Not awaited: another step would change the order of events in pinned seeds.
        appending.then(
          (outcome) => {
            if (outcome.kind !== "appended") return;
            this.#written.set(outcome.head.to, toHex(outcome.head.hash));
          },
          () => {},
        );
        return appending;
      },
      takeApart: (space, epoch, before, split, ...rest) => {
        noteEntries(entriesEver, split.proof);
        return takeApart(space, epoch, before, split, ...rest);
      },
      apply: (space, epoch, before, entries, after) => {
        noteApplied(entries);
        return apply(space, epoch, before, entries, after);
      },
    };
    Object.assign(store, watched);
  }

  get #readers(): ReplicaId[] {
    const { devices, replica: own } = this.#device;
    return [...new Set(devices.map(({ replica }) => replica))].filter((each) => each !== own);
  }

  get #log(): ReplicaId {
    return this.#tab.replica?.ownLog ?? this.#device.replica;
  }

  get #head(): number {
    return this.#tab.replica?.exchange.holdings.to(this.#log) ?? 0;
  }
}
