/**
 * Tells the relay when this device's disappearing messages expire, so that it erases them on time
 * even if neither their author nor an owner connects again (docs/protocol/pruning.md).
 */
import { stores } from "@skein/shared/device/stores.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import { bodyDropEntriesMax, type NamedEntry } from "@skein/shared/log/body-drop.ts";
import type { Content } from "@skein/shared/read-models/erasure.ts";
import { signedDrop } from "@skein/shared/read-models/body-drops.ts";
import {
  declaredExpiryMs,
  disappears,
  unexpiredEntries,
} from "@skein/shared/read-models/expiring.ts";
import type { RetryingTask } from "../../platform/scheduler.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

/** Resolves to false if the relay did not accept the command. */
export type SendCommand = (command: Uint8Array) => Promise<boolean>;

interface Entry extends NamedEntry {
  readonly replica: ReplicaId;
}

interface Expiring extends NamedEntry {
  readonly dueMs: number;
}

export const expiriesWork = "scheduling expiries";
/** Entries that expire within the same hour share a command. */
const groupMs = 3_600_000;

export class RelayExpiries {
  readonly #core: SpaceCore;
  readonly #send: SendCommand;
  readonly #task: RetryingTask;
  readonly #unsubscribers: readonly (() => void)[];
  /** The entries of this device's log that the relay has not been told about, by seq. */
  readonly #waiting = new Map<number, Expiring>();
  #isLoaded = false;

  constructor(core: SpaceCore, send: SendCommand) {
    this.#core = core;
    this.#send = send;
    this.#task = core.device.scheduler.retrying(() => this.#tell(), expiriesWork);
    const requestIfWaiting = (): void => {
      if (this.#waiting.size > 0) this.#task.request();
    };
    this.#unsubscribers = [
      core.onApplied.on((entries) => {
        for (const entry of entries) this.#add(entry, entry);
        requestIfWaiting();
      }),
      core.sent.subscribe(requestIfWaiting),
    ];
  }

  /** Call this if the space has disappearing messages, which may be from before this start. */
  resume(): void {
    if (!this.#isLoaded || this.#waiting.size > 0) this.#task.request();
  }

  close(): void {
    this.#task.close();
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
  }

  /** The row that holds the seq up to which the relay has been told. */
  get #cursorKey(): readonly string[] {
    return [this.#core.tag, "expiries told", this.#core.log];
  }

  #add({ replica, seq, hash }: Entry, plain: Content | undefined): void {
    if (replica !== this.#core.log || plain === undefined || !disappears({ plain })) return;
    this.#waiting.set(seq, { seq, hash, dueMs: declaredExpiryMs(plain) });
  }

  async #load(): Promise<void> {
    const { device, log, keyring } = this.#core;
    const { kv, store } = device;
    const toldTo = await kv.read([stores.receipts], async (tx) =>
      Number((await tx.get(stores.receipts, this.#cursorKey)) ?? 0),
    );
    const isUntold = (replica: ReplicaId, seq: number): boolean => replica === log && seq > toldTo;
    for (const entry of await unexpiredEntries({ kv, store, keyring }, isUntold))
      this.#add(entry, entry.plain);
    this.#isLoaded = true;
  }

  /** Returns false if it must be retried. */
  async #tell(): Promise<boolean> {
    const { device, tag: space, log, encryptor, sent } = this.#core;
    if (!this.#isLoaded) await this.#load();
    const stored = [...this.#waiting.values()]
      .filter(({ seq }) => seq <= sent.get().storedTo)
      .toSorted((a, b) => a.seq - b.seq)
      .slice(0, bodyDropEntriesMax);
    const last = stored.at(-1);
    if (last === undefined) return true;
    for (const entries of Map.groupBy(stored, ({ dueMs }) => Math.ceil(dueMs / groupMs)).values()) {
      const dueMs = Math.max(...entries.map((entry) => entry.dueMs));
      const statement = { space, log, by: "author, when due", dueMs, entries } as const;
      const command = await signedDrop(device.suite, encryptor.secret, statement);
      if (!(await this.#send(command))) return false;
    }
    for (const { seq } of stored) this.#waiting.delete(seq);
    await device.kv.write([stores.receipts], "relaxed", async (tx) =>
      tx.put(stores.receipts, this.#cursorKey, last.seq),
    );
    return this.#tell();
  }
}
