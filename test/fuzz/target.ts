/**
 * A fuzz target consumes untrusted bytes and provides valid examples as seeds. An input is a list
 * of pieces: one for a decoder, or many for a stateful target such as a session or a document. Both
 * kinds therefore share mutation, shrinking and printing.
 */
import type { Prng } from "@skein/shared/simulated/prng.ts";

export type Input = readonly Uint8Array[];

/** Fields common to accepted and rejected outcomes of multi-step targets. */
interface Course {
  /** The duration of the slowest step. If omitted, the whole run counts as one step. */
  readonly slowestUs?: number;
  /** The number of pieces delivered, if not all were. */
  readonly steps?: number;
}

export type Outcome = Course &
  (
    | {
        readonly kind: "accepted";
        /** Inspected for new features. */
        readonly value: unknown;
      }
    | {
        readonly kind: "refused";
        /** A one-word error category, used as a column of the report. */
        readonly fault: string;
        readonly reason: string;
        /** The partial result before the rejection, also inspected for new features. */
        readonly value?: unknown;
      }
  );

export interface Target {
  readonly name: string;
  /** Valid examples and known edge cases, generated deterministically. */
  readonly seeds: readonly Input[];
  /** Whether pieces may be dropped, repeated, reordered and taken from other inputs. */
  readonly isSequence?: boolean;
  /** The maximum piece size, for targets that need large inputs. */
  readonly pieceBytesMax?: number;
  /**
   * Whatever it throws, or rejects with, is a finding. The same input gives the same outcome.
   */
  readonly run: (input: Input) => Outcome | Promise<Outcome>;
  /** A mutation that random bytes would rarely hit, such as a valid signature, tag or checksum. */
  readonly mutate?: (input: Input, others: readonly Input[], dice: Prng) => Input;
}

/** A target that is opened lazily, since that loads CRDT engines and records sessions. */
export interface TargetEntry {
  readonly name: string;
  readonly about: string;
  readonly open: () => Target | Promise<Target>;
}

/** A violated property. The message up to the first colon is its name. */
export class Broken extends Error {
  override readonly name = "Broken";
}
