/** Three writers edit a table and a task list at random and sync now and then, under the intent oracle. */
import { Prng } from "@skein/shared/simulated/prng.ts";
import { moveBlocks } from "../../../client/src/views/notes/aids/move-blocks.ts";
import { line, table, tasks, Writer } from "./headless-writer.ts";
import { type Axis, type Known, look, Oracle, type SeenCell } from "./intent-oracle.ts";

const steps = 40;

/** Returns the failure with the steps that led to it, or undefined. */
export function runIntent(
  seed: number,
  inspect?: (writer: Writer) => () => void,
): string | undefined {
  const random = new Prng(seed);
  let tokens = 0;
  const run: Run = { random, oracle: new Oracle(), log: [], nextToken: () => `t${tokens++}` };
  const actors = [0, 1, 2].map((at) => new Actor(new Writer(1 + ((at + seed) % 3)), run));
  const checks = new Map(actors.map((actor) => [actor, inspect?.(actor.writer)]));
  const pull = (actor: Actor, from: Actor) => {
    if (actor === from) return;
    actor.pull(from);
    checks.get(actor)?.();
  };
  const syncAll = () => {
    for (const from of actors) for (const actor of actors) pull(actor, from);
  };
  const syncing = random.pick([0.05, 0.2, 0.4]);
  const edits = random.pick([
    tableEdits,
    taskEdits,
    [...tableEdits, ...taskEdits],
    [...tableEdits, ...mergeEdits],
  ]);
  try {
    actors[0]?.start();
    syncAll();
    for (let step = 0; step < steps; step++) {
      const actor = random.pick(actors);
      if (random.chance(syncing)) pull(actor, random.pick(actors));
      else actor.edit(...random.pick(edits));
    }
    syncAll();
    const writers = actors.map(({ writer }) => writer);
    writers.push(new Writer(4, writers[0]?.save()));
    if (new Set(writers.map(({ shown }) => JSON.stringify(shown))).size > 1) {
      throw new Error("the writers see different notes");
    }
    return undefined;
  } catch (error) {
    return [`seed ${seed}: ${(error as Error).stack}`, ...run.log].join("\n");
  }
}

interface Run {
  readonly random: Prng;
  readonly oracle: Oracle;
  readonly log: string[];
  readonly nextToken: () => string;
}

class Actor {
  readonly writer: Writer;
  readonly run: Run;
  readonly #known: Known = new Set();
  /** The tokens that this writer's undo may remove, and those whose tick it may change. */
  readonly #own = new Set<string>();
  readonly #ticked = new Set<string>();

  constructor(writer: Writer, run: Run) {
    this.writer = writer;
    this.run = run;
    writer.undoManager.captureTimeout = Infinity;
  }

  start(): void {
    const blank = ["", "", ""];
    const names = [1, 2, 3, 4].map(() => this.token());
    this.writer.start(
      line("top"),
      table(blank, blank, blank),
      line("middle"),
      tasks(...names),
      line("end"),
    );
    this.fill(look(this.writer.shown).cells, ["row", "column"]);
    for (const name of names) this.noteTick(name, false);
    this.writer.undoManager.clear();
  }

  pull(from: Actor): void {
    this.run.log.push(`${this.writer.doc.clientID} pulls from ${from.writer.doc.clientID}`);
    this.writer.pull(from.writer);
    for (const fact of from.#known) this.#known.add(fact);
    this.#check();
  }

  edit(name: string, edit: (actor: Actor) => unknown): void {
    const before = look(this.writer.shown);
    this.run.log.push(`${this.writer.doc.clientID}: ${name}`);
    this.writer.undoManager.stopCapturing();
    edit(this);
    const after = look(this.writer.shown);
    const isUndo = name === "undo" || name === "redo";
    for (const token of new Set([...before.tokens, ...after.tokens])) {
      const count = (tokens: readonly string[]) => tokens.filter((each) => each === token).length;
      const change = count(after.tokens) - count(before.tokens);
      if (change < 0 && (name.startsWith("delete") || (isUndo && this.#own.has(token)))) {
        this.#known.add({ kind: "deleted", token });
        this.#own.add(token);
      }
      if (!isUndo) continue;
      for (let n = 0; n < change && this.#own.has(token); n++)
        this.#known.add({ kind: "restored", token });
      const tick = after.ticks.get(token);
      if (!this.#ticked.has(token) || tick === undefined) continue;
      if (tick !== before.ticks.get(token)) this.noteTick(token, tick);
    }
    // An undo can also reach the tick of a task that is deleted at the moment.
    for (const token of isUndo ? this.#ticked : []) {
      if (after.ticks.has(token)) continue;
      for (const value of [true, false])
        this.#known.add({ kind: "tick", token, value, after: new Set() });
    }
    this.#check();
  }

  token(): string {
    const token = this.run.nextToken();
    this.#known.add({ kind: "typed", token });
    this.#own.add(token);
    return token;
  }

  noteTick(token: string, value: boolean): void {
    this.#ticked.add(token);
    this.#known.add({ kind: "tick", token, value, after: new Set(this.#known) });
  }

  /** Types a new token at the end of each cell. */
  fill(cells: readonly SeenCell[], fresh: readonly Axis[]): void {
    const { writer } = this;
    for (const { at, node } of cells.toReversed()) {
      const token = this.token();
      writer.editor.view.dispatch(
        writer.editor.state.tr.insertText(` ${token}`, at + node.nodeSize - 2),
      );
      const seen = look(writer.shown);
      const cell = seen.cells.find(({ tokens }) => tokens.includes(token));
      if (cell) this.run.oracle.place(token, cell, seen, fresh);
    }
  }

  #check(): void {
    const { shown, stored } = this.writer;
    this.run.oracle.check(look(shown), this.#known);
    if (!shown.eq(stored)) {
      throw new Error(
        `the editor differs from its note\n${shown.toString()}\n${stored.toString()}`,
      );
    }
  }
}

type Edit = readonly [name: string, edit: (actor: Actor) => unknown];

const inCell = (name: string, edit: (actor: Actor, cell: SeenCell) => unknown): Edit => [
  name,
  (actor) => {
    const { cells } = look(actor.writer.shown);
    if (cells.length === 0) return;
    const cell = actor.run.random.pick(cells);
    actor.run.log.push(`  in row ${cell.row}, column ${cell.column}: ${cell.tokens.join(" ")}`);
    actor.writer.editor.commands.setTextSelection(cell.at + 2);
    edit(actor, cell);
  },
];

const inTask = (name: string, edit: (actor: Actor, token: string) => unknown): Edit => [
  name,
  (actor) => {
    const tokens = [...look(actor.writer.shown).ticks.keys()];
    if (tokens.length === 0) return;
    const token = actor.run.random.pick(tokens);
    actor.run.log.push(`  in ${token}`);
    actor.writer.after(token);
    edit(actor, token);
  },
];

const add = (command: `add${"Row" | "Column"}${"Before" | "After"}`, axis: Axis): Edit =>
  inCell(command, (actor) => {
    const { writer, run } = actor;
    const old = new Set(look(writer.shown).cells.map(({ node }) => node));
    writer.editor.commands[command]();
    const added = look(writer.shown).cells.filter(
      ({ node, isMerged }) => !old.has(node) && !isMerged,
    );
    actor.fill(
      added.filter(() => run.random.chance(0.8)),
      [axis],
    );
  });

const move = ({ writer, run }: Actor) => moveBlocks(writer.editor, run.random.pick(["up", "down"]));

const commonEdits: readonly Edit[] = [
  ["undo", ({ writer }) => writer.editor.commands.undo()],
  ["redo", ({ writer }) => writer.editor.commands.redo()],
  [
    "move a paragraph",
    (actor) => actor.writer.after(actor.run.random.pick(["top", "middle", "end"])) && move(actor),
  ],
];

const typeInCell = inCell("type", (actor, cell) => actor.fill([cell], []));

const tableEdits: readonly Edit[] = [
  ...commonEdits,
  ...[typeInCell, typeInCell, typeInCell],
  ...[add("addRowBefore", "row"), add("addRowAfter", "row")],
  ...[add("addColumnBefore", "column"), add("addColumnAfter", "column")],
  ...(["deleteRow", "deleteColumn", "toggleHeaderRow", "toggleHeaderColumn"] as const).map((name) =>
    inCell(name, ({ writer }) => writer.editor.commands[name]()),
  ),
  inCell("delete the text", ({ writer: { editor } }, { at, node }) =>
    editor.view.dispatch(editor.state.tr.delete(at + 2, at + node.nodeSize - 2)),
  ),
];

const mergeCells = inCell("merge cells", ({ writer, run }, { at }) => {
  const seen = look(writer.shown);
  const inTable = (cell: SeenCell) => writer.shown.resolve(cell.at).sharedDepth(at) > 0;
  const near = seen.cells.filter((cell) => cell.at >= at && inTable(cell)).slice(0, 6);
  writer.editor.commands.setCellSelection({ anchorCell: at, headCell: run.random.pick(near).at });
  const selected = writer.editor.state.selection.ranges.map(({ $from }) => $from.pos - 1);
  if (!writer.editor.commands.mergeCells()) return;
  run.oracle.merge(
    seen.cells.filter((cell) => selected.includes(cell.at)),
    seen,
  );
});

const mergeEdits: readonly Edit[] = [
  ...[mergeCells, mergeCells],
  inCell("split the cell", ({ writer }) => writer.editor.commands.splitCell()),
];

const tick = inTask("tick", (actor, token) => {
  actor.noteTick(token, look(actor.writer.shown).ticks.get(token) !== true);
  actor.writer.tick();
});

const taskEdits: readonly Edit[] = [
  ...commonEdits,
  ...[tick, tick, tick],
  inTask("move", move),
  inTask("indent", ({ writer }) => writer.press("Tab")),
  inTask(
    "outdent",
    ({ writer }) => writer.editor.state.selection.$from.depth > 3 && writer.press("Tab", true),
  ),
  inTask("split the list", ({ writer }) => writer.press("Enter").press("Enter").type("Later")),
  inTask("add a task", (actor) => {
    const token = actor.token();
    actor.writer.press("Enter").type(token);
    actor.noteTick(token, false);
  }),
  inTask("delete the task", ({ writer }) => moveBlocks(writer.editor, "delete")),
  inTask("drag", ({ writer, run }) => {
    const { $from } = writer.editor.state.selection;
    const target = run.random.pick([...look(writer.shown).ticks.keys()]);
    const { tr, selection, schema } = writer.after(target).editor.state;
    const to = selection.$from.before(-1);
    if (to >= $from.before(-1) && to < $from.after(-1)) return;
    // A drop inserts an equal node, not the same one.
    const copy = schema.nodeFromJSON($from.node(-1).toJSON());
    tr.deleteRange($from.before(-1), $from.after(-1));
    writer.editor.view.dispatch(tr.insert(tr.mapping.map(to), copy));
  }),
];
