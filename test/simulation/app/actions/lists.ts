/** Creating lists and rows in each audience, embedding them, sharing them with guests, and moving them. */
import { embedYaml } from "@skein/client/model/lists/base-block.ts";
import { memberValue } from "@skein/client/model/lists/cells.ts";
import { columnIdsFor } from "@skein/client/model/lists/definition.ts";
import type { NewColumn } from "@skein/client/model/lists/list.ts";
import { listContent } from "@skein/client/model/lists/list-content.ts";
import type { Added, SpaceLists } from "@skein/client/runtime/lists/api.ts";
import type { Act } from "../model/history.ts";
import {
  choices,
  columnNames,
  type Columns,
  Field,
  movedFields,
  type PlannedList,
} from "../model/lists.ts";
import { type Audience, Note } from "../model/model.ts";
import type { Verdict } from "../model/verdict.ts";
import { changeContent } from "../screen.ts";
import { type Action, type Feature, Refused, skipUnless, type Turn } from "../turn.ts";
import { move, recordMove } from "./audiences.ts";
import { createLink, visit } from "./guests.ts";
import { isListed, mayChange, pickAudience, pickNote } from "./notes.ts";

export const listsOf = (turn: Turn, { audience }: Note): Promise<SpaceLists> =>
  turn.attempt(turn.space(audience).lists(), "yes");

export async function saved<T>(
  turn: Turn,
  command: Promise<Added<T>>,
  isAllowed: Verdict,
): Promise<T> {
  const result = await turn.attempt(command, isAllowed);
  if (result.kind !== "saved") throw new Refused(result.kind, isAllowed);
  return result;
}

/** The token counts as a line of the note, so the checks of delivery, readers and erasure cover it. */
function record({ model }: Turn, note: Note, token: string): Note {
  model.notes.push(note);
  model.lines.push({
    token,
    note,
    act: note.created,
    link: undefined,
    file: undefined,
    wasSent: false,
  });
  return note;
}

async function createList(turn: Turn, audience: Audience): Promise<PlannedList> {
  const [title, label] = [turn.sim.token("list"), turn.sim.token("column")];
  const added: NewColumn[] = [
    { label: "Fixed", type: "text" },
    { label: "Size", type: "text" },
    { label: "Colour", type: "text" },
    { label: "State", type: "choice", choices },
    { label: "Owner", type: "member" },
    { label: "Due", type: "date" },
  ];
  const lists = await turn.attempt(turn.space(audience).lists(), "yes");
  const creating = lists.create({ title, titleLabel: label, columns: added });
  const { list: id } = await saved(turn, creating, turn.is("editor", audience));
  const act = turn.did(`creates ${title} with ${label} in ${audience.name}`);
  const ids = columnIdsFor(added);
  const list: PlannedList = {
    note: record(turn, new Note(title, audience, id, act), label),
    columns: Object.fromEntries(columnNames.map((name, at) => [name, ids[at]])) as Columns,
    rows: [],
    labels: { size: new Field("Size"), state: new Field("State"), choice: new Field(choices[0]) },
  };
  turn.model.lists.push(list);
  await addRow(turn, list);
  return list;
}

/** Creates one if the tab has none. Skips the step if only the list's title has arrived. */
export async function pickList(turn: Turn): Promise<PlannedList> {
  const listed = turn.model.lists.filter(({ note }) => isListed(turn, note));
  if (listed.length === 0) return createList(turn, pickAudience(turn));
  const list = turn.pick(listed);
  const view = await (await listsOf(turn, list.note)).read({ note: list.note.place.note });
  skipUnless(view.kind === "shown" && view.columns.length > columnNames.length);
  return list;
}

async function addRow(turn: Turn, { note: list, columns, rows }: PlannedList): Promise<void> {
  const [title, token] = [turn.sim.token("row"), turn.sim.token("cell")];
  const cells = {
    [columns.fixed]: token,
    [columns.owner]: memberValue(turn.person),
    [columns.due]: "2027-01-01",
  };
  const adding = (await listsOf(turn, list)).addRows(list.place.note, [{ title, cells }]);
  const [id] = (await saved(turn, adding, mayChange(turn, list))).rows;
  if (id === undefined) return turn.sim.fail("an added row has no id", title);
  const act = turn.did(`adds ${title} with ${token} to ${list.title} of ${list.audience.name}`);
  const note = record(turn, new Note(title, list.audience, id, act), token);
  rows.push({ note, cells: { size: new Field(), colour: new Field(), state: new Field() } });
  if (list.isTrashed.ever.includes(true)) leaveBehind(note, act);
}

/** A row that misses its list's move is in the trash with the original, until it follows (late-rows.ts). */
const leaveBehind = (row: Note, act: Act): void => row.isTrashed.write(act, true, () => "maybe");

async function moveList(turn: Turn): Promise<void> {
  const [list, to] = [await pickList(turn), pickAudience(turn)];
  const listed = list.rows.filter((row) => isListed(turn, row.note));
  const note = await move(turn, list.note, to);
  const act = note.created;
  const copy: PlannedList = {
    note,
    columns: list.columns,
    rows: [],
    labels: movedFields(list.labels, act),
  };
  turn.model.lists.push(copy);
  const children = turn.space(to).catalog.tree.get().childrenOf(note.place.note);
  for (const row of list.rows) {
    const child = children.find(({ title }) => title === row.note.title);
    if (child !== undefined) {
      const rowNote = recordMove(turn.model, act, row.note, to, child.id);
      copy.rows.push({ note: rowNote, cells: movedFields(row.cells, act) });
    } else if (listed.includes(row))
      turn.sim.fail("a row does not move with its list", row.note.title);
    else leaveBehind(row.note, act);
  }
}

/** The note is often in another audience, whose readers must learn nothing about the list. */
async function embedList(turn: Turn): Promise<void> {
  const [list, note] = [await pickList(turn), await pickNote(turn)];
  const open = await turn.space(note.audience).notes.open(note.place.note);
  changeContent(open, (content) => [...content, ...listContent(embedYaml(list.note.place.note))]);
  await turn.attempt(open.close(), mayChange(turn, note));
  const act = turn.did(`embeds ${list.note.title} in ${note.title} of ${note.audience.name}`);
  note.labels.push({ tokens: [], act });
}

const createIn = (kind: Audience["kind"], ...needs: string[]): Action => ({
  weight: 1,
  needs,
  async run(turn) {
    const offered = turn.model.audiences.filter(
      (each) => each.kind === kind && turn.offersWriting(each),
    );
    await createList(turn, turn.pick(offered));
  },
});

const share = (pick: (turn: Turn, list: PlannedList) => Note): Action => ({
  weight: 1,
  async run(turn) {
    const note = pick(turn, await pickList(turn));
    await createLink(turn, note);
    await visit(turn, turn.pick(turn.model.links.filter((link) => link.note === note)));
  },
});

export const lists: Feature = {
  createList: createIn("workspace"),
  createDirectList: createIn("direct", "startDirect"),
  createPrivateChannelList: createIn("private", "startPrivateChannel"),
  createPrivateList: createIn("only me", "openPrivateNotes"),
  addRow: { weight: 2, run: async (turn) => addRow(turn, await pickList(turn)) },
  embedList: { weight: 1, run: embedList },
  moveList: { weight: 3, needs: ["openPrivateNotes", "startDirect"], run: moveList },
  shareList: share((_, { note }) => note),
  shareRow: share(
    (turn, { rows }) => turn.pick(rows.filter(({ note }) => isListed(turn, note))).note,
  ),
};
