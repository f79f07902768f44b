/** Finds where two sides changed one link or attachment. Yjs keeps only one of the two values. */
import * as Y from "yjs";
import { type Attributes, isEqual, plainText, Text } from "../content/content.ts";
import { mergeAttributes, mergeLine } from "../content/merge-line.ts";
import { nameOf } from "../history/cuts.ts";
import { stringOf } from "../note/source-syntax.ts";
import type { Crossing } from "./crossing.ts";
import { type Edit, type Pair, totalOrder } from "./edits.ts";
import { type Replay, textOf, type Unit } from "./replay.ts";
import { isInVersion, roleOf, type Side } from "./sides.ts";

type Link = Attributes | null;

const isLinkMarker = ({ marker }: Unit): boolean => marker?.key === "link";

/** The link that starts at a marker. */
const linkOf = (unit: Unit | undefined): Link =>
  unit && isLinkMarker(unit) ? (unit.marker?.value as Link) : null;

/** A character with the marker of the link that covers its place in each version. */
interface Linked {
  readonly unit: Unit;
  readonly markers: Readonly<Record<Side | "base" | "now", Unit | undefined>>;
}

/** One side's version of a link. */
interface LinkChange {
  /** The link's first character. */
  readonly start: Unit;
  readonly base: Link;
  readonly marker: Unit;
  readonly link: Attributes;
  readonly edit: Edit;
  readonly shown: readonly Unit[];
  /** Whether its text says where it leads, as that of a mention or a bare address does. */
  readonly followsText: boolean;
}

export function crossedLinks(line: readonly Unit[], pairs: readonly Pair[]): readonly Crossing[] {
  if (!line.some(isLinkMarker)) return [];
  const open = pairs.filter(
    (sides) => !line.some((unit) => linkOf(unit) && roleOf(sides, unit.inserter) === "later"),
  );
  const changes = open.flatMap((sides) =>
    spansOf(linkedIn(line, sides)).flatMap((span) => changesIn(span, line, sides)),
  );
  const distinct = new Map(changes.map((change) => [change.marker, change]));
  return [
    ...[...Map.groupBy(distinct.values(), ({ start }) => start).values()].flatMap(merged),
    ...open.flatMap((sides) => spills(linkedIn(line, sides), sides)),
  ];
}

function linkedIn(line: readonly Unit[], sides: Pair): readonly Linked[] {
  let markers: Linked["markers"] = { base: undefined, 0: undefined, 1: undefined, now: undefined };
  return line.flatMap((unit) => {
    if (!isLinkMarker(unit)) return unit.marker ? [] : [{ unit, markers }];
    for (const version of ["base", 0, 1] as const)
      if (isInVersion(unit, sides, version)) markers = { ...markers, [version]: unit };
    if (unit.isVisible) markers = { ...markers, now: unit };
    return [];
  });
}

/** The characters of each link that both started from, and of each that both added. */
function spansOf(line: readonly Linked[]): readonly (readonly Linked[])[] {
  const spans: Linked[][] = [];
  let current: Link = null;
  for (const { unit, markers } of line) {
    const shared: Link = linkOf(markers.base) ?? (linkOf(markers[1]) && linkOf(markers[0]));
    if (shared && !isEqual(shared, current)) spans.push([]);
    if (shared) spans.at(-1)?.push({ unit, markers });
    current = shared;
  }
  return spans;
}

/** If one side removes a link that the other changes, it loses its end and covers the text after it. */
function spills(line: readonly Linked[], sides: Pair): readonly Crossing[] {
  const spilled = line.filter(
    ({ unit, markers: { now, ...versions } }) =>
      unit.isVisible &&
      linkOf(now) &&
      typeof roleOf(sides, now?.inserter) === "number" &&
      !linkOf(versions[0]) &&
      !linkOf(versions[1]),
  );
  return [...Map.groupBy(spilled, ({ markers }) => markers.now)].flatMap(([marker, all]) => {
    const [first, last] = [all[0]?.unit, all.at(-1)?.unit];
    if (!marker || !first || !last) return [];
    const link = { first, last, value: null };
    return [{ name: `${nameOf(marker)}/end`, conflict: undefined, link }];
  });
}

const hrefOf = (link: Link): string => stringOf(link?.["href"]);

/** Empty unless both sides changed the link. */
function changesIn(span: readonly Linked[], line: readonly Unit[], sides: Pair): LinkChange[] {
  const base = linkOf(span[0]?.markers.base);
  const start = span.find(({ unit }) => roleOf(sides, unit.inserter) === "base")?.unit;
  const markerAt = ({ unit, markers }: Linked, side: Side): Unit | undefined =>
    isInVersion(unit, sides, side) && linkOf(markers[side]) ? markers[side] : undefined;
  const shown = span
    .filter((each) => each.unit.isVisible && (markerAt(each, 0) ?? markerAt(each, 1)))
    .map(({ unit }) => unit);
  const changes = ([0, 1] as const).flatMap((side): LinkChange[] => {
    const marker = span
      .map((each) => markerAt(each, side))
      .find((each) => each && !isEqual(linkOf(each), base));
    const [link, edit] = [linkOf(marker), marker?.inserter];
    if (!start || !marker || !link || !edit) return [];
    const text = textOf(line.filter((unit) => isInVersion(unit, sides, side)));
    const followsText = hrefOf(link).startsWith("member:") || text.includes(hrefOf(link));
    return [{ start, base, marker, link, edit, shown, followsText }];
  });
  return changes.length === 2 ? changes : [];
}

/** A crossing for each change but the one that ranks highest. All of them write the same link. */
function merged(changes: readonly LinkChange[]): readonly Crossing[] {
  const [winner, ...others] = changes.toSorted((a, b) => totalOrder(b.edit, a.edit));
  const [first, last] = [winner?.shown[0], winner?.shown.at(-1)];
  if (!winner || !first || !last) return [];
  let value = winner.link;
  const losers = others.flatMap(({ base, marker, link, followsText }) => {
    if (isEqual(link, winner.link)) return [];
    const href =
      followsText && winner.followsText ? hrefOf(value) : mergedAddress(base, value, link);
    value = { ...mergeAttributes(base ?? {}, value, link), href: href ?? hrefOf(value) };
    return [{ name: nameOf(marker), lost: href === undefined ? hrefOf(link) : undefined }];
  });
  return losers.map(({ name, lost }) => ({
    name,
    conflict: lost === undefined ? undefined : { kept: hrefOf(value), lost },
    link: { first, last, value },
  }));
}

/** Undefined unless the two changed different parts of an address. */
function mergedAddress(base: Link, mine: Link, theirs: Link): string | undefined {
  if (hrefOf(mine) === hrefOf(theirs)) return hrefOf(mine);
  const lineOf = (link: Link): Text[] => [new Text([{ text: hrefOf(link), marks: {} }])];
  let isConflict = base === null;
  const merged = plainText(
    mergeLine(lineOf(base), lineOf(mine), lineOf(theirs), () => (isConflict = true)),
  );
  return isConflict || /\s/u.test(merged) ? undefined : merged;
}

/** The attributes of a link to a note, or of an attachment, that people write. */
const writtenAttributes: ReadonlySet<string | null> = new Set([
  "title",
  "label",
  "anchor",
  "name",
  "alt",
  "caption",
]);

/** @param item an attribute's value that one of the sides wrote. */
export function crossedAttribute(item: Y.Item, replay: Replay, sides: Pair): readonly Crossing[] {
  const { parent, parentSub, id } = item;
  if (!(parent instanceof Y.XmlElement) || !writtenAttributes.has(parentSub)) return [];
  const standing = parent._map.get(parentSub ?? "");
  const valueOf = (each: Y.Item): string => stringOf(each.content.getContent().at(-1));
  const sideOf = ({ lastId }: Y.Item): unknown => roleOf(sides, replay.inserterOf(lastId));
  // A value that its own side replaced was not overwritten by the other.
  if (!standing || standing.deleted || replay.deletersOf(item).length > 0) return [];
  const areOpposite = [0, 1].every((side) => [item, standing].map(sideOf).includes(side));
  if (!areOpposite || valueOf(item) === valueOf(standing)) return [];
  return [{ name: nameOf(id), conflict: { kept: valueOf(standing), lost: valueOf(item) } }];
}
