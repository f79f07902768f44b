/** Keeps a space's row of receipts (receipt-rows.ts) up with what the leading tab learns. */
import { Soon } from "../../platform/observable.ts";
import { putReceiptRow } from "../core/receipt-rows.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { trackTask } from "../core/pending-work.ts";

/** It is written at most so often. */
const keepEveryMs = 250;

export class KeptReceipts {
  readonly #core: SpaceCore;
  readonly #leaderEpoch: number;
  readonly #undo: readonly (() => void)[];
  #versionKept: string | undefined;
  #closed = false;

  constructor(core: SpaceCore, leaderEpoch: number) {
    this.#core = core;
    this.#leaderEpoch = leaderEpoch;
    const { typing, platform } = core.device;
    const soon = new Soon(
      () => this.#put(),
      (run) => setTimeout(() => void typing.shortPause().then(run), keepEveryMs),
    );
    trackTask(core.device, "storing receipts", soon);
    this.#undo = [
      platform.page.onHide(() => this.#put()),
      core.sent.subscribe(() => soon.ask()),
      core.registersVersion.subscribe(() => soon.ask()),
    ];
  }

  /** Writes it a last time. */
  close(): void {
    this.#put();
    this.#closed = true;
    for (const undo of this.#undo) undo();
  }

  #put(): void {
    if (this.#closed) return;
    const { device, tag, sent, ledger } = this.#core;
    const { storedTo } = sent.get();
    // It is as large as there are devices in channels, and most registers say nothing of own entries.
    const version = `${storedTo} ${ledger.revision}`;
    if (version === this.#versionKept) return;
    this.#versionKept = version;
    putReceiptRow(device.kv, this.#leaderEpoch, tag, { storedTo, ledger: ledger.state }).catch(
      () => {
        // Derived: it is learned again, and the next change writes it.
        this.#versionKept = undefined;
      },
    );
  }
}
