/** Queries the rows that the engine derives. Each is one read transaction, in any tab. */
import type { DocumentId, ReplicaId, SpaceTag } from "../id/id.ts";
import { allClocks } from "./applying.ts";
import type { Kv } from "./kv.ts";
import {
  type KeptOperation,
  operationsOf,
  type DeferredOperation,
  deferredOperations,
} from "./operation-rows.ts";
import { allPending, type PendingPart } from "./snapshot/pending-rows.ts";
import { stores } from "./stores.ts";
import {
  documentState,
  type DocumentState,
  type TailLength,
  tailLengths,
  tailsPerRead,
  type TailUpdate,
  updatesAfter,
} from "./tail-rows.ts";

export class DocumentReads {
  readonly #kv: Kv;

  constructor(kv: Kv) {
    this.#kv = kv;
  }

  /** The stored state of a CRDT document. It cannot be loaded while it is `pending`. */
  async document(space: SpaceTag, document: DocumentId): Promise<DocumentState> {
    const scope = [stores.documents, stores.tails, stores.snapshots, stores.pending];
    return this.#kv.read(scope, (tx) => documentState(tx, space, document));
  }

  /**
   * A document's updates after update number `after`. Undefined if some were compacted into a
   * snapshot; read the whole document again then.
   */
  async updatesAfter(
    space: SpaceTag,
    document: DocumentId,
    after: number,
  ): Promise<{ readonly updates: readonly TailUpdate[]; readonly upTo: number } | undefined> {
    return this.#kv.read([stores.documents, stores.tails], (tx) =>
      updatesAfter(tx, space, document, after),
    );
  }

  /** The uncompacted updates of every CRDT document, measured to decide which to compact. */
  async tails(space: SpaceTag): Promise<readonly TailLength[]> {
    const tails: TailLength[] = [];
    // In pages, because every edit waits for a running read.
    for (;;) {
      const page = await this.#kv.read([stores.documents, stores.pending], (tx) =>
        tailLengths(tx, space, tails.at(-1)?.document),
      );
      tails.push(...page);
      if (page.length < tailsPerRead) return tails;
    }
  }

  /** The parts of an installed snapshot that have not arrived yet. */
  async pending(space: SpaceTag): Promise<readonly PendingPart[]> {
    return this.#kv.read([stores.pending], (tx) => allPending(tx, space));
  }

  /** All operations of a document such as membership or settings, in the total order. */
  async operations(space: SpaceTag, document: DocumentId): Promise<readonly KeptOperation[]> {
    return this.#kv.read([stores.operations], (tx) => operationsOf(tx, space, document));
  }

  /** The operations of kinds that this version does not know. */
  async deferred(space: SpaceTag): Promise<readonly DeferredOperation[]> {
    return this.#kv.read([stores.deferred], (tx) => deferredOperations(tx, space));
  }

  /** The last wall-clock time, in ms, that each replica reported. */
  async clocks(space: SpaceTag): Promise<ReadonlyMap<ReplicaId, number>> {
    return this.#kv.read([stores.clocks], (tx) => allClocks(tx, space));
  }
}
