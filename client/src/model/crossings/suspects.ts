/** Finds the lines in which edits that were made apart lie close together, without reading their words. */
import { getOrInsert } from "@skein/shared/bytes/maps.ts";
import { settledKey } from "@skein/shared/note/edit-context.ts";
import * as Y from "yjs";
import { nameOf } from "../history/cuts.ts";
import { propertiesLanguage } from "../note/source-syntax.ts";
import { type Edit, follows, headsOf, type Pair, pairsIn, type Run } from "./edits.ts";
import type { Replay } from "./replay.ts";

/** Untouched text this long separates two changes, unless it is part of one address. */
const separatorLengthMin = 24;
/** Devices that have compacted different edits can disagree, and must not take turns for ever. */
const roundsMax = 16;
const separator = /[^!-~]/u;

export class Suspects {
  readonly lines: readonly Y.XmlText[];
  /** The attribute values that were written or replaced apart. */
  readonly attributes: readonly Y.Item[];
  /** All pairs of runs that were written apart, by their last edits. */
  readonly pairs: readonly Pair[];
  readonly #replay: Replay;
  /** The edits that have merged each line, by the line's name. */
  readonly #settlements: ReadonlyMap<string, readonly Edit[]>;

  constructor(replay: Replay) {
    this.#replay = replay;
    this.#settlements = settlementsIn(replay);
    this.pairs = pairsIn(headsOf(replay.edits));
    const runs = new Set(this.pairs.flat().map(({ run }) => run));
    const firstWriters = new Map<unknown, Run>();
    const shared = new Set<unknown>();
    const attributes = new Set<Y.Item>();
    for (const [item, { edits }] of replay.changes) {
      for (const { run } of edits) {
        if (!runs.has(run)) continue;
        if (item.parentSub !== null) {
          if (item.parent instanceof Y.XmlElement) attributes.add(item);
        } else if (getOrInsert(firstWriters, item.parent, () => run) !== run)
          shared.add(item.parent);
      }
    }
    this.attributes = [...attributes];
    this.lines = [...shared].filter(isLine).filter((line) => this.#hasCloseEdits(line, runs));
  }

  /** The edits that changed or merged some lines, in the order of application. */
  editsIn(lines: readonly Y.XmlText[]): readonly Edit[] {
    const edits = new Set(this.#settlementsOf(lines));
    for (const line of lines)
      for (let item = line._start; item !== null; item = item.right)
        for (const edit of this.#replay.editsOf(item)) edits.add(edit);
    return [...edits].toSorted((a, b) => a.number - b.number);
  }

  /** The pairs that still have to be merged. A settlement stands for all the edits that it follows. */
  openPairs(edits: readonly Edit[], lines: readonly Y.XmlText[]): readonly Pair[] {
    const settlements = this.#settlementsOf(lines).filter((each) => edits.includes(each));
    const isSettled = (edit: Edit): boolean =>
      settlements.some((each) => each !== edit && follows(each, edit));
    return pairsIn(headsOf(edits).filter((head) => !isSettled(head)));
  }

  /** Whether a device has merged these lines again and again, although nobody has edited them. */
  isEndless(edits: readonly Edit[], lines: readonly Y.XmlText[]): boolean {
    const settlements = new Set(this.#settlementsOf(lines));
    const last = edits.slice(edits.findLastIndex((edit) => !settlements.has(edit)) + 1);
    return [...Map.groupBy(last, ({ run }) => run.prefix).values()].some(
      ({ length }) => length >= roundsMax,
    );
  }

  #settlementsOf(lines: readonly Y.XmlText[]): readonly Edit[] {
    return lines.flatMap((line) => this.#settlements.get(lineName(line)) ?? []);
  }

  #hasCloseEdits(line: Y.XmlText, runs: ReadonlySet<Run>): boolean {
    let close: Edit[] = [];
    const isOpen = (): boolean =>
      close.length > 0 &&
      this.openPairs([...close, ...this.#settlementsOf([line])], [line]).length > 0;
    for (let item = line._start; item !== null; item = item.right) {
      const count = close.length;
      for (const edit of this.#replay.editsOf(item)) if (runs.has(edit.run)) close.push(edit);
      const text = item.content instanceof Y.ContentString && !item.deleted ? item.content.str : "";
      if (close.length > count || text.length < separatorLengthMin || !separator.test(text))
        continue;
      if (isOpen()) return true;
      close = [];
    }
    return isOpen();
  }
}

const lineName = ({ _item: item }: Y.XmlText): string => (item ? nameOf(item.id) : "");

function settlementsIn(replay: Replay): ReadonlyMap<string, readonly Edit[]> {
  const settlements = new Map<string, Edit[]>();
  const last = replay.doc.getMap("meta")._map.get(settledKey) ?? null;
  for (let item = last; item !== null; item = item.left) {
    for (const [at, lines] of (item.content.getContent() as readonly unknown[]).entries()) {
      const edit = replay.inserterOf({ client: item.id.client, clock: item.id.clock + at });
      if (edit === undefined || !Array.isArray(lines)) continue;
      for (const line of lines) getOrInsert(settlements, String(line), () => []).push(edit);
    }
  }
  return settlements;
}

/** Front matter repeats a key instead, and is merged when it is read (merge-properties.ts). */
export function isLine(type: unknown): type is Y.XmlText {
  if (!(type instanceof Y.XmlText) || type._item?.deleted !== false) return false;
  const block = type.parent;
  return !(block instanceof Y.XmlElement && block.getAttribute("language") === propertiesLanguage);
}
