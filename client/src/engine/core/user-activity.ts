/**
 * Tracks in the leader tab whether the user is active in any tab of this device, from the tabs'
 * reports. A tab that dies without notice is forgotten after a timeout.
 */
import type { Clock } from "@skein/shared/env.ts";
import { forgottenAfterMs } from "./attention-reporter.ts";
import { Events } from "../../platform/observable.ts";
import type { TabChannel } from "./tabs.ts";
import type { Page } from "../../platform/ports.ts";

export class UserActivity {
  /** Fires when the user may have become active. */
  readonly onCome = new Events<void>();
  readonly #clock: Clock;
  readonly #page: Page;
  /** When each tab last reported that the user is active. */
  readonly #activeAtMs = new Map<string, number>();
  readonly #cleanups: (() => void)[];

  constructor(clock: Clock, page: Page, tabs: TabChannel) {
    this.#clock = clock;
    this.#page = page;
    this.#cleanups = [
      page.active.subscribe(() => this.onCome.emit()),
      tabs.on("wish", ({ wish }, tab) => {
        if (wish.kind === "gone") this.#activeAtMs.delete(tab);
        if (wish.kind !== "attention") return;
        if (!wish.attention.active) this.#activeAtMs.delete(tab);
        else {
          const isNew = !this.#activeAtMs.has(tab);
          this.#activeAtMs.set(tab, clock.now());
          if (isNew) this.onCome.emit();
        }
      }),
    ];
  }

  get areThere(): boolean {
    const sinceMs = this.#clock.now() - forgottenAfterMs;
    return this.#page.active.get() || [...this.#activeAtMs.values()].some((at) => at > sinceMs);
  }

  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
  }
}
