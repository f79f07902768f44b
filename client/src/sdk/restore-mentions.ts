/** Restores the links from each `@Name` to its member, which editing as Markdown loses. */
import { namesAfterAt } from "../model/chat/inlines.ts";
import {
  type Content,
  Element,
  textOfRuns,
  plainText,
  type Run,
  sliced,
  Text,
  textOf,
} from "../model/content/content.ts";
import { wordsOf } from "../model/content/words.ts";
import { linklessBlocks, linklessMarks } from "../model/mentions/linkless.ts";
import { mentionOf } from "../model/note/mention-address.ts";

/** An `@Name`. It is "bound" if it has a `link` to a member. */
interface Occurrence {
  readonly piece: Text;
  readonly from: number;
  readonly text: string;
  readonly link: unknown;
  /** The nearby words, by which namesakes are told apart. */
  readonly context: ReadonlySet<string>;
}

/** Bounds the work: an occurrence is compared with this many of the same name in each direction. */
const distanceMax = 100;
const contextUnits = 80;

/**
 * Each binding in a changed line passes to the same `@Name` in the most similar place.
 * @param edited must share its unchanged pieces with `original`, as `applyEdit` does.
 * @param memberNames so that `@Ana Maria` is not taken for `@Ana`.
 */
export function restoreMentions(
  original: Content,
  edited: Content,
  memberNames: readonly string[],
): Content {
  const [before, after] = [new Map(textsIn(original)), new Map(textsIn(edited))];
  for (const piece of before.keys()) if (after.delete(piece)) before.delete(piece);
  const lost = [...before.keys()].flatMap(({ runs }) =>
    runs.flatMap((run) => boundName(run) ?? []),
  );
  if (lost.length === 0) return edited;
  const names = [...new Set([...lost, ...memberNames])];
  const byText = (texts: typeof before): Map<string, Occurrence[]> =>
    Map.groupBy(
      [...texts].flatMap(([piece, row]) => occurrencesIn(piece, row, names)),
      ({ text }) => text,
    );
  const candidates = byText(after);
  const restored = new Map<Text, readonly Run[]>();
  for (const [text, sources] of byText(before)) {
    for (const [{ link }, { piece, from }] of paired(sources, candidates.get(text) ?? [])) {
      if (link === undefined) continue;
      const [runs, to] = [restored.get(piece) ?? piece.runs, from + text.length];
      const bound = sliced(runs, from, to).map((run) => ({
        ...run,
        marks: { ...run.marks, link },
      }));
      restored.set(piece, [...sliced(runs, 0, from), ...bound, ...sliced(runs, to, Infinity)]);
    }
  }
  const rebuilt = (content: Content): Content =>
    content.map((piece) =>
      piece instanceof Text
        ? (textOf(restored.get(piece) ?? []) ?? piece)
        : new Element(piece.name, piece.attributes, rebuilt(piece.children)),
    );
  return rebuilt(edited);
}

const boundName = ({ text, marks }: Run): string | undefined =>
  mentionOf((marks["link"] as { readonly href?: unknown } | undefined)?.href, text)?.name;

/** Each text with its table row, because a cell often holds only the name. */
function* textsIn(content: Content, row: Content = []): Generator<[Text, Content]> {
  for (const piece of content) {
    if (piece instanceof Text) yield [piece, row];
    else if (!linklessBlocks.has(piece.name))
      yield* textsIn(piece.children, piece.name === "tableRow" ? piece.children : row);
  }
}

function occurrencesIn(piece: Text, row: Content, names: readonly string[]): Occurrence[] {
  const line = textOfRuns(piece.runs);
  const words = (text: string): string[] =>
    wordsOf(text).flatMap(({ key, isBlank }) => (isBlank ? [] : key));
  let end = 0;
  return piece.runs.flatMap((run) => {
    const start = end;
    end += run.text.length;
    const isBound = boundName(run) !== undefined;
    if (!isBound && linklessMarks.some((mark) => mark in run.marks)) return [];
    const ranges = isBound ? [{ from: 0, to: run.text.length }] : namesAfterAt(run.text, names);
    return ranges.map((range) => {
      const [from, to] = [start + range.from, start + range.to];
      const left = words(line.slice(Math.max(0, from - contextUnits), from));
      const right = words(line.slice(to, to + contextUnits));
      const context = new Set([
        ...left,
        ...right,
        ...words(plainText(row).slice(0, contextUnits)),
        `after ${left.findLast((word) => /[\p{L}\p{N}]/u.test(word))}`,
      ]);
      return { piece, from, text: line.slice(from, to), link: run.marks["link"], context };
    });
  });
}

/** The most similar pairs first, and otherwise in order. Each occurrence is used once. */
function* paired(
  sources: readonly Occurrence[],
  targets: readonly Occurrence[],
): Generator<[Occurrence, Occurrence]> {
  const pairs = sources.flatMap((source, at) =>
    targets.slice(Math.max(0, at - distanceMax), at + distanceMax).map((target) => ({
      source,
      target,
      shared: [...source.context].filter((word) => target.context.has(word)).length,
    })),
  );
  const used = new Set<Occurrence>();
  for (const { source, target } of pairs.sort((a, b) => b.shared - a.shared)) {
    if (used.has(source) || used.has(target)) continue;
    used.add(source).add(target);
    yield [source, target];
  }
}
