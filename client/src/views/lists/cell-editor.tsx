/** Edits one cell: in a text field, or in a popover of choices, members or conflicting values. */
import { type ReactNode, type RefObject, useEffect, useEffectEvent, useRef } from "react";
import { t } from "../../language/t.ts";
import { cellOf, valueFromText } from "../../model/lists/cells.ts";
import { parseDate } from "../../model/lists/formats.ts";
import { type CellValue, type Column, type Row, titleColumn } from "../../model/lists/list.ts";
import { attention } from "../../ui/attention.ts";
import { isComposing } from "../../ui/keys.ts";
import { PanelPopover } from "../../ui/popovers.tsx";
import { useSpace } from "../common/app-context.ts";
import { chooseTitle } from "../common/choose-title.ts";
import { ChoicePicker, ConflictPicker } from "./cell-pickers.tsx";
import { dateOrderOf } from "./date-order.ts";
import { columnLabel } from "./labels.ts";
import { type Cells, useCells } from "./list-context.ts";

/** How editing ended. `away`: the focus has moved elsewhere. */
export type EditEnd = "stay" | "down" | "next" | "previous" | "away";

interface CellEditorProps {
  readonly row: Row;
  readonly column: Column;
  /** The character that began the edit, which replaces the value. */
  readonly typed?: string | undefined;
  readonly anchor: RefObject<HTMLElement | null>;
  readonly onEnd: (end: EditEnd) => void;
}

export const mayEdit = ({ readOnly }: Cells, { isComputed }: Column): boolean =>
  !readOnly && !isComputed;

/** Ticks or unticks a checkbox. Returns false for a cell that needs an editor instead. */
export function toggleCell({ actions, roster }: Cells, row: Row, column: Column): boolean {
  const { fits, isChecked } = cellOf(row, column, roster);
  if (column.type !== "checkbox" || !fits || row.conflicts.has(column.id)) return false;
  void actions.setCells([{ row: row.id, cells: { [column.id]: String(!isChecked) } }]);
  return true;
}

export function CellEditor({ row, column, typed, anchor, onEnd }: CellEditorProps): ReactNode {
  const { actions, roster } = useCells();
  const space = useSpace();
  const cell = cellOf(row, column, roster);
  const values = row.conflicts.get(column.id);
  const save = (value: CellValue): void =>
    void actions.setCells([{ row: row.id, cells: { [column.id]: value } }]);
  const close = (): void => onEnd("stay");
  const isPicked = ["choice", "choices", "member"].includes(column.type);
  if (values === undefined && !isPicked) {
    const isDate = column.type === "date";
    // The browser's date field would spread a typed `2027-03-04` over its own order of parts.
    const isDay = isDate && typed === undefined && (cell.text === "" || cell.date?.length === 10);
    const dateOf = (text: string): string => parseDate(text, dateOrderOf(column, [text])) ?? text;
    const valueOf = (text: string): CellValue =>
      isDate && typed !== undefined ? dateOf(text) : valueFromText(text, column, roster);
    return (
      <TextEditor
        label={columnLabel(column)}
        text={isDay ? (cell.date ?? "") : cell.text}
        typed={typed}
        kind={isDay ? "day" : column.type === "number" ? "number" : "text"}
        onSave={(text) => save(valueOf(text))}
        onPasteDay={(text) => save(dateOf(text))}
        onEnd={onEnd}
      />
    );
  }
  const choose = (value: CellValue): void =>
    column.id === titleColumn ? chooseTitle(space, row.id, String(value)) : save(value);
  const picker = { column, onSave: save, onClose: close };
  return (
    <PanelPopover
      label={values ? t("Conflicting values") : columnLabel(column)}
      trigger={anchor}
      onClose={close}
      content={() =>
        values ? (
          <ConflictPicker {...picker} onSave={choose} values={values} />
        ) : (
          <ChoicePicker {...picker} cell={cell} typed={typed} />
        )
      }
    />
  );
}

interface TextEditorProps {
  readonly label: string;
  readonly text: string;
  readonly typed: string | undefined;
  readonly kind: "text" | "number" | "day";
  readonly onSave: (text: string) => void;
  readonly onPasteDay: (text: string) => void;
  readonly onEnd: (end: EditEnd) => void;
}

type Field = HTMLInputElement | HTMLTextAreaElement;

function focusAtEnd(field: Field | null): void {
  field?.focus();
  if (field instanceof HTMLTextAreaElement)
    field.setSelectionRange(field.value.length, field.value.length);
}

function TextEditor(props: TextEditorProps): ReactNode {
  const { label, text, typed, kind, onSave, onPasteDay, onEnd } = props;
  /** Undefined until the user changes the text, so that looking at a cell overwrites nothing. */
  const draft = useRef(typed);
  const save = (): void => {
    const unsaved = draft.current;
    draft.current = undefined;
    if (unsaved !== undefined && unsaved !== text) onSave(unsaved);
  };
  const saveLate = useEffectEvent(save);
  useEffect(() => {
    // A phone may end a hidden page, and another member's edit may take the row out of the view.
    const stop = attention.subscribe(() => saveLate());
    return () => {
      stop();
      saveLate();
    };
  }, []);
  const end = (how: EditEnd): void => {
    save();
    onEnd(how);
  };
  const field = {
    ref: focusAtEnd,
    className: "base-editor",
    "aria-label": label,
    defaultValue: typed ?? text,
    onChange: ({ target }: React.ChangeEvent<Field>): void => {
      // An incomplete date reads as an empty one, or has a year such as 0020.
      draft.current = target.validity.valid ? target.value : undefined;
    },
    // The window's losing the focus, as to a date picker, does not end the edit.
    onBlur: (): void => (document.hasFocus() ? end("away") : save()),
    onKeyDown: (event: React.KeyboardEvent): void => {
      if (isComposing(event.nativeEvent)) return;
      if (event.key === "Escape") {
        draft.current = undefined;
        onEnd("stay");
      } else if (event.key === "Enter" && !event.shiftKey) end("down");
      // Tab moves between the parts of a date.
      else if (event.key === "Tab" && kind !== "day") end(event.shiftKey ? "previous" : "next");
      else return;
      event.preventDefault();
      event.stopPropagation();
    },
  };
  // The browser's date field ignores a paste.
  const onPaste = ({ clipboardData }: React.ClipboardEvent): void => {
    const pasted = clipboardData.getData("text/plain").trim();
    if (pasted === "") return;
    draft.current = undefined;
    onPasteDay(pasted);
    onEnd("stay");
  };
  if (kind === "day")
    return <input {...field} type="date" min="1000-01-01" max="9999-12-31" onPaste={onPaste} />;
  return (
    <textarea
      {...field}
      rows={1}
      dir="auto"
      enterKeyHint="done"
      spellCheck={kind === "text" && undefined}
    />
  );
}
