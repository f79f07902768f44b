/** Reloads a signer's log heads after another process has changed them in a shared store. */
import { SparseMap } from "../bytes/sparse.ts";
import { signerOf } from "../log/branch.ts";
import type { ReplicaId } from "../id/id.ts";
import { isSameHead } from "../log/store.ts";
import type { Intake } from "./intake.ts";
import type { Exchange, ExchangeOptions } from "./exchange.ts";

export class HeadReloader {
  readonly #exchange: Exchange;
  readonly #intake: Intake;
  readonly #options: ExchangeOptions;
  /** Signers whose heads are being reloaded, and whether another reload is due. */
  readonly #rereading = new SparseMap<ReplicaId, "once" | "again">();

  constructor(exchange: Exchange, intake: Intake, options: ExchangeOptions) {
    this.#exchange = exchange;
    this.#intake = intake;
    this.#options = options;
  }

  /** A read in progress may miss the signer's newest entries, so it is repeated. */
  onGrown(signer: ReplicaId): void {
    if (this.#rereading.has(signer)) this.#rereading.set(signer, "again");
  }

  reload(signer: ReplicaId): void {
    if (this.#rereading.has(signer)) {
      this.#rereading.set(signer, "again");
      return;
    }
    this.#rereading.set(signer, "once");
    const finish = (): void => {
      const again = this.#rereading.get(signer) === "again";
      this.#rereading.delete(signer);
      if (again) this.reload(signer);
    };
    this.#exchange.effects.start(this.#reread(signer), finish, (error) => {
      finish();
      this.#options.host.onStoreFailed(error);
    });
  }

  async #reread(signer: ReplicaId): Promise<void> {
    const before = new Map(this.#exchange.holdings.logs);
    const heads = await this.#options.store.heads?.();
    if (heads === undefined || this.#exchange.effects.closed) return;
    const stored = new Map(heads.map((head) => [head.replica, head]));
    const logs = [...before.values(), ...this.#exchange.holdings.logs.values(), ...heads]
      .filter((head) => signerOf(head) === signer)
      .map(({ replica }) => replica);
    const changed = new Set<ReplicaId>();
    for (const replica of new Set(logs)) {
      const [held, head] = [this.#exchange.holdings.head(replica), stored.get(replica)];
      if (held !== before.get(replica)) {
        // The log changed during the read, so the result may be stale. Read again.
        this.#rereading.set(signer, "again");
        continue;
      }
      if (isSameHead(held, head)) continue;
      changed.add(replica);
      if (head === undefined) this.#exchange.holdings.removeLog(replica);
      else {
        this.#exchange.holdings.setHead(head);
        this.#intake.rewound(replica);
        this.#options.host.onFound(head);
      }
    }
    if (changed.size === 0) return;
    for (const session of this.#exchange.sessions) {
      for (const log of changed.add(signer)) session.takenApart(log);
    }
    this.#exchange.compare();
  }
}
