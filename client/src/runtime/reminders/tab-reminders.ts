/** Shares the leader tab's reminder state with every tab, and starts its service in the leader. */
import { Cell, sameValue, until } from "../../platform/observable.ts";
import type { Engine } from "../../engine/engine.ts";
import type { ReminderState } from "./api.ts";
import type { LeaderReminders } from "./leader-reminders.ts";

export class TabReminders {
  readonly state: Cell<ReminderState> = new Cell<ReminderState>({
    delivery: new Map(),
    notices: [],
  });
  readonly #tab: Engine;
  #leader: LeaderReminders | undefined;

  constructor(tab: Engine) {
    const { tabs } = tab.device;
    this.#tab = tab;
    // This object lives as long as the channel, so the listeners need no removal.
    tabs.on("reminders", ({ state }) => this.state.set(state));
    tabs.on("ask reminders", ({ dismissed }) => {
      if (dismissed !== undefined) this.#leader?.due.dismiss(dismissed);
      else if (this.#leader) tabs.post({ kind: "reminders", state: this.state.get() });
    });
    tabs.post({ kind: "ask reminders" });
  }

  /** Removes a notice from all tabs. */
  dismiss(id: string): void {
    if (this.#leader) this.#leader.due.dismiss(id);
    else this.#tab.device.tabs.post({ kind: "ask reminders", dismissed: id });
  }

  /** Runs the service until `signal` aborts. Rejects if its code cannot be loaded. */
  async lead(signal: AbortSignal): Promise<void> {
    const { device, held, link } = this.#tab;
    await until(held.personal, () => held.personal.get() !== undefined);
    const personal = held.personal.get();
    await Promise.all([held.whole, personal?.ready]);
    const { LeaderReminders: Service } = await import("./leader-reminders.ts");
    const port = await device.platform.loadNotifications?.();
    if (personal === undefined || port === undefined || signal.aborted) return;
    const publish = (change: Partial<ReminderState>): void => {
      const state = { ...this.state.get(), ...change };
      if (sameValue(state, this.state.get())) return;
      this.state.set(state);
      device.tabs.post({ kind: "reminders", state });
    };
    this.#leader = new Service({ device, held, personal, status: link.status, port, publish });
    signal.addEventListener("abort", () => {
      this.#leader?.close();
      this.#leader = undefined;
    });
  }
}
