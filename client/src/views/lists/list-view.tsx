/** One `base` block: a list, or a view that is embedded in another note. */
import { type ReactNode, useMemo, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Definition, Problem, ViewSettings } from "../../model/lists/list.ts";
import type { ShownView, ViewState } from "../../runtime/lists/api.ts";
import { later, Meanwhile } from "../../ui/later.tsx";
import { usePhone } from "../../ui/media.ts";
import { useLate, useObservable, useShown } from "../../ui/observable.ts";
import { Shape } from "../../ui/shape.tsx";
import { useSpace } from "../common/app-context.ts";
import { useIsGuestSpace } from "../common/is-guest-space.ts";
import { BoardView } from "./board-view.tsx";
import { CardsView } from "./cards.tsx";
import { listActions } from "./list-actions.ts";
import {
  CellsContext,
  type ListDialog,
  type NoteActions,
  type OpenView,
  useLists,
  ViewContext,
} from "./list-context.ts";
import { ListLink } from "./list-link.tsx";
import { ListMenu } from "./list-menu.tsx";
import { ListToolbar } from "./list-toolbar.tsx";
import { TableView } from "./table-view.tsx";
import { useRemembered } from "./use-remembered.ts";
import { ListDialogs } from "./list-dialogs.tsx";
import "./list-view.css";

const CalendarView = later(async () => (await import("./calendar-view.tsx")).CalendarView);

export interface ListViewProps {
  readonly note: DocumentId;
  /** As in `ListSource`. */
  readonly block?: number;
  readonly readOnly: boolean;
  readonly notes: NoteActions;
  /** Takes an embedded view out of its note. */
  readonly onRemove?: (() => void) | undefined;
  /** Set when a note of another audience embeds this list. */
  readonly embedded?: { readonly view?: string | undefined };
  /** Draws an embedded list that this space lacks, or else `missing`. */
  readonly elsewhere?: (embeds: Embeds, missing: ReactNode) => ReactNode;
}

export type Embeds = NonNullable<Definition["embeds"]>;

export function ListView(props: ListViewProps): ReactNode {
  return (
    <div className="base-view">
      {useIsGuestSpace() ? (
        <p className="base-note">{t("The rows of this list are not shared with guests.")}</p>
      ) : (
        <WatchedView {...props} />
      )}
    </div>
  );
}

interface Chosen {
  readonly view?: string | undefined;
  readonly search: string;
  readonly unsaved?: Partial<ViewSettings>;
}

function WatchedView({
  note,
  block,
  readOnly: isNoteReadOnly,
  notes,
  onRemove,
  embedded,
  elsewhere,
}: ListViewProps): ReactNode {
  const space = useSpace();
  const lists = useLists(space);
  const actions = useMemo(() => listActions(space, lists), [space, lists]);
  const [chosen, setChosen] = useRemembered<Chosen>(`view:${note}:${block ?? embedded?.view}`, {
    view: embedded?.view,
    search: "",
  });
  const [dialog, setDialog] = useState<ListDialog>();
  const state = useObservable(
    useMemo(() => lists.watch({ note, block }, chosen), [lists, note, block, chosen]),
  );
  const holder = state.kind === "shown" ? state.source.note : note;
  const isLocked = useShown(space.catalog.tree, (tree) => tree.is("locked", holder));
  if (state.kind === "missing" && state.embeds && elsewhere)
    return elsewhere(state.embeds, <Unavailable state={state} />);
  if (state.kind !== "shown") return <Unavailable state={state} />;

  const { source, roster, view, list } = state;
  const readOnly = isNoteReadOnly || isLocked;
  const open: OpenView = {
    shown: state,
    setView(set) {
      const { unsaved, ...saved } = chosen;
      if (readOnly) return setChosen({ ...saved, unsaved: { ...unsaved, ...set } });
      // The note may have been in reading view, whose settings are what the user sees.
      if (unsaved) setChosen(saved);
      void actions.change(source, {
        kind: "change view",
        view: view.id,
        set: { ...unsaved, ...set },
      });
    },
    chooseView: (id) => setChosen({ view: id, search: "" }),
    showDialog: setDialog,
    async isShowing(row) {
      const now = await lists.read({ note, block }, chosen);
      return now.kind === "shown" && now.rows.some(({ id }) => id === row);
    },
  };
  return (
    <CellsContext value={{ source, roster, actions, notes, readOnly }}>
      <ViewContext value={open}>
        {list !== undefined && (list !== note || embedded) && <ListLink list={list} />}
        <ListToolbar search={chosen.search} onSearch={(search) => setChosen({ ...chosen, search })}>
          <ListMenu onRemove={onRemove} />
        </ListToolbar>
        {state.problems.map((problem, at) => (
          <ProblemLine key={at} problem={problem} />
        ))}
        <Layout key={view.id} shown={state} />
        <RowCount shown={state} />
        <Meanwhile>
          {dialog && <ListDialogs dialog={dialog} onClose={() => setDialog(undefined)} />}
        </Meanwhile>
      </ViewContext>
    </CellsContext>
  );
}

const hasBrokenFilter = ({ problems }: ShownView): boolean =>
  problems.some(({ part }) => part === "filter");

function Layout({ shown }: { readonly shown: ShownView }): ReactNode {
  const phone = usePhone();
  // Empty lanes and totals of zero would look like an answer.
  if (hasBrokenFilter(shown)) return null;
  switch (shown.view.layout) {
    case "table":
      return phone ? <CardsView /> : <TableView />;
    case "board":
      return <BoardView />;
    case "calendar":
      return (
        <Meanwhile>
          <CalendarView />
        </Meanwhile>
      );
  }
}

function RowCount({ shown }: { readonly shown: ShownView }): ReactNode {
  const { rows, unfilteredCount: total, isComplete } = shown;
  if (hasBrokenFilter(shown)) return null;
  const count = rows.length;
  return (
    <output className="base-status" data-complete={isComplete}>
      {!isComplete
        ? t("Some rows are still loading, so counts and totals may be incomplete.")
        : count === total
          ? t("{count, plural, one {# row} other {# rows}}", { count })
          : t("{count, number} of {total, plural, one {# row} other {# rows}}", { count, total })}
    </output>
  );
}

function ProblemLine({
  problem: { part, source, reason },
}: {
  readonly problem: Problem;
}): ReactNode {
  const outcome = {
    filter: t("No rows are shown, because this filter cannot be applied:"),
    formula: t("This formula cannot be calculated:"),
    total: t("This total cannot be calculated:"),
  }[part];
  return (
    <p className="base-note base-problem">
      <Shape of="alert" /> {outcome}{" "}
      <code dir="ltr" translate="no">
        {source}
      </code>{" "}
      {reason}
    </p>
  );
}

function Unavailable({ state }: { readonly state: Exclude<ViewState, ShownView> }): ReactNode {
  const isLate = useLate();
  switch (state.kind) {
    case "reading":
      return (
        <p className="base-note" aria-busy>
          {isLate && t("Loading the list…")}
        </p>
      );
    case "missing":
      return (
        <p className="base-note">
          {t("This list is not shared with you, is in the trash, or has not arrived yet.")}
        </p>
      );
    case "failed":
      return (
        <p className="base-note">
          {t("Some notes could not be read. Open this page again to retry.")}
        </p>
      );
    case "invalid":
      return (
        <p className="base-note base-problem">
          <Shape of="alert" /> {state.reason}
        </p>
      );
  }
}
