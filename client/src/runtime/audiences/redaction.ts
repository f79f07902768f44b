/** Decides what the readers of a moved note must not get: titles of other notes, and removed columns. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { kindOf } from "../../engine/core/space-kind.ts";
import type { OpenSpaces } from "../../engine/open-spaces.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import { type Content, plainText } from "../../model/content/content.ts";
import { withoutTitles } from "../../model/content/redact.ts";
import { readBase } from "../../model/lists/base-yaml.ts";
import { hideValues } from "../../model/lists/hidden-cells.ts";
import { hideColumns, isDefinition } from "../../model/lists/hidden-columns.ts";
import type { ColumnId } from "../../model/lists/list.ts";
import { cellsOfContent } from "../../model/lists/removed-values.ts";
import { keyOfColumn } from "../../model/lists/row-properties.ts";
import { definitionIn, removedColumnsIn, removedColumnsOf } from "../api/removed-columns.ts";
import { hasNewReaders, isUnambiguous, type NoteRef, parentOf } from "./note-ref.ts";
import type { Withheld } from "./records.ts";
import { SharingRefused } from "./sharing-api.ts";
import {
  columnDigest,
  nothingWithheld,
  united,
  withheldOnTheWay,
  withholdsAny,
} from "./withheld-columns.ts";

export type Redact = (content: Content) => Content;

const isPrivate = ({ core }: Space): boolean => kindOf(core) === "private notes";

/** Otherwise removed columns move along, and can still be restored. */
const widens = (from: Space, to: Space): boolean =>
  !isPrivate(to) && (to.within === undefined || hasNewReaders(from, to));

function digests({ core }: Space, columns: readonly ColumnId[] | "unknown"): string[] {
  if (columns === "unknown")
    throw new SharingRefused(t("The settings of this view are not valid YAML, or are too long."));
  return columns.flatMap((id) =>
    keyOfColumn(id) === undefined ? [] : columnDigest(core.device.suite, id),
  );
}

/** The removed columns of the note's list, and its own if it is a list. */
async function removedAt({ space, note }: NoteRef): Promise<Withheld> {
  const own = await removedColumnsIn(space, note);
  return {
    cells: digests(space, await removedColumnsOf(space, note)),
    // Its rows refuse the move.
    columns: own === "unknown" ? [] : digests(space, own),
  };
}

/** Whether moving the note withholds a removed column. */
export const leavesColumnsBehind = async (from: NoteRef, audience: Space): Promise<boolean> =>
  widens(from.space, audience) && withholdsAny(await removedAt(from));

/** @param list the list in `audience` that a late row joins. */
export async function redactionForMove(
  held: OpenSpaces,
  from: NoteRef,
  audience: Space,
  list?: DocumentId,
): Promise<{ readonly redact: Redact; readonly withheld: Withheld }> {
  if (isPrivate(audience)) return { redact: (content) => content, withheld: nothingWithheld };
  const parts = list ? [await withheldOnTheWay(held, from, list, true)] : [];
  if (widens(from.space, audience)) {
    const cells = digests(audience, await removedColumnsIn(audience, list));
    parts.push(await removedAt(from), { cells, columns: [] });
  }
  const withheld = united(parts);
  return { redact: redaction(held, audience, withheld), withheld };
}

/** For the changes that reach `to` after the move. */
export async function lateRedaction(held: OpenSpaces, from: NoteRef, to: NoteRef): Promise<Redact> {
  if (isPrivate(to.space)) return (content) => content;
  const recorded = await withheldOnTheWay(held, from, to.note, false);
  if (!widens(from.space, to.space)) return redaction(held, to.space, recorded);
  const [here, there] = [await removedAt(from), await removedAt(to)];
  // The late removal of a column that the readers have reveals nothing, so it can be restored.
  const moved = await definitionIn(to.space, to.note);
  const known = typeof moved === "object" ? [...moved.columns, ...moved.removed] : [];
  const shared = digests(
    to.space,
    known.map(({ id }) => id),
  );
  const columns = here.columns.filter((digest) => !shared.includes(digest));
  const removed = { cells: [...here.cells, ...there.cells], columns };
  return redaction(held, to.space, united([recorded, removed]));
}

function redaction(held: OpenSpaces, audience: Space, { cells, columns }: Withheld): Redact {
  const readable = [audience, parentOf(held, audience)];
  const isReadable = (note: DocumentId): boolean =>
    readable.some(
      (space) => space.catalog.tree.get().get(note) && isUnambiguous(held, { space, note }),
    );
  const isIn = (all: readonly string[], column: ColumnId): boolean =>
    all.includes(columnDigest(audience.core.device.suite, column));
  const withoutCells: Redact = (content) =>
    hideValues(
      content,
      cellsOfContent(content).flatMap(([column]) => (isIn(cells, column) ? column : [])),
    );
  // An earlier version of the definition may be invalid, and still name the columns.
  const withoutColumns: Redact = (content) =>
    hideColumns(content, (column) => isIn(columns, column)).filter(
      (piece) => !isDefinition(piece) || readBase(plainText([piece])) !== undefined,
    );
  return (content) => {
    const row = cells.length > 0 ? withoutCells(content) : content;
    return withoutTitles(columns.length > 0 ? withoutColumns(row) : row, (id) =>
      isReadable(id as DocumentId),
    );
  };
}
