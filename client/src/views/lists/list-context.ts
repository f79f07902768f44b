/** What the parts of a view, and of a row's form, share. */
import { createContext, use } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import type { Roster } from "../../model/chat/roster.ts";
import type { Column, View, ViewSettings } from "../../model/lists/list.ts";
import type { ListSource, ShownView, SpaceLists } from "../../runtime/lists/api.ts";
import { laterOf } from "../../ui/later.tsx";
import type { ListActions } from "./list-actions.ts";

/** The actions that the notes' screens lend to a list. */
export interface NoteActions {
  readonly trash: (note: DocumentId) => void;
  /** Follows a link such as `[[Bees]]`. */
  readonly openNamed: (title: string, stored: string | undefined) => void;
}

export interface Cells {
  readonly source: ListSource;
  readonly roster: Roster;
  readonly actions: ListActions;
  readonly notes: NoteActions;
  readonly readOnly: boolean;
}

export type ListDialog =
  | { readonly kind: "filter" | "sort" | "columns" }
  /** Without a view or column, the dialog adds one. */
  | { readonly kind: "view"; readonly view?: View }
  | { readonly kind: "column"; readonly column?: Column };

export interface OpenView {
  readonly shown: ShownView;
  /** Saves the settings for all members. A read-only user's settings apply only to their screen. */
  readonly setView: (set: Partial<ViewSettings>) => void;
  readonly chooseView: (view: string | undefined) => void;
  readonly showDialog: (dialog: ListDialog) => void;
  /** Whether the view shows the row, once all writes so far have been applied. */
  readonly isShowing: (row: DocumentId) => Promise<boolean>;
}

export const CellsContext = createContext<Cells | undefined>(undefined);
export const ViewContext = createContext<OpenView | undefined>(undefined);

export function useCells(): Cells {
  const cells = use(CellsContext);
  if (cells === undefined) throw new Error("a cell outside a list");
  return cells;
}

export function useView(): OpenView {
  const view = use(ViewContext);
  if (view === undefined) throw new Error("a part of a view outside a list");
  return view;
}

export const useLists: (space: Space) => SpaceLists = laterOf((space: Space) => space.lists());
