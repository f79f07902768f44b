/**
 * Decides when the leader tab publishes notes' version histories ("pasts") at the relay, and
 * fetches those of other devices. A device that starts from a snapshot lacks them. The code that
 * does it (history/history-exchange.ts) is loaded on demand.
 */
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { HistoryExchange } from "./history-exchange.ts";
import { afterFirstVisit } from "../../engine/core/after-first-visit.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { StorageReport } from "../../engine/core/storage-report.ts";

type Job = "handOn" | "renew" | "take" | "deleteErased" | "forgetLooks";

export class LeaderHistories {
  readonly #space: LedSpace;
  readonly #undo: () => void;
  /**
   * The version of each other device's register that was last checked since this tab became the
   * leader.
   */
  readonly #seen = new Map<ReplicaId, number>();
  /** Resolves with undefined if the module could not be loaded. The next job tries again. */
  #exchange: Promise<HistoryExchange | undefined> | undefined;
  /** The error of each job whose last run failed. */
  readonly #failed = new Map<Job, unknown>();
  readonly #storage: StorageReport;
  #isClosed = false;

  constructor(space: LedSpace) {
    this.#space = space;
    this.#storage = new StorageReport(space.core.device, `pasts ${space.core.tag}`, () => {
      for (const job of this.#failed.keys()) this.#run(job);
    });
    this.#undo = space.core.registersVersion.subscribe(() => this.look());
  }

  close(): void {
    this.#isClosed = true;
    this.#storage.close();
    this.#undo();
    void this.#exchange?.then((exchange) => exchange?.close());
  }

  /** Called after this device published a snapshot or renewed its leases. */
  kept(job: "published" | "renewed"): void {
    const { registerStore } = this.#space.services;
    const isNew =
      registerStore.handedOn.index === undefined && registerStore.notice.published !== undefined;
    this.#run(job === "published" || isNew ? "handOn" : "renew");
    // Histories that were unavailable may be available now.
    this.#seen.clear();
    this.look();
  }

  /** Called after another device's snapshot was installed. */
  arrived(): void {
    this.#run("forgetLooks");
    this.#seen.clear();
  }

  /** Fetches newly published histories, once the snapshot that they belong to is complete. */
  look(): void {
    const { core, services } = this.#space;
    if (this.#isClosed || !services.snapshots.isSettled) return;
    const updated = [...core.board.pasts].filter(
      ([replica, { number }]) =>
        replica !== core.replica && number > (this.#seen.get(replica) ?? 0),
    );
    if (updated.length === 0) return;
    for (const [replica, { number }] of updated) this.#seen.set(replica, number);
    this.#run("take");
    this.#run("deleteErased");
  }

  #run(job: Job): void {
    if (this.#isClosed) return;
    this.#exchange ??= this.#load().catch(() => {
      this.#exchange = undefined;
      this.#seen.clear();
      return undefined;
    });
    const doing = this.#exchange.then((exchange) => exchange?.[job]());
    void doing
      .then(
        () => this.#failed.delete(job),
        (error: unknown) => this.#failed.set(job, error),
      )
      .then(() => this.#storage.report(this.#failed.values().next().value));
  }

  async #load(): Promise<HistoryExchange> {
    await afterFirstVisit(this.#space.core.device);
    const { HistoryExchange: Post } = await import("./history-exchange.ts");
    return new Post(this.#space);
  }
}
