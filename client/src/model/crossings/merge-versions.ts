/** Merges all versions of some lines that were written apart, and collects the changes that lose. */
import { continued, laterSide, repeatsDeletion } from "./contests.ts";
import {
  type Edit,
  follows,
  headsOf,
  type Pair,
  totalOrder,
  type Version,
  versionAt,
} from "./edits.ts";
import type { Family } from "./families.ts";
import { lossOf, type Merged, movedLosses, placed } from "./losses.ts";
import { type Contest, mergeWords, type Side } from "./merge-words.ts";
import type { Unit } from "./replay.ts";

/** Only people who type together with hidden cursors leave deeper chains of crossed edits. */
const depthMax = 4;

/** A family's stored edits, from which it computes the merged text of any version. */
export class VersionMerger {
  readonly #family: Family;
  readonly #edits: readonly Edit[];
  readonly #openPairs: (edits: readonly Edit[]) => readonly Pair[];
  readonly #standingFor: (unit: Unit) => Edit | undefined;
  readonly #known = new Map<string, Merged>();

  /**
   * @param openPairs returns the pairs among some edits that are not merged yet.
   * @param standingFor returns the acceptance that a character was deleted for repeating.
   */
  constructor(
    family: Family,
    edits: readonly Edit[],
    openPairs: (edits: readonly Edit[]) => readonly Pair[],
    standingFor: (unit: Unit) => Edit | undefined,
  ) {
    this.#standingFor = standingFor;
    this.#family = family;
    this.#edits = edits;
    this.#openPairs = openPairs;
  }

  /**
   * Merges one side after another in the total order. A side, and the base that it shares with
   * those before it, can contain crossed edits too, so each is merged first.
   */
  merged(version: Version, depth = 0): Merged {
    const edits = this.#edits.filter(version);
    const key = headsOf(edits)
      .map(({ number }) => number)
      .join();
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const crossed = depth < depthMax ? headsOf(this.#openPairs(edits).flat()) : [];
    const sides = crossed.filter(
      (edit) => !crossed.some((other) => other !== edit && follows(other, edit)),
    );
    const result =
      sides.length === 0
        ? { letters: this.#family.inVersion(version), losses: [] }
        : this.#mergeSides(version, sides.toSorted(totalOrder), edits, depth + 1);
    this.#known.set(key, result);
    return result;
  }

  #mergeSides(
    version: Version,
    sides: readonly Edit[],
    edits: readonly Edit[],
    depth: number,
  ): Merged {
    const upTo =
      (count: number): Version =>
      (edit) =>
        sides.some((side, at) => at < count && follows(side, edit));
    const later = edits.findLast((edit) => !upTo(sides.length)(edit));
    let ours = this.merged(upTo(1), depth);
    for (const [at, side] of sides.entries()) {
      if (at === 0) continue;
      const versions = { ours: upTo(at), theirs: versionAt(side) };
      const base = this.merged(
        (edit) => versions.ours(edit) && versions.theirs(edit),
        depth,
      ).letters;
      const theirs = this.merged(versions.theirs, depth);
      const decided: (readonly [Contest, Side])[] = [];
      const letters = mergeWords(
        { base, ours: ours.letters, theirs: theirs.letters },
        (contest) => {
          const winner = contest.container ?? contest.writer ?? laterSide(contest, later);
          if (contest.container === undefined && !repeatsDeletion(this.#family, contest))
            decided.push([contest, winner]);
          return contest[winner];
        },
      );
      const added = decided.flatMap(([contest, winner]) =>
        placed(lossOf(this.#family, contest, winner, versions), letters, contest[winner]),
      );
      ours = {
        letters,
        losses: [...movedLosses(ours, letters), ...movedLosses(theirs, letters), ...added],
      };
    }
    if (later === undefined) return ours;
    // Later writers saw the text as Yjs combined it.
    const combined = upTo(sides.length);
    const theirs = this.#family.inVersion(version);
    const shown = new Set(theirs.map(({ unit }) => unit));
    // Deleting a repeated acceptance is no change. The merge may have kept that copy, and no other.
    const base = this.#family.inVersion(combined).filter(({ unit }) => {
      const standing = shown.has(unit) ? undefined : this.#standingFor(unit);
      return standing === undefined || !combined(standing);
    });
    const letters = mergeWords({ base, ours: ours.letters, theirs }, continued);
    return { letters, losses: movedLosses(ours, letters) };
  }
}
