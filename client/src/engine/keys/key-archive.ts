/**
 * Archives a space's old content keys. Invites and other transfers of keys to a new device hold
 * only 90 of them. Owners and inviters publish the older ones in registers (signed values that
 * relays store), so that a new device reads the whole history while nobody else is online.
 */
import type { EpochId } from "@skein/shared/id/id.ts";
import { archivedCount } from "@skein/shared/space/key-pages.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import type { Events } from "../../platform/observable.ts";
import { exceedsHello } from "../core/key-record.ts";
import type { LeaderService } from "../core/leader-service.ts";
import type { CoalescedTask } from "../../platform/scheduler.ts";
import { ArchivePages, type ArchivePagesOptions } from "./archive-pages.ts";
import { StorageReport } from "../core/storage-report.ts";

interface KeyArchiveOptions extends ArchivePagesOptions {
  readonly broadcast: { readonly onRegister: Events<void> };
}

const lookAfterMs = 50;

export class KeyArchive implements LeaderService {
  readonly #options: KeyArchiveOptions;
  readonly #onDue: () => void;
  readonly #look: CoalescedTask;
  readonly #storage: StorageReport;
  readonly #cleanups: readonly (() => void)[];
  #pages: ArchivePages | undefined;
  /** The ids of the keys that were missing to decrypt some log at the last tick. */
  #lacked: ReadonlySet<EpochId> = new Set();
  #isClosed = false;

  /** @param onDue a register is waiting to be written. */
  constructor(options: KeyArchiveOptions, onDue: () => void) {
    const { core, broadcast } = options;
    this.#options = options;
    this.#onDue = onDue;
    this.#look = core.device.scheduler.coalesce(lookAfterMs, () => this.#run(), "key archive");
    const look = (): void => this.#requestLook();
    this.#storage = new StorageReport(core.device, `key archive ${core.tag}`, () =>
      this.#look.request(),
    );
    this.#cleanups = [
      core.record.subscribe(look),
      core.onApplied.on(look),
      broadcast.onRegister.on(look),
    ];
    look();
  }

  /**
   * Checks for newly missing keys, because one can be found missing without any entry being
   * applied.
   */
  wakeAtMs(): number {
    const { core, replica } = this.#options;
    const isNew = [...replica.unknownEpochs.values()].some((epoch) => !this.#lacked.has(epoch));
    return isNew ? core.device.env.clock.now() : Infinity;
  }

  tick(): void {
    if (this.wakeAtMs() === Infinity) return;
    this.#lacked = new Set(this.#options.replica.unknownEpochs.values());
    this.#requestLook();
  }

  close(): void {
    this.#isClosed = true;
    this.#storage.close();
    for (const cleanup of this.#cleanups) cleanup();
  }

  #requestLook(): void {
    if (this.#isOver) return;
    const { device, record } = this.#options.core;
    const hasMany = archivedCount(record.get().contentKeys.length) > 0;
    // Key checkpoints, which archive keys sooner, start once the chain is that long.
    if (hasMany || exceedsHello(device.suite, record.get())) this.#look.request();
  }

  get #isOver(): boolean {
    return this.#isClosed || isDeletedLocally(this.#options.core.record.get());
  }

  async #run(): Promise<void> {
    try {
      this.#pages ??= new ArchivePages(this.#options, this.#onDue, () => this.#isOver);
      await this.#pages.update();
      this.#storage.report();
    } catch (error) {
      this.#storage.report(this.#isOver ? undefined : error);
    }
  }
}
