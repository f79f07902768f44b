/** The dialog that turns a table into a list, and shows that list in the table's place. */
import { useState } from "react";
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../../engine/space.ts";
import { t } from "../../../language/t.ts";
import { guessPlan, plannedList, rowsOf } from "../../../model/lists/files/sheet.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { TextField } from "../../../ui/field.tsx";
import { Form, FormError } from "../../../ui/form.tsx";
import { showNotice } from "../../../ui/notices.tsx";
import { useSpace } from "../../common/app-context.ts";
import { useRoster } from "../../common/use-roster.ts";
import { PlanFields } from "../../lists/files/plan-fields.tsx";
import { replaceTable } from "./replace-table.ts";
import { isHeaderRow, tableCells } from "./table-text.ts";

interface TableToListProps {
  readonly editor: Editor;
  readonly note: DocumentId;
  readonly table: Node;
  readonly onClose: () => void;
}

const notCreated = t("The list could not be created.");

export function TableToList({ editor, note, table, onClose }: TableToListProps) {
  const [space, roster] = [useSpace(), useRoster()];
  const [cells] = useState(() => tableCells(table).filter((row, at) => at === 0 || row.join("")));
  const [plan, setPlan] = useState(() =>
    guessPlan(cells, isHeaderRow(table.child(0)) ? 0 : undefined, roster),
  );
  const [title, setTitle] = useState(() => space.catalog.tree.get().get(note)?.title ?? "");
  const [state, setState] = useState<"asking" | "busy" | "refused">("asking");

  async function create(): Promise<void> {
    const { rowOf, ...definition } = plannedList(cells, plan, roster);
    const rows = rowsOf(cells, plan).map(rowOf);
    const parent = folderAround(space, note);
    const added = await (await space.lists()).create({ ...definition, title, parent, rows });
    if (added.kind !== "saved") return setState("refused");
    if (!replaceTable(editor, table, added.list))
      showNotice(t("The table stays, because it has links, files or changes that the list lacks."));
    onClose();
  }

  function submit(): void {
    if (state === "busy") return;
    setState("busy");
    create().catch(() => setState("refused"));
  }

  return (
    <Dialog title={t("Turn into a list")} onClose={onClose}>
      <div className="dialog-content">
        <Form className="plan-form" onSubmit={submit}>
          <TextField label={t("Name")} value={title} onChange={setTitle} startsFocused />
          <PlanFields cells={cells} plan={plan} onChange={setPlan} />
          <FormError>{state === "refused" ? notCreated : undefined}</FormError>
          <div className="dialog-actions">
            <Button onPress={onClose}>{t("Cancel")}</Button>
            <Button look="primary" submits isBusy={state === "busy"}>
              {t("Turn into a list")}
            </Button>
          </div>
        </Form>
      </div>
    </Dialog>
  );
}

/** Beside a row, the list would become a row itself. */
function folderAround(space: Space, note: DocumentId): DocumentId | undefined {
  const tree = space.catalog.tree.get();
  let parent = tree.parentOf(note);
  while (parent !== undefined && tree.get(parent)?.kind !== "folder")
    parent = tree.parentOf(parent);
  return parent;
}
