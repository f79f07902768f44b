/** A button that becomes a field for the titles of new rows. */
import { type ReactNode, useRef, useState } from "react";
import { Plus } from "lucide-react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { readTsv } from "../../model/lists/files/csv.ts";
import type { NewRow } from "../../runtime/lists/api.ts";
import { Button } from "../../ui/button.tsx";
import { focusWhenFree } from "../../ui/focus-when-free.ts";
import { Form } from "../../ui/form.tsx";
import { showNotice } from "../../ui/notices.tsx";
import { useAppNavigation, useSpace } from "../common/app-context.ts";
import { cellsMatching } from "./filter-draft.ts";
import { useCells, useView } from "./list-context.ts";
import { pasteCells } from "./paste-cells.ts";

interface AddRowProps {
  /** The values of the lane or day. */
  readonly cells?: NewRow["cells"];
  readonly onAdded?: (row: DocumentId) => void;
}

export function AddRow({ cells, onAdded }: AddRowProps): ReactNode {
  const { tag } = useSpace();
  const { go } = useAppNavigation();
  const { actions, readOnly, roster } = useCells();
  const { shown, isShowing } = useView();
  const [title, setTitle] = useState<string>();
  const box = useRef<HTMLDivElement>(null);
  const { list, columns, view, definition } = shown;
  if (readOnly || list === undefined) return null;
  const add = async (typed: string): Promise<void> => {
    if (typed.trim() === "") return;
    const matching = cellsMatching(view.filters, definition.columns, roster);
    const [row] =
      (await actions.addRows(list, [{ title: typed.trim(), cells: { ...matching, ...cells } }])) ??
      [];
    if (row === undefined) return setTitle((now) => now || typed);
    if (await isShowing(row)) return onAdded?.(row);
    showNotice(t("The row was added, but this view does not show it."), {
      label: t("Open"),
      run: () => go({ kind: "note", space: tag, note: row }),
    });
  };
  const submit = (next: string | undefined): void => {
    setTitle(next);
    void add(title ?? "");
  };
  const onPaste = (event: React.ClipboardEvent): void => {
    const text = event.clipboardData.getData("text/plain");
    if (cells !== undefined || !/[\t\n]/u.test(text.trim())) return;
    event.preventDefault();
    void pasteCells(readTsv(text), { list, rows: [], columns, roster }, actions);
  };
  const onKeyDown = (event: React.KeyboardEvent<HTMLInputElement>): void => {
    if (event.key !== "Escape") return;
    event.stopPropagation();
    setTitle(undefined);
    focusWhenFree(() => box.current?.querySelector("button") ?? null);
  };
  return (
    <div className="base-add" ref={box}>
      {title === undefined ? (
        <Button look="quiet" icon={<Plus aria-hidden />} onPress={() => setTitle("")}>
          {t("New row")}
        </Button>
      ) : (
        <Form onSubmit={() => submit("")}>
          <input
            className="input"
            dir="auto"
            aria-label={t("Title of the new row")}
            placeholder={t("Title of the new row")}
            maxLength={200}
            enterKeyHint="done"
            // oxlint-disable-next-line jsx-a11y/no-autofocus -- replaces the button that had the focus
            autoFocus
            value={title}
            onChange={({ target }) => setTitle(target.value)}
            onBlur={() => title === "" && setTitle(undefined)}
            onKeyDown={onKeyDown}
            onPaste={onPaste}
          />
          <Button submits>{t("Add")}</Button>
        </Form>
      )}
    </div>
  );
}
