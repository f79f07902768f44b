/**
 * The selected cell of a table, with its keys and clipboard. The table itself keeps the focus and
 * names that cell as its active descendant, so the focus survives sorting and virtualisation.
 */
import {
  type KeyboardEvent,
  type RefObject,
  useEffect,
  useEffectEvent,
  useId,
  useState,
} from "react";
import { direction } from "../../language/t.ts";
import { cellOf } from "../../model/lists/cells.ts";
import { readTsv, writeTsv } from "../../model/lists/files/csv.ts";
import { hasMod, isDelete, isTyping, letterOf } from "../../ui/keys.ts";
import { type EditEnd, mayEdit, toggleCell } from "./cell-editor.tsx";
import { useCells, useView } from "./list-context.ts";
import { pasteCells } from "./paste-cells.ts";
import { headLine, type Line, type Position, positionAfter, rowsIn } from "./table-lines.ts";
import { useRemembered } from "./use-remembered.ts";

export interface TableCursor extends Position {
  /** The element id of the selected cell. */
  readonly id: string;
  readonly edit: { readonly typed?: string } | undefined;
  readonly select: (position: Position) => void;
  readonly beginEdit: (position: Position, typed?: string) => void;
  readonly endEdit: (end: EditEnd) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

export function useTableCursor(
  grid: RefObject<HTMLElement | null>,
  lines: readonly Line[],
): TableCursor {
  const cells = useCells();
  const { columns, list, source, view } = useView().shown;
  const [at, setAt] = useRemembered(`cell:${source.note}:${view.id}`, {
    key: headLine.key,
    line: 0,
    column: 0,
  });
  const [edit, setEdit] = useState<{ readonly key: string; readonly typed?: string }>();
  // The last column has the menus.
  const last = { line: lines.length - 1, column: columns.length };
  // The selection follows its row. If the row has left the view, it stays where the row was.
  const found =
    lines[at.line]?.key === at.key ? at.line : lines.findIndex(({ key }) => key === at.key);
  const now = {
    line: found >= 0 ? found : Math.min(at.line, last.line),
    column: Math.min(at.column, last.column),
  };
  const line = lines[now.line] ?? headLine;
  const [row, column] = [line.kind === "row" ? line.row : undefined, columns[now.column]];
  const id = `${useId()}${now.line}-${now.column}`;

  const reveal = useEffectEvent(() =>
    document.getElementById(id)?.scrollIntoView({ block: "nearest", inline: "nearest" }),
  );
  useEffect(() => {
    if (at.line > 0 || document.activeElement === grid.current) reveal();
  }, [at, grid]);

  const select = (position: Position): void => {
    setAt({ ...position, key: lines[position.line]?.key ?? headLine.key });
    setEdit(undefined);
  };
  const beginEdit = (position: Position, typed?: string): void => {
    select(position);
    const [chosen, of] = [lines[position.line], columns[position.column]];
    if (chosen?.kind !== "row" || of === undefined || !mayEdit(cells, of)) return;
    if (typed === undefined && toggleCell(cells, chosen.row, of)) return;
    setEdit({ key: chosen.key, ...(typed !== undefined && { typed }) });
  };
  const endEdit = (end: EditEnd): void => {
    setEdit(undefined);
    if (end === "away") return;
    const key = { down: "ArrowDown", next: "ArrowRight", previous: "ArrowLeft", stay: "" }[end];
    select(positionAfter({ key, hasMod: false }, now, last, 1) ?? now);
    grid.current?.focus({ preventScroll: true });
  };

  const paste = (block: readonly (readonly string[])[]): void => {
    // In the headings or the totals, the cells become new rows.
    const rows = line.kind === "head" ? [] : rowsIn(lines.slice(now.line));
    const target = { list, rows, columns: columns.slice(now.column), roster: cells.roster };
    if (!cells.readOnly && block.length > 0) void pasteCells(block, target, cells.actions);
  };
  const onClipboard = useEffectEvent((event: ClipboardEvent) => {
    const { type, clipboardData } = event;
    if (document.activeElement !== grid.current || clipboardData === null) return;
    event.preventDefault();
    event.stopPropagation();
    if (type === "paste") paste(readTsv(clipboardData.getData("text/plain")));
    else if (row && column)
      clipboardData.setData("text/plain", writeTsv([[cellOf(row, column, cells.roster).text]]));
  });
  useEffect(() => {
    // Browsers send these events to the selected text, which may be outside the focused table.
    const over = new AbortController();
    const options = { capture: true, signal: over.signal };
    for (const type of ["copy", "paste"] as const)
      document.addEventListener(type, (event) => onClipboard(event), options);
    return () => over.abort();
  }, []);

  const press = (selector: string): boolean => {
    const cell = document.getElementById(id);
    const control = cell?.querySelector<HTMLElement>(selector);
    control?.click();
    return Boolean(control);
  };
  const handle = (event: globalThis.KeyboardEvent): boolean => {
    const { key, altKey, ctrlKey, metaKey } = event;
    const next = positionAfter(
      { key, hasMod: hasMod(event) },
      now,
      last,
      direction === "rtl" ? -1 : 1,
    );
    const isCharacter =
      /^.$/u.test(key) && (event.getModifierState("AltGraph") || !(ctrlKey || metaKey));
    if (next !== undefined && !altKey) select(next);
    else if (hasMod(event) && !event.shiftKey && letterOf(event) === "z") cells.actions.undo();
    else if (key === "Enter" && altKey) {
      const link = document
        .getElementById(id)
        ?.parentElement?.querySelector<HTMLElement>(".base-open");
      if (!press(".base-link")) link?.click();
    } else if (!row || !column) return (key === "Enter" || key === " ") && press("button");
    else if (!mayEdit(cells, column)) return key === "Enter" && press("a, button");
    else if (key === "Enter" || key === "F2" || key === " ") beginEdit(now);
    else if (isDelete(event)) paste([[""]]);
    else if (isCharacter && column.type !== "checkbox") beginEdit(now, key);
    else return false;
    return true;
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const { target, currentTarget } = event;
    // React also passes on the keys of popovers.
    if (isTyping(target) || !(target instanceof Node && currentTarget.contains(target))) return;
    if (!handle(event.nativeEvent)) return;
    event.preventDefault();
    event.stopPropagation();
    grid.current?.focus({ preventScroll: true });
  };
  const shownEdit = edit?.key === line.key ? edit : undefined;
  return { ...now, id, edit: shownEdit, select, beginEdit, endEdit, onKeyDown };
}
