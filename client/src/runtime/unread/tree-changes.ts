/** Finds who added and who trashed notes, in the catalog's history. */
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { sameValue } from "../../platform/observable.ts";
import type { Space } from "../../engine/space.ts";
import { withAuthors } from "../catalog/note-activity.ts";

export interface TreeChange {
  readonly by: MemberId;
  readonly atMs: number;
  /** The Automerge actor and its count of changes. Together they are a row of a version vector. */
  readonly actor: ReplicaId;
  readonly seq: number;
  /** Whether it added several items at once, as an import does. */
  readonly isBulk: boolean;
}

export interface TreeChanges {
  /** The heads after which the changes begin. Undefined if this device lacked some of them. */
  readonly from: readonly string[] | undefined;
  readonly to: readonly string[];
  readonly added: ReadonlyMap<DocumentId, TreeChange>;
  readonly trashed: ReadonlyMap<DocumentId, TreeChange>;
}

const noneSince = (heads: readonly string[]): TreeChanges => ({
  from: heads,
  to: heads,
  added: new Map(),
  trashed: new Map(),
});

/** Other members' changes after `from`. It loads Automerge only if `known` is behind. */
export async function treeChanges(
  { core, catalog }: Space,
  from: readonly string[],
  known: TreeChanges | undefined,
): Promise<TreeChanges> {
  let base = known !== undefined && sameValue(known.from, from) ? known : noneSince(from);
  if (sameValue(base.to, catalog.heads)) return base;
  const engine = await catalog.pulled();
  const isHere = (head: string): boolean => engine.hasChange(head);
  if (!base.to.every(isHere)) base = noneSince(from);
  const here = base.to.filter(isHere);
  const to = engine.view.heads;
  const [added, trashed] = [new Map(base.added), new Map(base.trashed)];
  const gestures = await withAuthors(core, engine.history(Infinity, here));
  for (const { by, timeMs, actor, seq, notes } of gestures.toReversed()) {
    const isBulk = notes.filter(({ isNew }) => isNew).length > 1;
    const change =
      by === undefined || by === core.me
        ? undefined
        : { by, atMs: timeMs, actor: actor as ReplicaId, seq, isBulk };
    for (const { id, isNew, fields } of notes) {
      if (isNew && change !== undefined) added.set(id, change);
      const flag = fields.find(({ name }) => name === "trashed");
      if (flag?.after === true && change !== undefined) trashed.set(id, change);
      else if (flag !== undefined) trashed.delete(id);
    }
  }
  return { from: here.length === base.to.length ? from : undefined, to, added, trashed };
}
