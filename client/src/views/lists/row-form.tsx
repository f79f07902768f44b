/** The properties of an open row, as a form with one field for each column of its list. */
import { type ReactNode, useId, useMemo, useRef, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { cellOf } from "../../model/lists/cells.ts";
import { otherColumnsOf } from "../../model/lists/definition.ts";
import { type Column, type Row, titleColumn } from "../../model/lists/list.ts";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { useObservable } from "../../ui/observable.ts";
import { useSpace } from "../common/app-context.ts";
import { CellContent } from "./cell-content.tsx";
import { CellEditor, type EditEnd, mayEdit, toggleCell } from "./cell-editor.tsx";
import { columnLabel } from "./labels.ts";
import { listActions } from "./list-actions.ts";
import { CellsContext, type NoteActions, useCells, useLists } from "./list-context.ts";
import "./list-view.css";

interface RowFormProps {
  readonly note: DocumentId;
  readonly readOnly: boolean;
  readonly notes: NoteActions;
}

export function RowForm({ note, readOnly, notes }: RowFormProps): ReactNode {
  const space = useSpace();
  const lists = useLists(space);
  const actions = useMemo(() => listActions(space, lists), [space, lists]);
  const form = useObservable(useMemo(() => lists.watchRow(note), [lists, note]));
  if (typeof form === "string") return null;
  const { list, definition, row, roster } = form;
  // The form shows every property that the note's guests and exports get.
  const others = otherColumnsOf(row, definition);
  return (
    <CellsContext value={{ source: { note: list }, roster, actions, notes, readOnly }}>
      <section className="base-view base-form" aria-label={t("Properties")}>
        <dl className="base-fields">
          {definition.columns
            // A formula has a value only in a view.
            .filter(
              ({ id, isComputed }) => id !== titleColumn && (!isComputed || row.cells.has(id)),
            )
            .map((column) => (
              <Field key={column.id} row={row} column={column} />
            ))}
        </dl>
        {others.length > 0 && (
          <>
            <p className="base-note">{t("This row also has values that are not in a column:")}</p>
            <dl className="base-fields">
              {others.map((column) => (
                <Field key={column.id} row={row} column={column} />
              ))}
            </dl>
          </>
        )}
      </section>
    </CellsContext>
  );
}

function Field({ row, column }: { readonly row: Row; readonly column: Column }): ReactNode {
  const cells = useCells();
  const [isEditing, setEditing] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const [nameId, valueId] = [useId(), useId()];
  const onEnd = (end: EditEnd): void => {
    setEditing(false);
    if (end !== "away") focusWhenFree(() => button.current);
  };
  const isEmpty = cellOf(row, column, cells.roster).text === "" && !row.conflicts.has(column.id);
  return (
    <div>
      <dt id={nameId}>
        <bdi>{columnLabel(column)}</bdi>
      </dt>
      <dd>
        {/* It lies under the value instead of around it, because the value may have links. */}
        {mayEdit(cells, column) && (
          <button
            ref={button}
            type="button"
            className="base-field-button"
            aria-labelledby={`${nameId} ${valueId}`}
            onClick={() => setEditing(!toggleCell(cells, row, column))}
          />
        )}
        <span id={valueId} className="base-field-value">
          {isEmpty && column.type !== "checkbox" ? (
            <span className="base-unset">{t("No value")}</span>
          ) : (
            <CellContent row={row} column={column} />
          )}
        </span>
        {isEditing && <CellEditor row={row} column={column} anchor={button} onEnd={onEnd} />}
      </dd>
    </div>
  );
}
