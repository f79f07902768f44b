/** Reads a note's stored updates, and tells which were made apart. It needs no document. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import {
  type ClockSpan,
  type Deletion,
  joinUpdates,
  resolveUpdate,
  type ResolvedUpdate,
} from "@skein/shared/crdt/engine/yjs-update.ts";
import { prefixOf, type ReplicaId } from "@skein/shared/id/id.ts";
import { mayHaveContext } from "@skein/shared/note/context-tag.ts";
import { areLive, contextIn, type EditContext } from "@skein/shared/note/edit-context.ts";
import * as Y from "yjs";
import type { MergeInput, StateStep, UpdateStep } from "./merge-input.ts";

/** Consecutive edits of one writer, between which it saw nothing that was made apart from it. */
export interface Run {
  /** Undefined for the edits that arrived as one snapshot. */
  readonly replica: ReplicaId | undefined;
  readonly prefix: string;
  /** Undefined if the writer recorded none, as an import does. Such edits never cross. */
  readonly context: EditContext | undefined;
  readonly edits: Edit[];
}

export interface Edit {
  readonly run: Run;
  readonly step: UpdateStep | StateStep;
  readonly resolved?: ResolvedUpdate | undefined;
  /** Its position in the order in which this device applied the edits. */
  readonly number: number;
  readonly lamport: number;
  /** The clocks that it inserted and deleted. `Replay` finds those of a snapshot. */
  insertions: readonly Deletion[];
  deletions: readonly Deletion[];
}

/** A state of the note: whether it includes an edit. */
export type Version = (edit: Edit) => boolean;

/** An edit that does not fit one update fills all but the last to more than this. */
const partBytesMin = 32_768;

const positionsOf = (vector: VersionVector): readonly (readonly [prefix: string, seq: number])[] =>
  Array.from(vector, ([replica, seq]) => [prefixOf(replica), seq]);

/** @param inSnapshot returns the contexts that the snapshot holds. It is called only if needed. */
export function editsOf(
  { steps }: MergeInput,
  inSnapshot: () => ReadonlyMap<number, EditContext>,
): readonly Edit[] {
  const runs = new Map<number, Run>();
  const edits: Edit[] = [];
  const parts = steps.map((step) => ("state" in step ? undefined : partsOf(step)));
  for (const [number, step] of steps.entries()) {
    if ("state" in step) {
      edits.push(stateEdit(step, number, edits));
      continue;
    }
    const { client, id, lamport } = step;
    const resolved = parts[number]?.resolved;
    const span = resolved?.span;
    let run = runs.get(client);
    const context = contextOfEdit(steps, parts, number);
    if (run === undefined || (context !== undefined && context !== run.context)) {
      const known = context ?? (span?.start === 0 ? undefined : inSnapshot().get(client));
      run = { replica: id.replica, prefix: prefixOf(id.replica), context: known, edits: [] };
      runs.set(client, run);
    }
    const insertions = span ? [rangeOf(client, span)] : [];
    const edit = {
      run,
      step,
      resolved,
      number,
      lamport,
      insertions,
      deletions: resolved?.deletions ?? [],
    };
    run.edits.push(edit);
    edits.push(edit);
  }
  return edits;
}

export const rangeOf = (client: number, { start, end }: ClockSpan): Deletion => ({
  client,
  clock: start,
  length: end - start,
});

function stateEdit(step: StateStep, number: number, before: readonly Edit[]): Edit {
  const writer = `state ${number}`;
  const context = {
    writer,
    seen: new Map(positionsOf(step.vector)),
    inView: new Set<string>(),
    inViewSince: 0,
  };
  const run: Run = { replica: undefined, prefix: writer, context, edits: [] };
  const lamport = 1 + before.reduce((most, edit) => Math.max(most, edit.lamport), 0);
  run.edits.push({ run, step, number, lamport, insertions: [], deletions: [] });
  return run.edits[0] as Edit;
}

interface Parts {
  readonly resolved: ResolvedUpdate;
  readonly context: EditContext | undefined;
}

function partsOf({ client, update }: UpdateStep): Parts | undefined {
  const parts = resolveUpdate(update, client);
  if (isMalformed(parts)) return undefined;
  const context = mayHaveContext(parts.structs)
    ? Y.decodeUpdate(joinUpdates(client, [parts]))
        .structs.flatMap((struct) => (struct instanceof Y.Item ? [struct.content] : []))
        .flatMap((content) => (content instanceof Y.ContentAny ? (content.arr as unknown[]) : []))
        .map(contextIn)
        .findLast((each) => each !== undefined)
    : undefined;
  return { resolved: parts, context };
}

/** A large edit has its context in the last of its updates. */
function contextOfEdit(
  steps: MergeInput["steps"],
  parts: readonly (Parts | undefined)[],
  number: number,
): EditContext | undefined {
  const { client } = steps[number] as UpdateStep;
  for (let at = number; at < steps.length; at++) {
    const step = steps[at];
    if (step === undefined || "state" in step || step.client !== client) continue;
    const context = parts[at]?.context;
    if (context !== undefined || step.update.length < partBytesMin) return context;
  }
  return undefined;
}

/** Whether the writer of `later` had `earlier`. An edit follows itself. */
export function follows(later: Edit, earlier: Edit): boolean {
  if (later.number <= earlier.number) return later === earlier;
  const { context, prefix } = later.run;
  if (context === undefined || prefix === earlier.run.prefix) return true;
  if (areLive(context, earlier.run.context)) return true;
  const { step, run } = earlier;
  if (!("state" in step)) return (context.seen.get(run.prefix) ?? 0) >= step.id.seq;
  const has = ([each, seq]: readonly [string, number]): boolean =>
    each === prefix || (context.seen.get(each) ?? 0) >= seq;
  // A snapshot cannot be divided, and a writer who had a part of it may have changed that part.
  return positionsOf(step.firstNew).some(has) || positionsOf(step.vector).every(has);
}

export const areApart = (a: Edit, b: Edit): boolean =>
  !follows(a, b) && !follows(b, a) && a.run.context !== undefined && b.run.context !== undefined;

/** The note as the writer of `head` left it. */
export const versionAt =
  (head: Edit): Version =>
  (edit) =>
    follows(head, edit);

/** Whether a run's writer had the whole snapshot. Otherwise this device lacks the run's base. */
export const startsFrom = ({ context, prefix }: Run, snapshot: VersionVector): boolean =>
  positionsOf(snapshot).every(
    ([each, seq]) =>
      each === prefix || context?.inView.has(each) || (context?.seen.get(each) ?? 0) >= seq,
  );

/** Positive if `a` is later in the total order, on which all devices agree. */
export const totalOrder = (a: Edit, b: Edit): number =>
  a.lamport - b.lamport ||
  Number(a.run.prefix > b.run.prefix) - Number(a.run.prefix < b.run.prefix) ||
  a.number - b.number;

/** The last of `edits` in each run. */
export function headsOf(edits: readonly Edit[]): readonly Edit[] {
  const heads = new Map<Run, Edit>();
  for (let at = 0; at < edits.length; at++) {
    const edit = edits[at] as Edit;
    const next = edits[at + 1];
    if (next?.run === edit.run && next.number > edit.number) continue;
    if (edit.number >= (heads.get(edit.run)?.number ?? 0)) heads.set(edit.run, edit);
  }
  return [...heads.values()];
}

export type Pair = readonly [Edit, Edit];

/** The pairs of `heads` that were made apart. */
export function pairsIn(heads: readonly Edit[]): readonly Pair[] {
  const pairs: Pair[] = [];
  for (const [at, one] of heads.entries())
    for (const other of heads.slice(at + 1)) if (areApart(one, other)) pairs.push([one, other]);
  return pairs;
}

/**
 * The devices whose latest runs cross nothing, however they continue: each has seen every edit, or
 * has its writer in view.
 */
export function inStep(edits: readonly Edit[]): ReadonlySet<ReplicaId> {
  const heads = headsOf(edits);
  const latest = new Map(
    heads.toSorted((a, b) => a.number - b.number).map((head) => [head.run.replica, head]),
  );
  const hasSeenAll = (head: Edit): boolean =>
    heads.every((other) => follows({ ...head, number: Infinity }, other));
  return new Set(
    [...latest].flatMap(([replica, head]) =>
      replica && head.run.context && hasSeenAll(head) ? replica : [],
    ),
  );
}
