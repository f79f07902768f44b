/**
 * Appends to this device's log in a space. Every write waits for the log's first entry, the
 * introduction, which says whose device this is and why they are a member.
 */
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import {
  type Appending,
  type OwnAppends,
  Writer,
  type WriterPosition,
  type WrittenEntry,
} from "@skein/shared/device/writer.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
} from "@skein/shared/space/membership-operation.ts";
import { withSight } from "@skein/shared/space/membership-sight.ts";
import { logLock } from "./log-lock.ts";
import type { SpaceCore } from "./space-core.ts";
import { ReadOnlyError } from "./problems.ts";
import type { SentMarks } from "./status.ts";
import type { Cancel, Scheduler } from "../../platform/scheduler.ts";
import { joinDependencies } from "./admission.ts";

/** The retry delay after a database failure. Pending writes wait in memory. */
const retryMs = 3_000;
const introducePollMs = 20;

export class OwnLog {
  /** A feature's step that an append waits for. Overlapping appends must get the same promise. */
  beforeAppend: ((document: DocumentId) => Promise<void> | undefined) | undefined;
  /** Set while this tab leads the space. */
  leading: OwnAppends | undefined;
  readonly #core: SpaceCore;
  readonly #writer: Writer;
  #log: ReplicaId;
  /** The logs that this device wrote to before a fork. */
  readonly #formerLogs = new Set<ReplicaId>();
  readonly #scheduler: Scheduler;
  #stopRetrying: Cancel | undefined;
  #introduction: Promise<void> | undefined;
  #isLoaded = false;
  /** The number of appends that are waiting for this device's introduction entry. */
  #awaitingIntroduction = 0;
  /** The appends that wait for `beforeAppend`. */
  #delayed = 0;
  #closed = false;

  /** @param lamportSeen the highest Lamport time among messages that are shown but not stored yet. */
  constructor(core: SpaceCore, lamportSeen: () => number) {
    const { device, tag, encryptor } = core;
    this.#core = core;
    this.#scheduler = device.scheduler;
    this.#log = encryptor.replica;
    this.#writer = new Writer({
      env: device.env,
      encryptor,
      store: device.store,
      lock: logLock(device.platform.locks, `${device.name}/log/${tag}`, this.#scheduler),
      leading: () => this.leading,
      mayBeTakenBack: () => core.isAlone(),
      untilSeen: () => (device.platform.page.visible.get() ? core.untilSeen() : undefined),
      lamportSeen,
      onAppended: (written) => this.#written(written),
      onTrouble: (error) => this.#reportError(error),
    });
  }

  get log(): ReplicaId {
    return this.#log;
  }

  get pending(): number {
    return this.#writer.pending + this.#delayed;
  }

  get nonce(): Uint8Array<ArrayBuffer> {
    return this.#writer.nonce;
  }

  /** Retries until the space is loaded. `load` resolves to the stored head of this log, if any. */
  async open(load: () => Promise<LogHead | undefined>): Promise<void> {
    const core = this.#core;
    await this.#untilDone(async () => {
      const head = await load();
      // A user who joined by invite introduces the device later, once it has the history. Founders
      // and members admitted by name already count as recipients. `isDone` means that another copy
      // of the device has written the entry.
      const { admission } = core.record.get();
      const waits = admission.kind === "joiner" || "isDone" in admission;
      if (head === undefined && core.mayWrite && !waits) {
        await this.#introduce();
      }
    });
    this.#isLoaded = true;
  }

  async append(
    document: DocumentId,
    build: (position: WriterPosition) => readonly RawOperation[],
    appending?: Appending,
  ): Promise<WrittenEntry> {
    if (!this.#core.mayWrite) throw new ReadOnlyError();
    const write = {};
    this.#core.device.troubles.startSaving(write);
    try {
      // If the device is introduced and no earlier append is waiting, start synchronously, before
      // the next render.
      const before = this.beforeAppend?.(document);
      if (before || !this.#isLoaded || !this.#core.isIntroduced || this.#awaitingIntroduction > 0) {
        this.#awaitingIntroduction++;
        try {
          if (before) {
            this.#delayed++;
            await before.finally(() => this.#delayed--);
          }
          await this.#core.introduce();
        } finally {
          this.#awaitingIntroduction--;
        }
      }
      return await this.#writer.append(document, build, appending);
    } finally {
      this.#core.device.troubles.finishSaving(write);
    }
  }

  appendMembership(
    operation: MembershipOperation,
    more: readonly RawOperation[] = [],
  ): Promise<WrittenEntry> {
    const build = (): readonly RawOperation[] => [
      ...withSight(operation, this.#core.membership.get(), this.#core.vector.get()).map(
        encodeMembershipOperation,
      ),
      ...more,
    ];
    return this.#core.append(this.#core.documents.membership, build, {
      after: this.#core.membership.get().spokenAt,
    });
  }

  async introduce(): Promise<void> {
    await this.#core.ready;
    while (this.#core.device.platform.staleCopy?.mayIntroduce?.(this.#core) === false) {
      if (!(await this.#scheduler.sleep(introducePollMs)) || this.#closed) return;
    }
    if (this.#core.isIntroduced) return;
    this.#introduction ??= this.#untilDone(() => this.#introduce());
    await this.#introduction;
  }

  /** Continues in `log`, keeping the seq. Resets `sent`, which may describe another branch. */
  goesOnIn(log: ReplicaId): void {
    if (log === this.#log || this.#formerLogs.has(log)) return;
    this.#formerLogs.add(this.#log);
    this.#log = log;
    this.#core.sent.set({ sentTo: this.#core.ledger.storedTo(log), storedTo: 0 });
  }

  appendedElsewhere(head: LogHead): void {
    this.goesOnIn(head.replica);
    // A late notification about a log that this device no longer writes to.
    if (head.replica !== this.#log) return;
    this.#core.head.set(Math.max(this.#core.head.get(), head.to));
  }

  sentUpTo({ sentTo, storedTo }: SentMarks): void {
    const before = this.#core.sent.get();
    if (sentTo > before.sentTo) {
      this.#core.ledger.noteStored(this.log, sentTo, this.#core.device.env.clock.now());
    }
    const after = { sentTo: Math.max(before.sentTo, sentTo), storedTo };
    if (after.sentTo !== before.sentTo || after.storedTo !== before.storedTo)
      this.#core.sent.set(after);
  }

  close(): void {
    this.#closed = true;
    this.#stopRetrying?.();
  }

  /** Retries until the step succeeds or the space is closed. */
  async #untilDone(step: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await step();
        this.#reportError(undefined);
        return;
      } catch (error) {
        this.#reportError(error);
        if (!(await this.#scheduler.sleep(retryMs)) || this.#closed) return;
      }
    }
  }

  /** Writes the log's first entry, only once even if two tabs open a new space concurrently. */
  async #introduce(): Promise<void> {
    const { device, tag, replica } = this.#core;
    const operations = await this.#core.admission();
    const base = () => device.store.writerBase(tag, replica);
    if ((await base()).head === undefined) {
      const lostRace = new Error("another tab was first");
      const build = ({ seq }: WriterPosition) => {
        if (seq > 1) throw lostRace;
        return operations;
      };
      const restates = await joinDependencies(this.#core);
      try {
        // A rejoin must be ordered after the departure, which may be in a register that did not
        // advance the Lamport clock.
        const after = this.#core.hasLeft ? this.#core.membership.get().spokenAt : 0;
        await this.#writer.append(this.#core.documents.membership, build, { after, restates });
        return;
      } catch (error) {
        if (error !== lostRace) throw error;
      }
    }
    const { head } = await base();
    if (head !== undefined) this.appendedElsewhere(head);
  }

  #written(written: WrittenEntry): void {
    this.appendedElsewhere(written.head);
    this.#core.device.tabs.post({ kind: "appended", space: this.#core.tag, head: written.head });
    this.#core.onWritten.emit(written);
  }

  #reportError(error: unknown): void {
    this.#core.device.troubles.writing(`log ${this.#core.tag}`, error);
    this.#core.onTrouble.emit(error);
    if (error === undefined) {
      this.#stopRetrying?.();
      this.#stopRetrying = undefined;
    } else if (this.#stopRetrying === undefined && !this.#closed) {
      this.#stopRetrying = this.#scheduler.every(retryMs, () => this.#writer.retry());
    }
  }
}
