/** Editing cells and renaming columns and choices, also on two devices that cannot reach each other. */
import type { DefinitionChange } from "@skein/client/model/lists/list.ts";
import type { ShownView } from "@skein/client/runtime/lists/api.ts";
import type { Act } from "../model/history.ts";
import {
  choices,
  editedColumns,
  type Field,
  type PlannedList,
  type PlannedRow,
} from "../model/lists.ts";
import type { Note } from "../model/model.ts";
import { counts } from "../model/rules.ts";
import { type Feature, members, Refused, skipUnless, Turn } from "../turn.ts";
import { listsOf, pickList, saved } from "./lists.ts";
import { isListed, mayChange } from "./notes.ts";

type Edit = (turn: Turn, list: PlannedList, row: PlannedRow, rival?: Act) => Promise<Act>;

function record(
  turn: Turn,
  note: Note,
  field: Field,
  value: string,
  what: string,
  rival?: Act,
): Act {
  const act = turn.did(`sets ${what} of ${note.title} in ${note.audience.name} to ${value}`);
  field.write({
    act,
    value,
    rival,
    counts: () => counts(turn.model, act, note.audience, "editor"),
  });
  return act;
}

async function shownRows(turn: Turn, { note }: PlannedList): Promise<ShownView["rows"]> {
  const view = await (await listsOf(turn, note)).read({ note: note.place.note });
  return view.kind === "shown" ? view.rows : [];
}

const setCell =
  (name: (typeof editedColumns)[number]): Edit =>
  async (turn, list, { note, cells }, rival) => {
    const value = name === "state" ? turn.pick(choices) : turn.sim.token("cell");
    const column = list.columns[name];
    const shown = (await shownRows(turn, list)).find(({ id }) => id === note.place.note);
    // Choosing a cell's only value again is no write, so a concurrent change must replace it.
    const isUnchanged = shown?.cells.get(column) === value && !shown.conflicts.has(column);
    // On a connected device, that change could arrive first and turn this into a write.
    skipUnless(!isUnchanged || !turn.sim.isConnected(turn.device));
    const [lists, isAllowed] = [await listsOf(turn, note), mayChange(turn, note)];
    const edit = { row: note.place.note, cells: { [column]: value } };
    const result = await turn.attempt(lists.setCells([edit]), isAllowed);
    if (result !== "saved") throw new Refused(result, isAllowed);
    if (isUnchanged) return turn.did(`sets ${name} of ${note.title} to ${value} again`);
    return record(turn, note, cells[name], value, name, rival);
  };

const rename =
  (name: keyof PlannedList["labels"]): Edit =>
  async (turn, { note, columns, labels }) => {
    const label = turn.sim.token("label");
    const change: DefinitionChange =
      name === "choice"
        ? { kind: "rename choice", column: columns.state, value: choices[0], label }
        : { kind: "rename column", column: columns[name], label };
    const changing = (await listsOf(turn, note)).change({ note: note.place.note }, change);
    await saved(turn, changing, mayChange(turn, note));
    return record(turn, note, labels[name], label, `the label of ${name}`);
  };

const cellEdits = editedColumns.map(setCell);
const columnRenames = [rename("size"), rename("state")];
const allEdits = [...cellEdits, ...columnRenames, rename("choice")];

/** Skips the step if only a row's title has arrived. */
async function pickRow(turn: Turn, list: PlannedList): Promise<PlannedRow> {
  const shown = (await shownRows(turn, list)).filter(({ cells }) => cells.has(list.columns.fixed));
  return turn.pick(list.rows.filter((row) => shown.some(({ id }) => id === row.note.place.note)));
}

async function editOnce(turn: Turn, edits: readonly Edit[]): Promise<void> {
  const list = await pickList(turn);
  await turn.pick(edits)(turn, list, await pickRow(turn, list));
}

/** The offline device edits second, so that neither can have seen the other's edit. */
async function editApart(turn: Turn, edits: readonly [Edit, Edit]): Promise<void> {
  const { sim, random } = turn;
  skipUnless(sim.isConnected(turn.device));
  const list = await pickList(turn);
  await sim.sync();
  const row = await pickRow(turn, list);
  const others = sim.inUse
    .filter((device) => device !== turn.device && members(device) && sim.isConnected(device))
    .map((device) => new Turn(sim, device, random));
  const other = turn.pick(others.filter((each) => isListed(each, row.note)));
  turn.log("goes offline");
  sim.disconnect(turn.device);
  try {
    await edits[1](turn, list, row, await edits[0](other, list, row));
  } finally {
    turn.device.network.restore();
  }
}

export const listEdits: Feature = {
  editCell: { weight: 3, run: (turn) => editOnce(turn, cellEdits) },
  renameColumn: { weight: 1, run: (turn) => editOnce(turn, columnRenames) },
  renameChoice: { weight: 1, run: (turn) => editOnce(turn, [rename("choice")]) },
  editCellApart: { weight: 2, run: (turn) => editApart(turn, [setCell("size"), setCell("size")]) },
  editListApart: {
    weight: 3,
    run: (turn) => editApart(turn, [turn.pick(allEdits), turn.pick(allEdits)]),
  },
};
