/** Readers see the same lists with every cell value, and no view shows what its reader may not read. */
import { cellOf } from "@skein/client/model/lists/cells.ts";
import type { ShownView, ViewState } from "@skein/client/runtime/lists/api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { choices, editedColumns, type Field, type PlannedList } from "../model/lists.ts";
import { marksOf, placesOpenTo } from "../model/marks.ts";
import { noteExists } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";

export async function checkLists(sim: Simulation, survey: Survey): Promise<void> {
  if (sim.model.lists.length === 0) return;
  for (const view of survey) await checkSecrecy(sim, view);
  for (const list of sim.model.lists) {
    const states = new Set<string>();
    for (const view of readersOf(survey, list.note.audience)) {
      checkStoredCells(sim, view, list);
      if (!view.notes.some(({ id, trashed }) => id === list.note.place.note && !trashed)) continue;
      const shown = await (await spaceOf(view).lists()).read({ note: list.note.place.note });
      states.add(textOf(shown));
      if (noteExists(sim.model, list.note) !== "yes") continue;
      if (shown.kind === "shown") await checkView(sim, view, list, shown);
      else
        sim.fail(
          "a list cannot be shown",
          `${list.note.title} on ${view.device.name}: ${shown.kind}`,
        );
    }
    if (states.size > 1) sim.fail("devices show different lists", [...states].join("\n    "));
  }
}

function spaceOf({ device, audience }: View): Space {
  const space = device.app.space(audience.tag);
  if (space === undefined) throw new TypeError("A surveyed space is gone.");
  return space;
}

const textOf = (state: ViewState): string =>
  JSON.stringify(
    state.kind === "shown" ? [state.definition, state.rows] : state,
    (_, value: unknown) => (value instanceof Map ? [...(value as Map<unknown, unknown>)] : value),
  );

/** It reads the notes' text, and so covers rows in the trash. */
function checkStoredCells(sim: Simulation, view: View, { rows }: PlannedList): void {
  for (const { note, cells } of rows.filter((row) => noteExists(sim.model, row.note) === "yes")) {
    const text = view.notes.find(({ id }) => id === note.place.note)?.text ?? "";
    for (const value of Object.values(cells).flatMap(({ due }) => due)) {
      if (!text.includes(value))
        sim.fail(
          "a cell value is lost",
          `${value} of ${note.title} on ${view.device.name}: ${text}`,
        );
    }
  }
}

async function checkView(
  sim: Simulation,
  view: View,
  list: PlannedList,
  shown: ShownView,
): Promise<void> {
  const where = `${list.note.title} of ${view.audience.name} on ${view.device.name}`;
  const expectPossible = (what: string, value: string | undefined, { possible }: Field): void => {
    if (value === undefined || !possible.includes(value))
      sim.fail(
        `${what} is not what the allowed actions made it`,
        `${where}: ${value}, not ${possible.join(" or ")}`,
      );
  };
  const columnOf = (id: string) => shown.definition.columns.find((column) => column.id === id);
  const state = columnOf(list.columns.state);
  expectPossible("a column's label", columnOf(list.columns.size)?.label, list.labels.size);
  expectPossible("a column's label", state?.label, list.labels.state);
  const choice = state?.choices.find(({ value }) => value === choices[0]);
  expectPossible("a choice's label", choice?.label, list.labels.choice);

  const assigned = (await (await spaceOf(view).lists()).readAssigned()).rows;
  for (const { note, cells } of list.rows.filter(
    (row) => noteExists(sim.model, row.note) === "yes",
  )) {
    const row = shown.rows.find(({ id }) => id === note.place.note);
    if (row === undefined) {
      sim.fail("a list omits a row", `${note.title} in ${where}`);
      continue;
    }
    for (const name of editedColumns) {
      const id = list.columns[name];
      const values = (row.conflicts.get(id) ?? [row.cells.get(id) ?? ""]).map(String);
      for (const value of values) expectPossible("a cell", value, cells[name]);
      for (const value of cells[name].due.filter((each) => !values.includes(each)))
        sim.fail("a cell value is not shown", `${value} of ${note.title} in ${where}`);
    }
    if (state && !cellOf(row, state, shown.roster).fits)
      sim.fail("a cell has lost its choice", `${note.title} in ${where}`);
    // Its owner may not be in the audience that it has moved to.
    const owner = columnOf(list.columns.owner);
    const hasOwner = owner && cellOf(row, owner, shown.roster).items.some(({ member }) => member);
    if (hasOwner && assigned.every((each) => each.row !== row.id))
      sim.fail("an assigned row is not among the tasks", `${note.title} in ${where}`);
  }
}

/** Asks each note for its view, and so covers embedded lists, guests' copies and former readers. */
async function checkSecrecy(sim: Simulation, view: View): Promise<void> {
  const { device, audience, notes } = view;
  const lists = await spaceOf(view).lists();
  const texts = [JSON.stringify(await lists.readAssigned())];
  for (const { id: note, title } of notes) {
    const shown = await lists.read({ note });
    texts.push(textOf(shown));
    const rows = shown.kind === "shown" ? shown.rows : [];
    const where = `in ${title} of ${audience.name} on ${device.name}`;
    for (const row of audience.kind === "guests" ? rows : [])
      sim.fail("a guest's view has a row", `${row.title} ${where}`);
  }
  const text = texts.join();
  for (const mark of marksOf(sim.model).filter(({ token }) => text.includes(token))) {
    if (placesOpenTo(mark, device.person).length === 0)
      sim.fail(
        "a view reveals a note to an outsider",
        `${mark.token} in ${audience.name} on ${device.name}`,
      );
  }
}
