/**
 * Stores how far a space's messages have been delivered and read (receipt-rows.ts) as the leader
 * tab learns of it, so that receipts survive a reload.
 */
import { putReceiptRow } from "../core/receipt-rows.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** The minimum interval between writes. */
const writeIntervalMs = 250;

export class ReceiptRowWriter {
  readonly #core: SpaceCore;
  readonly #leaderEpoch: number;
  readonly #cleanups: readonly (() => void)[];
  #storedVersion: string | undefined;
  #closed = false;

  constructor(core: SpaceCore, leaderEpoch: number) {
    this.#core = core;
    this.#leaderEpoch = leaderEpoch;
    const { typing, platform } = core.device;
    const { scheduler } = core.device;
    const soon = scheduler.coalesce(
      (run) => scheduler.after(writeIntervalMs, () => void typing.shortPause().then(run)),
      () => this.#put(),
      "storing receipts",
    );
    this.#cleanups = [
      platform.page.onHide(() => this.#put()),
      core.sent.subscribe(() => soon.request()),
      core.registersVersion.subscribe(() => soon.request()),
    ];
  }

  /** Writes the row one last time. */
  close(): void {
    this.#put();
    this.#closed = true;
    for (const cleanup of this.#cleanups) cleanup();
  }

  #put(): void {
    if (this.#closed) return;
    const { device, tag, sent, ledger } = this.#core;
    const { storedTo } = sent.get();
    // Skip unchanged rows. The row grows with devices and channels, and most register updates do
    // not affect it.
    const version = `${storedTo} ${ledger.revision}`;
    if (version === this.#storedVersion) return;
    this.#storedVersion = version;
    putReceiptRow(device.kv, this.#leaderEpoch, tag, { storedTo, ledger: ledger.state }).catch(
      () => {
        // The row is derived data, and the next change writes it again.
        this.#storedVersion = undefined;
      },
    );
  }
}
