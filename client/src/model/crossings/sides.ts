/** Sorts a note's edits by how they relate to two that were made without knowing of each other. */
import type { Edit, Suspects } from "./edits.ts";

/** Whether the author of `later` had `earlier`. They are in the order in which they were applied. */
export type Follows = (later: Edit, earlier: Edit) => Promise<boolean>;

export type Side = 0 | 1;

/** `base`: both authors had it. `later`: its author had both edits. `apart`: it crossed both. */
type Role = Side | "base" | "later" | "apart";

export class Sides {
  readonly edits: readonly [Edit, Edit];
  readonly #concurrent: readonly [ReadonlySet<Edit>, ReadonlySet<Edit>];

  /** Undefined if one of the suspects follows the other. */
  static async of(
    { edits: pair, isProven }: Suspects,
    all: readonly Edit[],
    follows: Follows,
  ): Promise<Sides | undefined> {
    const [first, second] = pair[0].number < pair[1].number ? pair : [pair[1], pair[0]];
    if (!isProven && (await follows(second, first))) return undefined;
    const withFirst = await concurrentWith(first, all, follows);
    const withSecond = await concurrentWith(second, all, follows);
    // An entry also depends on what arrived between the edit and its commit.
    for (const edit of all) {
      if (edit.number < first.number || edit.number > second.number) continue;
      if (edit.client === second.client) withFirst.add(edit);
      if (edit.client === first.client) withSecond.add(edit);
    }
    return new Sides([first, second], [withFirst, withSecond]);
  }

  private constructor(
    edits: readonly [Edit, Edit],
    concurrent: readonly [ReadonlySet<Edit>, ReadonlySet<Edit>],
  ) {
    this.edits = edits;
    this.#concurrent = concurrent;
  }

  /**
   * Leaves out of each side the settlements that none of its edits builds on. They depend on edits
   * that neither side has.
   */
  withoutSettlements(): Sides {
    const all = this.#concurrent.flatMap((edits) => [...edits]);
    const isBuiltOn = (settlement: Edit): boolean =>
      all.some(
        (edit) =>
          !edit.isSettlement &&
          edit.lamport > settlement.lamport &&
          this.roleOf(edit) === this.roleOf(settlement),
      );
    const apart = all.filter((edit) => edit.isSettlement && !isBuiltOn(edit));
    const [first, second] = this.#concurrent;
    return new Sides(this.edits, [new Set([...first, ...apart]), new Set([...second, ...apart])]);
  }

  /** @param edit undefined for one that a snapshot has replaced. */
  roleOf(edit: Edit | undefined): Role {
    if (edit === undefined) return "base";
    const [withFirst, withSecond] = [this.#concurrent[0].has(edit), this.#concurrent[1].has(edit)];
    if (withFirst) return withSecond ? "apart" : 1;
    if (withSecond) return 0;
    return edit.number < this.edits[0].number ? "base" : "later";
  }
}

/** In each device's log, the edits that are concurrent with `edit` are consecutive. */
async function concurrentWith(
  edit: Edit,
  all: readonly Edit[],
  follows: Follows,
): Promise<Set<Edit>> {
  const found = new Set<Edit>();
  for (const [replica, log] of Map.groupBy(all, ({ id }) => id.replica)) {
    if (replica === edit.id.replica) continue;
    const from = await countWhile(log, (each) => each.number < edit.number && follows(edit, each));
    const to = await countWhile(
      log,
      async (each) => each.number < edit.number || !(await follows(each, edit)),
    );
    for (const each of log.slice(from, to)) found.add(each);
  }
  return found;
}

/** A binary search for the first edit that fails `test`. */
async function countWhile(
  edits: readonly Edit[],
  test: (edit: Edit) => boolean | Promise<boolean>,
): Promise<number> {
  let [low, high] = [0, edits.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (await test(edits[middle] as Edit)) low = middle + 1;
    else high = middle;
  }
  return low;
}
