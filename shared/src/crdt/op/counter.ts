/**
 * An operation-based counter (Shapiro et al., INRIA RR-7506, 2011, specification 5). Each operation
 * adds a signed number, and addition commutes. It stores one sum where `lattice/pn-counter.ts`
 * stores two numbers per replica, but it requires exactly-once delivery.
 *
 * The internal sum is exact. The value is clamped to ±(2^53 − 1).
 */
import type { Delivered, OpBased } from "../crdt.ts";
import { saturated } from "../lattice/g-counter.ts";

export interface CounterOperation {
  /** A whole number from −(2^53 − 1) to 2^53 − 1. */
  readonly by: number;
}

export class Counter implements OpBased<CounterOperation, number> {
  // A bigint, because clamping intermediate sums would make the result depend on the order.
  #sum = 0n;

  get value(): number {
    return saturated(this.#sum);
  }

  apply({ op }: Delivered<CounterOperation>): void {
    this.#sum += BigInt(op.by);
  }
}
