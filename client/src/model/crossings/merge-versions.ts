/** Merges all versions of some lines that were written apart, and collects the changes that lose. */
import { crc32 } from "@skein/shared/bytes/crc32.ts";
import { nameOf } from "../history/cuts.ts";
import {
  type Edit,
  follows,
  headsOf,
  type Pair,
  totalOrder,
  type Version,
  versionAt,
} from "./edits.ts";
import type { Family, Letter } from "./families.ts";
import { type Contest, mergeWords, type Side } from "./merge-words.ts";
import { textOf, type Unit } from "./replay.ts";
import { Revision, Wording } from "./revision.ts";

/** One writer's version of a range of the merged text, in which another's stands. */
export interface Loss {
  readonly name: string;
  readonly by: Edit | undefined;
  readonly against: Edit | undefined;
  readonly lost: readonly Letter[];
  readonly from: number;
  readonly to: number;
}

export interface Merged {
  readonly letters: readonly Letter[];
  readonly losses: readonly Loss[];
}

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
          if (contest.container === undefined) decided.push([contest, winner]);
          return contest[winner];
        },
      );
      const added = decided.map(([contest, winner]) => ({
        ...lossOf(this.#family, contest, winner, versions),
        ...rangeIn(letters, contest[winner]),
      }));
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

const originalsOf = (letters: readonly Letter[]): ReadonlySet<Unit> =>
  new Set(letters.map(({ original }) => original));

/** The newest character that a side has written in a contested range. */
const newestIn = (contest: Contest, side: Side): Unit | undefined =>
  [...originalsOf(contest[side]).difference(originalsOf(contest.base))]
    .filter(({ inserter, text }) => inserter !== undefined && text.trim() !== "")
    .toSorted((a, b) => totalOrder(b.inserter as Edit, a.inserter as Edit) || b.clock - a.clock)[0];

/**
 * The side that wrote last in the total order, unless one of them has gone on writing in the line.
 * It depends on who wrote the words and not on who merged them, so devices cannot take turns.
 */
function laterSide(contest: Contest, later: Edit | undefined): Side {
  const [ours, theirs] = [
    newestIn(contest, "ours")?.inserter,
    newestIn(contest, "theirs")?.inserter,
  ];
  const rank = (edit: Edit | undefined): number =>
    edit ? 1 + Number(edit.run.prefix === later?.run.prefix) : 0;
  const byText = Number(textOf(contest.ours) > textOf(contest.theirs));
  return (rank(ours) - rank(theirs) || (ours && theirs && totalOrder(ours, theirs)) || byText) > 0
    ? "ours"
    : "theirs";
}

/** The longest run of `letters` that belongs to `part`. */
function rangeIn(letters: readonly Letter[], part: readonly Letter[]): Pick<Loss, "from" | "to"> {
  const own = originalsOf(part);
  let [longest, from] = [{ from: 1, to: 1 }, 0];
  for (const [at, { original }] of letters.entries()) {
    if (!own.has(original)) from = at + 1;
    else if (at + 1 - from > longest.to - longest.from) longest = { from, to: at + 1 };
  }
  return longest;
}

/**
 * A writer who changed the combined text has decided it. One who only went on typing their own
 * word, as the other's edit arrived, has not.
 */
function continued({ base, ours, theirs }: Contest): readonly Letter[] {
  const [before, kept, now] = [originalsOf(base), originalsOf(ours), originalsOf(theirs)];
  const stands = ({ original }: Letter): boolean => kept.has(original) || !before.has(original);
  const continues = ({ original }: Letter, at: number): boolean => {
    const left = theirs[at - 1];
    return (
      left !== undefined &&
      stands(left) &&
      left.original.inserter?.run.prefix === original.inserter?.run.prefix
    );
  };
  const isTyping =
    before.isSubsetOf(now) &&
    kept.isSubsetOf(before) &&
    theirs.every((letter, at) => before.has(letter.original) || continues(letter, at));
  return isTyping ? theirs.filter(stands) : theirs;
}

/** When text that had won is replaced in turn, the changes that lost to it apply to its replacement. */
function movedLosses({ letters, losses }: Merged, now: readonly Letter[]): readonly Loss[] {
  if (losses.length === 0) return [];
  const { changes } = new Revision(new Wording(letters), new Wording(now), { trims: false });
  return losses.map((loss) => {
    const inside = changes.filter(({ from, to }) => from < loss.to && to > loss.from);
    const from = Math.min(loss.from, ...inside.map((change) => change.from));
    const to = Math.max(loss.to, ...inside.map((change) => change.to));
    const lost = [...letters.slice(from, loss.from), ...loss.lost, ...letters.slice(loss.to, to)];
    return {
      ...loss,
      lost,
      ...rangeIn(now, [...letters.slice(from, to), ...inside.flatMap(({ added }) => added)]),
    };
  });
}

/** Its name has its text and its newest character. If it only deletes, its range takes that one's place. */
function lossOf(
  family: Family,
  contest: Contest,
  winner: Side,
  versions: Readonly<Record<Side, Version>>,
): Omit<Loss, "from" | "to"> {
  const before = originalsOf(contest.base);
  const traceOf = (side: Side): { readonly added?: Unit; readonly edit: Edit | undefined } => {
    const has = originalsOf(contest[side]);
    const added = newestIn(contest, side);
    if (added !== undefined) return { added, edit: added.inserter };
    const [unit] = before.difference(has);
    const deleters = unit ? family.copiesOf(unit).flatMap((each) => each.deleters) : [];
    return { edit: deleters.findLast(versions[side]) };
  };
  const loser = winner === "ours" ? "theirs" : "ours";
  const [own, other, lost] = [traceOf(loser), traceOf(winner), contest[loser]];
  const ends = own.added ? [own.added] : [other.added, contest.base[0]?.original];
  const texts = (own.added ? [lost] : [contest.base, lost]).map(textOf).join("\n");
  const name = [
    ...ends.map((unit) => unit && nameOf(unit)),
    crc32(new TextEncoder().encode(texts)),
  ].join("/");
  return { name, by: own.edit, against: other.edit, lost };
}
