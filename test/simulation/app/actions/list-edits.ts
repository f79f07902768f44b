/** Editing cells and renaming columns and choices, also on two devices that cannot reach each other. */
import type { DefinitionChange } from "@skein/client/model/lists/list.ts";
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

const setCell =
  (name: (typeof editedColumns)[number]): Edit =>
  async (turn, { columns }, { note, cells }, rival) => {
    const value = name === "state" ? turn.pick(choices) : turn.sim.token("cell");
    const [lists, isAllowed] = [await listsOf(turn, note), mayChange(turn, note)];
    const edit = { row: note.place.note, cells: { [columns[name]]: value } };
    const result = await turn.attempt(lists.setCells([edit]), isAllowed);
    if (result !== "saved") throw new Refused(result, isAllowed);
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
async function pickRow(turn: Turn, { note, rows, columns }: PlannedList): Promise<PlannedRow> {
  const view = await (await listsOf(turn, note)).read({ note: note.place.note });
  const shown =
    view.kind === "shown" ? view.rows.filter(({ cells }) => cells.has(columns.fixed)) : [];
  return turn.pick(rows.filter((row) => shown.some(({ id }) => id === row.note.place.note)));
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
