/**
 * Passes the entries and registers that the leader tab receives for a space to every tab, including
 * itself.
 */
import type { AppliedState, ReadyEntry } from "@skein/shared/device/store.ts";
import type { StoredRegister } from "@skein/shared/log/store.ts";
import { Events } from "../../platform/observable.ts";
import { changeKind, updateKind } from "@skein/shared/device/placement.ts";
import type { SpaceCore } from "../core/space-core.ts";

const emptyPayload = new Uint8Array(0);

/**
 * Strips note and catalog updates, which other tabs read from the database. The operations stay in
 * place, because their indexes are part of their ids.
 */
const withoutUpdates = (entry: ReadyEntry): ReadyEntry => ({
  ...entry,
  operations: entry.operations.map((operation) =>
    operation.kind === updateKind || operation.kind === changeKind
      ? { kind: operation.kind, payload: emptyPayload }
      : operation,
  ),
  nonces: new Map(),
});

export class LeaderBroadcast {
  readonly onRegister = new Events<void>();
  readonly #core: SpaceCore;
  #pending = 0;

  constructor(core: SpaceCore) {
    this.#core = core;
  }

  /** Batches of applied entries that this tab has not finished processing. */
  get pending(): number {
    return this.#pending;
  }

  /** Shows an entry in every tab before it is stored. False if too many are shown already. */
  arriving(entry: ReadyEntry): boolean {
    const core = this.#core;
    if (!core.entries.arriving(entry)) return false;
    core.device.tabs.post({ kind: "arriving", space: core.tag, entry });
    return true;
  }

  applied(entries: readonly ReadyEntry[], state: AppliedState): Promise<void> {
    const core = this.#core;
    core.device.tabs.post({
      kind: "applied",
      space: core.tag,
      entries: entries.map(withoutUpdates),
      state,
    });
    this.#pending++;
    return core.entries.applied(entries, state).finally(() => this.#pending--);
  }

  registered(register: StoredRegister): Promise<void> {
    const core = this.#core;
    core.device.tabs.post({ kind: "register", space: core.tag, register });
    this.onRegister.emit();
    return core.registers.registered(register);
  }
}
