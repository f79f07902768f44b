/** Finds the points at which a device merged edits that were made apart, such as offline. */

/** An edit, in the order in which this device applied them. */
export interface AppliedEdit {
  /** The author's device. */
  readonly by: string;
  /** An edit whose time is not above an earlier one's was made without knowing of it. */
  readonly lamport: number;
  /** By the author's clock, which is recorded every half minute. */
  readonly writtenMs: number;
  readonly appliedMs: number;
}

/** Edits also cross between connected devices, but these hear of each other within this time. */
const crossingMs = 3_000;
const lateMs = 45_000;
/**
 * To a device that catches up later, or whose clock is ahead, people who write together look as if
 * they were apart. So edits that only look late start at most one merge in this time.
 */
const lateEveryMs = 300_000;

/**
 * The indexes of the first edit of each merge. The logs say whether an author lacked an edit. Only
 * time tells that from edits that crossed in transit.
 * @param follows whether the author of one edit had an earlier one. Undefined if that is unknown.
 */
export async function mergesIn<Edit extends AppliedEdit>(
  edits: readonly Edit[],
  follows: (later: Edit, earlier: Edit) => Promise<boolean | undefined>,
): Promise<ReadonlySet<number>> {
  const merges = new Set<number>();
  const authors = new Map<string, { at: number; appliedMs: number; mergedMs: number }>();
  for (const [at, edit] of edits.entries()) {
    const { by, lamport, writtenMs, appliedMs } = edit;
    const last = authors.get(by) ?? { at: -1, appliedMs: -Infinity, mergedMs: -Infinity };
    /** For each author of these edits, whether this one had the last. */
    const had = (others: readonly Edit[]): Promise<(boolean | undefined)[]> =>
      Promise.all(
        [...new Map(others.map((other) => [other.by, other])).values()].map(
          async (other) => other.lamport < lamport && follows(edit, other),
        ),
      );
    const others = edits.slice(last.at + 1, at);
    const older = others.filter((other) => appliedMs - other.appliedMs >= crossingMs);
    const isAfterPause = appliedMs - last.appliedMs >= crossingMs;
    const isLate = appliedMs - writtenMs >= lateMs && writtenMs - last.mergedMs >= lateEveryMs;
    const wasApart = isAfterPause && (await had(older)).includes(false);
    // What came before the first edit is unknown, and may be by another author.
    const mayLack = async (): Promise<boolean> => at === 0 || !(await had(others)).every(Boolean);
    if (wasApart || (isLate && (await mayLack()))) merges.add(at);
    authors.set(by, { at, appliedMs, mergedMs: merges.has(at) ? writtenMs : last.mergedMs });
  }
  return merges;
}
