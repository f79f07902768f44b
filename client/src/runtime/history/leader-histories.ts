/**
 * Decides when the leader tab publishes notes' version histories ("pasts") at the relay, and
 * fetches those of other devices. A device that starts from a snapshot lacks them. The code that
 * does it (history/history-exchange.ts) is loaded on demand.
 */
import type { ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import type { OwnRegisterStore } from "@skein/shared/device/own-register-store.ts";
import type { MemberOf } from "@skein/shared/device/snapshot/offers.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { Session } from "@skein/shared/sync/session.ts";
import type { HistoryExchange } from "./history-exchange.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

export interface LeaderHistoriesOptions {
  readonly core: SpaceCore;
  readonly desk: OwnRegisterStore;
  readonly sessions: () => Iterable<Session>;
  readonly object: (ref: ObjectRef) => Promise<Uint8Array | "void" | undefined>;
  readonly memberOf: MemberOf;
  /** Whether all parts of a snapshot have been downloaded. */
  readonly isSettled: () => boolean;
  /** The time at which the user counts as idle. */
  readonly idleAtMs: () => number;
  /**
   * Called when this device's register, the signed value that points to its histories, may need
   * publishing.
   */
  readonly onDue: () => void;
}

export class LeaderHistories {
  readonly #options: LeaderHistoriesOptions;
  readonly #undo: () => void;
  /**
   * The version of each other device's register that was last checked since this tab became the
   * leader.
   */
  readonly #seen = new Map<ReplicaId, number>();
  /** Resolves with undefined if the module could not be loaded. The next job tries again. */
  #exchange: Promise<HistoryExchange | undefined> | undefined;
  #isClosed = false;

  constructor(options: LeaderHistoriesOptions) {
    this.#options = options;
    this.#undo = options.core.registersVersion.subscribe(() => this.look());
  }

  close(): void {
    this.#isClosed = true;
    this.#undo();
    void this.#exchange?.then((exchange) => exchange?.close());
  }

  /** Called after this device published a snapshot or renewed its leases. */
  kept(job: "published" | "renewed"): void {
    const { desk } = this.#options;
    const isNew = desk.handedOn.index === undefined && desk.notice.published !== undefined;
    this.#run((exchange) => (job === "published" || isNew ? exchange.handOn() : exchange.renew()));
    // Histories that were unavailable may be available now.
    this.#seen.clear();
    this.look();
  }

  /** Called after another device's snapshot was installed. */
  arrived(): void {
    this.#run((exchange) => exchange.forgetLooks());
    this.#seen.clear();
  }

  /** Fetches newly published histories, once the snapshot that they belong to is complete. */
  look(): void {
    const { core, isSettled } = this.#options;
    if (this.#isClosed || !isSettled()) return;
    const updated = [...core.board.pasts].filter(
      ([replica, { number }]) =>
        replica !== core.replica && number > (this.#seen.get(replica) ?? 0),
    );
    if (updated.length === 0) return;
    for (const [replica, { number }] of updated) this.#seen.set(replica, number);
    this.#run((exchange) => exchange.take());
    this.#run((exchange) => exchange.deleteErased());
  }

  #run(job: (exchange: HistoryExchange) => Promise<void>): void {
    const { device, tag } = this.#options.core;
    if (this.#isClosed) return;
    this.#exchange ??= this.#load().catch(() => {
      this.#exchange = undefined;
      this.#seen.clear();
      return undefined;
    });
    const doing = this.#exchange.then((exchange) => exchange && job(exchange));
    doing.then(
      () => device.troubles.storage(`pasts ${tag}`, undefined),
      (error: unknown) => {
        if (!this.#isClosed) device.troubles.storage(`pasts ${tag}`, error);
      },
    );
  }

  async #load(): Promise<HistoryExchange> {
    const { core, desk, sessions, object, memberOf, onDue } = this.#options;
    const { HistoryExchange: Post } = await import("./history-exchange.ts");
    return new Post({
      core,
      desk,
      sessions,
      object,
      memberOf,
      untilIdle: () => this.#untilIdle(),
      onHandedOn: onDue,
      onTaken: (note) => {
        core.device.tabs.post({ kind: "past", space: core.tag, note });
        core.onPast.emit(note);
      },
    });
  }

  async #untilIdle(): Promise<void> {
    const { core, idleAtMs } = this.#options;
    for (;;) {
      const waitMs = idleAtMs() - core.device.env.clock.now();
      if (waitMs <= 0 || this.#isClosed) return;
      if (!(await core.device.scheduler.sleep(waitMs))) return;
    }
  }
}
