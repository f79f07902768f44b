/**
 * Elects the leader tab, which owns the network and applies entries to the shared read models. A
 * Web Lock picks one tab, and passes on promptly when it closes. An epoch in the database fences
 * off any former leader. A tab can also freeze while holding the lock, so visible tabs ping the
 * leader and steal the lock if it does not reply. When the frozen tab resumes, its writes have no
 * effect.
 *
 *   following ──lock granted──▶ claiming ──epoch taken──▶ leading
 *       ▲                          │ stolen                 │ stolen, fenced
 *       └──────────────────────────┴────────────────────────┘         any ── close ──▶ closed
 *
 * Invariants:
 * 1. `onLead` and `onFollow` alternate, starting with `onLead`. Each `onFollow` releases
 *    everything.
 * 2. A leader's epoch is greater than all earlier ones.
 * 3. Only unanswered pings cause a steal, never elapsed time, so waking from sleep does not.
 */
import type { DeviceStore } from "@skein/shared/device/store.ts";
import type { Observable } from "../../platform/observable.ts";
import type { TabChannel } from "./tabs.ts";
import { Scheduler, type Cancel } from "../../platform/scheduler.ts";

export interface LeadershipOptions {
  readonly locks: LockManager;
  readonly lockName: string;
  readonly store: Pick<DeviceStore, "takeLeadership">;
  readonly tabs: TabChannel;
  readonly visible: Observable<boolean>;
  readonly onLead: (epoch: number) => void;
  /** Must release everything immediately, because another tab leads or is about to. */
  readonly onFollow: () => void;
  /**
   * Called with the error if the database refused the claim, which is then retried, and with
   * undefined on success.
   */
  readonly onTrouble: (error: unknown) => void;
  readonly scheduler?: Scheduler;
}

/** One ping per second. After three without a reply, the leader is considered gone. */
const pingIntervalMs = 1_000;
const unansweredMax = 3;
/** The retry delay after the database refused a claim, for example because it is full. */
const claimRetryMs = 5_000;

type State =
  /** `pending` cancels the queued lock request. */
  | { readonly kind: "following"; readonly pending: AbortController }
  | { readonly kind: "claiming"; readonly release: () => void }
  | { readonly kind: "leading"; readonly release: () => void; readonly epoch: number }
  | { readonly kind: "closed" };

export class Leadership {
  readonly #options: LeadershipOptions;
  readonly #scheduler: Scheduler;
  readonly #cleanups: (() => void)[] = [];
  #state: State = { kind: "closed" };
  #unanswered = 0;
  #stopPinging: Cancel | undefined;

  constructor(options: LeadershipOptions) {
    this.#options = options;
    this.#scheduler = options.scheduler ?? new Scheduler();
    const { tabs, visible } = options;
    this.#cleanups.push(
      tabs.on("ping", () => {
        if (this.#state.kind === "claiming" || this.#state.kind === "leading") {
          tabs.post({ kind: "pong" });
        }
      }),
      tabs.on("pong", () => {
        this.#unanswered = 0;
      }),
      visible.subscribe(() => this.#watch()),
    );
    this.#follow();
    this.#watch();
  }

  get isLeading(): boolean {
    return this.#state.kind === "leading";
  }

  /** Every open tab, even a throttled one, holds the lock or waits for it. */
  async countTabs(): Promise<number> {
    const { held = [], pending = [] } = await this.#options.locks.query();
    const isOurs = ({ name }: LockInfo) => name === this.#options.lockName;
    return Math.max(1, [...held, ...pending].filter(isOurs).length);
  }

  /** Call this when a transaction finds a newer epoch, which means that another tab leads. */
  fenced(): void {
    if (this.#state.kind === "leading") this.#stepDown(this.#state.release);
  }

  close(): void {
    const state = this.#state;
    if (state.kind === "closed") return;
    this.#state = { kind: "closed" };
    this.#stopPinging?.();
    for (const cleanup of this.#cleanups) cleanup();
    if (state.kind === "following") state.pending.abort();
    else state.release();
    if (state.kind === "leading") this.#options.onFollow();
  }

  #follow(): void {
    const pending = new AbortController();
    this.#state = { kind: "following", pending };
    this.#request({ signal: pending.signal });
  }

  #steal(): void {
    if (this.#state.kind !== "following") return;
    this.#unanswered = 0;
    this.#state.pending.abort();
    this.#state = { kind: "following", pending: new AbortController() };
    this.#request({ steal: true });
  }

  #request(how: { readonly signal: AbortSignal } | { readonly steal: true }): void {
    const { locks, lockName } = this.#options;
    const { promise, resolve: release } = Promise.withResolvers<void>();
    const held = () => {
      if (this.#state.kind === "closed") return;
      this.#state = { kind: "claiming", release };
      this.#watch();
      this.#claim(release);
      return promise;
    };
    void locks
      .request(lockName, how, held)
      .catch(() => {
        // The request was cancelled or the lock was stolen. Either way this tab does not hold it.
      })
      .then(() => this.#stepDown(release));
  }

  #claim(release: () => void): void {
    const isMine = () => this.#state.kind === "claiming" && this.#state.release === release;
    this.#options.store.takeLeadership().then(
      (epoch) => {
        if (!isMine()) return;
        this.#options.onTrouble(undefined);
        this.#state = { kind: "leading", release, epoch };
        this.#options.onLead(epoch);
      },
      (error: unknown) => {
        if (!isMine()) return;
        this.#options.onTrouble(error);
        this.#scheduler.after(claimRetryMs, () => {
          if (isMine()) this.#claim(release);
        });
      },
    );
  }

  /** @param release identifies the lock grant, since a newer one may have replaced it. */
  #stepDown(release: () => void): void {
    const state = this.#state;
    if ((state.kind !== "claiming" && state.kind !== "leading") || state.release !== release)
      return;
    this.#follow();
    if (state.kind === "leading") this.#options.onFollow();
    release();
    this.#watch();
  }

  /** Pings only while this tab is visible and another tab leads. */
  #watch(): void {
    const watches = this.#state.kind === "following" && this.#options.visible.get();
    if (watches === (this.#stopPinging !== undefined)) return;
    this.#stopPinging?.();
    this.#stopPinging = undefined;
    this.#unanswered = 0;
    if (watches) this.#stopPinging = this.#scheduler.every(pingIntervalMs, () => this.#ping());
  }

  #ping(): void {
    if (this.#unanswered >= unansweredMax) return this.#steal();
    this.#unanswered++;
    this.#options.tabs.post({ kind: "ping" });
  }
}
