/**
 * Flow control by bytes: what a run counts for in a window, what is under way in one direction, and
 * the receiver's half: what came and is not committed yet, and when to say that it is.
 */
import { SparseMap } from "../bytes/sparse.ts";
import type { ReplicaId } from "../id/id.ts";
import { bodyBytes, type Run, runEntriesMax } from "../log/entry.ts";
import { limits } from "../protocol/limits.ts";

/** Entries without bodies are not free. */
export const flowBytes = (run: Run): number => bodyBytes(run) + 64 * run.entries.length;
export const runFlowBytesMax = limits.runBytesMax + 64 * runEntriesMax;

/** A window, and another where a comparison crossed it and all of it was sent again; and a run. */
const receivedBytesMax = 3 * limits.windowBytes;
/** How long a device may keep a relay waiting for `stored` while the window is wide open. */
const confirmRelayAfterMs = 1_000;

/** Of a run that has left one side and is not confirmed by the other. */
export interface Passage {
  readonly replica: ReplicaId;
  /** Of its last entry. */
  readonly seq: number;
  readonly bytes: number;
}

export class Underway {
  #runs: Passage[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#runs.length === 0;
  }

  get logs(): Iterable<ReplicaId> {
    return this.#runs.map(({ replica }) => replica);
  }

  /** @param run kept as it is: one that goes to many is the same for all. */
  begin(run: Passage): void {
    this.#runs.push(run);
    this.#bytes += run.bytes;
  }

  /** Of the log nothing up to `seq` is under way any more; how many bytes that frees. */
  end(replica: ReplicaId, seq: number): number {
    const runs = this.#runs;
    let freed = 0;
    let kept = 0;
    // In place: a new list for each log of each confirmation is much garbage on a busy relay.
    for (const run of runs) {
      if (run.seq <= seq && run.replica === replica) freed += run.bytes;
      else runs[kept++] = run;
    }
    runs.length = kept;
    this.#bytes -= freed;
    return freed;
  }

  clear(): void {
    this.#runs = [];
    this.#bytes = 0;
  }
}

/** Received and not yet confirmed, and the confirmations that are due. */
export class Received {
  readonly #underway = new Underway();
  /** Confirmed to ourselves since the last `stored` we sent. */
  #freedBytes = 0;
  readonly #toConfirm = new SparseMap<ReplicaId, number>();
  #confirmAtMs = Number.POSITIVE_INFINITY;

  get bytes(): number {
    return this.#underway.bytes;
  }

  get isEmpty(): boolean {
    return this.#underway.isEmpty;
  }

  get logs(): Iterable<ReplicaId> {
    return this.#underway.logs;
  }

  /** When `take` has something that should not wait longer. */
  get dueAtMs(): number {
    return this.#confirmAtMs;
  }

  /** False if they have more under way than the window allows. */
  begin(replica: ReplicaId, seq: number, bytes: number): boolean {
    if (this.#underway.bytes + bytes > receivedBytesMax) return false;
    this.#underway.begin({ replica, seq, bytes });
    return true;
  }

  /** Dropped or kept: it fills the window no more. */
  release(replica: ReplicaId, seq: number): void {
    this.#freedBytes += this.#underway.end(replica, seq);
  }

  /** @param lazily they need our word only to open the window. */
  confirmSoon(replica: ReplicaId, seq: number, nowMs: number, lazily: boolean): void {
    this.#toConfirm.set(replica, Math.max(this.#toConfirm.get(replica) ?? 0, seq));
    const canWait = lazily && this.#freedBytes < limits.windowBytes / 4;
    this.#confirmAtMs = Math.min(this.#confirmAtMs, nowMs + (canWait ? confirmRelayAfterMs : 0));
  }

  /** Up to where each log is to be confirmed now. */
  take(): readonly (readonly [ReplicaId, number])[] {
    const due = [...this.#toConfirm.rows];
    this.#toConfirm.clear();
    this.#freedBytes = 0;
    this.#confirmAtMs = Number.POSITIVE_INFINITY;
    return due;
  }

  /** What came and is not committed is as good as never received. */
  forget(): void {
    this.#underway.clear();
  }

  clear(): void {
    this.#underway.clear();
    this.take();
  }
}
