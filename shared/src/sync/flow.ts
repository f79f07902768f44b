/**
 * Byte-based flow control for a session. It defines the cost of a batch of log entries,
 * tracks the batches in flight in one direction, and decides when the receiver acknowledges them.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import { bodyBytes, type Batch, batchEntriesMax } from "../log/entry.ts";
import { limits } from "../protocol/limits.ts";

/** A batch's cost in the window. Each entry has a fixed overhead, so empty entries count too. */
export const flowBytes = (batch: Batch): number => bodyBytes(batch) + 64 * batch.entries.length;
export const batchFlowBytesMax = limits.batchBytesMax + 64 * batchEntriesMax;

/** Allows for one window, a second that is resent after a comparison, and a further batch. */
const receivedBytesMax = 3 * limits.windowBytes;
/** How long a device may delay its acknowledgement to a relay while the window is mostly free. */
const confirmRelayAfterMs = 1_000;

/** A batch that was sent but not yet acknowledged. */
export interface InFlightBatch {
  readonly replica: ReplicaId;
  /** The sequence number of its last entry. */
  readonly seq: number;
  readonly bytes: number;
}

export class InFlightBatches {
  #batches: InFlightBatch[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#batches.length === 0;
  }

  get logs(): Iterable<ReplicaId> {
    return this.#batches.map(({ replica }) => replica);
  }

  /** @param batch stored by reference, so that all sessions share one object. */
  begin(batch: InFlightBatch): void {
    this.#batches.push(batch);
    this.#bytes += batch.bytes;
  }

  /** Removes the log's batches up to `seq`, and returns the number of bytes freed. */
  end(replica: ReplicaId, seq: number): number {
    const batches = this.#batches;
    let freed = 0;
    let kept = 0;
    // Filter in place. A new array per acknowledgement is too much garbage on a busy relay.
    for (const batch of batches) {
      if (batch.seq <= seq && batch.replica === replica) freed += batch.bytes;
      else batches[kept++] = batch;
    }
    batches.length = kept;
    this.#bytes -= freed;
    return freed;
  }

  clear(): void {
    this.#batches = [];
    this.#bytes = 0;
  }
}

/** The receiver's state: uncommitted batches and pending acknowledgements. */
export class Received {
  readonly #inFlight = new InFlightBatches();
  /** The bytes released since the last `stored` frame was sent. */
  #freedBytes = 0;
  readonly #toConfirm = new SparseMap<ReplicaId, number>();
  #confirmAtMs = Number.POSITIVE_INFINITY;

  get bytes(): number {
    return this.#inFlight.bytes;
  }

  get isEmpty(): boolean {
    return this.#inFlight.isEmpty;
  }

  get logs(): Iterable<ReplicaId> {
    return this.#inFlight.logs;
  }

  /** When the pending acknowledgements must be sent. */
  get dueAtMs(): number {
    return this.#confirmAtMs;
  }

  /** Returns false if the peer has exceeded the window. */
  begin(replica: ReplicaId, seq: number, bytes: number): boolean {
    if (this.#inFlight.bytes + bytes > receivedBytesMax) return false;
    this.#inFlight.begin({ replica, seq, bytes });
    return true;
  }

  /** Removes batches from the window, whether they were stored or dropped. */
  release(replica: ReplicaId, seq: number): void {
    this.#freedBytes += this.#inFlight.end(replica, seq);
  }

  /** @param lazily whether the peer needs it only for flow control, so that it can be delayed. */
  confirmSoon(replica: ReplicaId, seq: number, nowMs: number, lazily: boolean): void {
    this.#toConfirm.set(replica, Math.max(this.#toConfirm.get(replica) ?? 0, seq));
    const canWait = lazily && this.#freedBytes < limits.windowBytes / 4;
    this.#confirmAtMs = Math.min(this.#confirmAtMs, nowMs + (canWait ? confirmRelayAfterMs : 0));
  }

  /** Returns and clears the sequence numbers to acknowledge, by log. */
  take(): readonly (readonly [ReplicaId, number])[] {
    const due = [...this.#toConfirm.rows];
    this.#toConfirm.clear();
    this.#freedBytes = 0;
    this.#confirmAtMs = Number.POSITIVE_INFINITY;
    return due;
  }

  /** Treats the uncommitted batches as never received. */
  forget(): void {
    this.#inFlight.clear();
  }

  clear(): void {
    this.#inFlight.clear();
    this.take();
  }
}
