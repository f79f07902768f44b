/** The unfinished transactions of a page. While the page is suspended, they would block every other tab. */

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

  /** "repeatable" spares those that precede a committing write: run again, they would come after it. */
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
