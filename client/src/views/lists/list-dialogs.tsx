/** The open dialog of a view. The dialogs load together, with the first one. */
import type { ReactNode } from "react";
import { ColumnDialog } from "./column-dialog.tsx";
import { ColumnsDialog } from "./columns-dialog.tsx";
import { FilterDialog } from "./filter-dialog.tsx";
import type { ListDialog } from "./list-context.ts";
import { SortDialog } from "./sort-dialog.tsx";
import { ViewDialog } from "./view-dialog.tsx";

export function ListDialogs(props: {
  readonly dialog: ListDialog;
  readonly onClose: () => void;
}): ReactNode {
  const { dialog, onClose } = props;
  switch (dialog.kind) {
    case "filter":
      return <FilterDialog onClose={onClose} />;
    case "sort":
      return <SortDialog onClose={onClose} />;
    case "columns":
      return <ColumnsDialog onClose={onClose} />;
    case "view":
      return <ViewDialog {...dialog} onClose={onClose} />;
    case "column":
      return <ColumnDialog {...dialog} onClose={onClose} />;
  }
}
