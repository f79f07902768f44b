/** Tracks IndexedDB transactions, to abort them before a suspended page blocks other tabs. */

interface Transaction {
  readonly mode: IDBTransactionMode;
  readonly done: Promise<void>;
  abort(): void;
}

export class OpenTransactions {
  readonly #open = new Set<Transaction>();

  add(transaction: Transaction): void {
    const forget = (): boolean => this.#open.delete(transaction);
    this.#open.add(transaction);
    transaction.done.then(forget, forget);
  }

  /** "repeatable" spares those before a write that is committing: a retry would reorder them. */
  abort(which: "all" | "repeatable"): void {
    for (const transaction of [...this.#open].reverse()) {
      try {
        transaction.abort();
      } catch {
        if (which === "repeatable" && transaction.mode === "readwrite") return;
      }
    }
  }
}
