/**
 * Whether somebody is at any tab of this device: what the tabs say of their person, heard in the one that
 * leads. A tab that died without a word is forgotten after a while.
 */
import type { Clock } from "@skein/shared/env.ts";
import { forgottenAfterMs } from "./attention-desk.ts";
import { Events } from "../../platform/observable.ts";
import type { TabChannel } from "./tabs.ts";
import type { Page } from "../../platform/ports.ts";

export class Onlookers {
  /** Somebody may be there who was not a moment ago. */
  readonly onCome = new Events<void>();
  readonly #clock: Clock;
  readonly #page: Page;
  /** When each tab said last that somebody is at it. */
  readonly #activeAtMs = new Map<string, number>();
  readonly #undo: (() => void)[];

  constructor(clock: Clock, page: Page, tabs: TabChannel) {
    this.#clock = clock;
    this.#page = page;
    this.#undo = [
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
    for (const undo of this.#undo) undo();
  }
}
