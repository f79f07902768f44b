/**
 * Document histories with three authors, any of whom may be malicious. A piece is the author's
 * index in one byte, followed by the update from their log.
 */
import { concatBytes } from "@skein/shared/bytes/bytes.ts";
import type { Applied } from "@skein/shared/crdt/engine/applied.ts";
import { classOf } from "./features.ts";
import { stepClockUs } from "./step-clock.ts";
import { Broken, type Outcome } from "./target.ts";

export const piece = (author: number, bytes: Uint8Array): Uint8Array =>
  concatBytes(Uint8Array.of(author), bytes);

/** Counts the outcomes of pieces, and tracks the slowest one. */
export class Steps {
  slowestUs = 0;
  /** Counts by kind and reason. */
  readonly #outcomes = new Map<string, number>();
  #last = "";

  take(step: () => readonly Applied[]): void {
    const startUs = stepClockUs();
    const outcomes = step();
    this.slowestUs = Math.max(this.slowestUs, stepClockUs() - startUs);
    for (const outcome of outcomes) {
      const reason = "reason" in outcome ? outcome.reason : "";
      if (outcome.kind === "damaged") throw new Broken(`damaged: ${reason}`);
      if (reason !== "") this.#last = reason;
      for (const name of [outcome.kind, classOf(reason)]) {
        this.#outcomes.set(name, (this.#outcomes.get(name) ?? 0) + 1);
      }
    }
  }

  /** The input counts as accepted if any piece was. */
  outcome(): Outcome {
    const { slowestUs } = this;
    const isTaken = this.#outcomes.has("applied") || this.#outcomes.has("waiting");
    if (isTaken) {
      return { kind: "accepted", value: Object.fromEntries(this.#outcomes), slowestUs };
    }
    return { kind: "refused", fault: "void", reason: this.#last, slowestUs };
  }
}
