/** Keeps one view of a list current. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { t } from "../../language/t.ts";
import type { CellCache } from "../../model/lists/cell-cache.ts";
import type { Definition, View } from "../../model/lists/list.ts";
import type { Notes } from "../../model/lists/note-scope.ts";
import { ViewQuery } from "../../model/lists/view-query.ts";
import { Cell, derived, nested, type Observable } from "../../platform/observable.ts";
import type { NoteIndex } from "../tasks/note-index.ts";
import type { ListSource, ViewOptions, ViewState } from "./api.ts";
import type { ListReader } from "./list-reader.ts";

/** How often a view that mentions `now()` or `today()` is computed again. */
const clockEveryMs = 60_000;

export interface ListContext {
  readonly space: Space;
  readonly index: NoteIndex;
  readonly reader: ListReader;
  readonly cells: Observable<CellCache>;
  /** Changes with anything that `reader` returns. */
  readonly changes: Observable<unknown>;
}

const mentionsEditTime = (definition: Definition): boolean =>
  JSON.stringify([definition, ...definition.formulas.values()]).includes("mtime");

export function watchView(
  { space, index, reader, cells, changes }: ListContext,
  source: ListSource,
  options: ViewOptions = {},
): Observable<ViewState> {
  const { scheduler, env } = space.core.device;
  const found = derived(
    [changes],
    () => reader.find(source),
    (a, b) =>
      typeof a === "string" || typeof b === "string"
        ? a === b
        : a.definition === b.definition && a.view === b.view && a.source.note === b.source.note,
  );
  const prepared = derived([found], (block) => {
    if (typeof block === "string") return block;
    index.prefer(block.source.note);
    const { definition } = block;
    const withId = (id: string | undefined) => definition.views.find((view) => view.id === id);
    const saved = withId(options.view) ?? withId(block.view) ?? definition.views[0];
    if (saved === undefined) return "invalid";
    const view: View = { ...saved, ...options.unsaved };
    const query = new ViewQuery(definition, view, options.search);
    return { ...block, query, usesEditTimes: mentionsEditTime({ ...definition, views: [view] }) };
  });
  const times = nested(prepared, (each) =>
    typeof each !== "string" && each.usesEditTimes ? space.notes.times : undefined,
  );
  const minute = new Cell(0);
  const state = derived(
    [prepared, cells, times, changes, minute],
    (block, cache, changedMs): ViewState => {
      const indexState = index.status.get().state;
      if (indexState === "failed") return { kind: "failed" };
      if (block === "invalid")
        return {
          kind: block,
          reason: t("The settings of this view are not valid YAML, or are too long."),
        };
      if (block === "reading") return { kind: block };
      if (block === "missing") {
        const own = reader.definitionOf(source);
        return { kind: block, embeds: typeof own === "string" ? undefined : own.embeds };
      }
      const {
        definition,
        query,
        source: { note },
      } = block;
      const root = reader.rootOf(note, definition.root);
      const { rows, isComplete } = definition.isList
        ? reader.rowsOf(note)
        : reader.notesWithin(root);
      const tree = space.catalog.tree.get();
      const notes: Notes = {
        tree,
        cells: cache,
        nowMs: env.clock.now(),
        rowOf(id: DocumentId) {
          const entry = tree.get(id);
          return entry && reader.rowOf(entry);
        },
        linksOf: (id) => reader.factsOf(id)?.links ?? [],
        changedMs: (id) => changedMs?.get(id),
      };
      const result = query.run(rows, notes, { host: source.note, root });
      return {
        ...result,
        kind: "shown",
        source: block.source,
        list: definition.isList ? note : undefined,
        definition: query.definition,
        roster: cache.roster,
        isComplete: isComplete && indexState !== "reading",
      };
    },
  );
  index.prefer(source.note);
  return index.keptCurrent({
    get: () => state.get(),
    subscribe(listener) {
      const timer = scheduler.timer();
      const tick = (): void => {
        const block = prepared.get();
        if (typeof block !== "string" && block.query.usesClock) minute.set(minute.get() + 1);
        timer.start(clockEveryMs, tick);
      };
      timer.start(clockEveryMs, tick);
      const stop = state.subscribe(listener);
      return () => {
        timer.cancel();
        stop();
      };
    },
  });
}
