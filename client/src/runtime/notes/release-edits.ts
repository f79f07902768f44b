/**
 * Deletes a note's retained edits (retained-edits.ts) once they are settled and no further edit needs
 * them (docs/design/concurrent-editing.md). Loads Yjs.
 */
import { covers, seqOf } from "@skein/shared/clock/version-vector.ts";
import {
  deleteRetainedEdits,
  putWait,
  type Wait,
  waitOf,
} from "@skein/shared/device/retained-edit-rows.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { contextsIn } from "@skein/shared/note/edit-context.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { Space } from "../../engine/space.ts";
import { editsOf, headsOf, pairsIn } from "../../model/crossings/edits.ts";
import { Replay } from "../../model/crossings/replay.ts";
import { readMergeInput } from "./merge-input.ts";

export async function releaseEdits(
  { core, notes }: Pick<Space, "core" | "notes">,
  note: DocumentId,
): Promise<void> {
  const { device, tag } = core;
  const store = (wait?: Wait): Promise<void> =>
    device.kv.write([stores.versions], "relaxed", async (tx) =>
      wait ? putWait(tx, tag, note, wait) : deleteRetainedEdits(tx, tag, note),
    );
  // A device without write access settles nothing, and its edits may have been undone.
  if (!core.mayWrite) return store();
  if (!core.catchUp.isInSync.get() || (await device.store.isPartial(tag))) return;
  const head = core.head.get();
  const before = await device.kv.read([stores.versions], (tx) => waitOf(tx, tag, note));
  const seq = before?.seq ?? (await awaitedSeq(core, note));
  if (seq === undefined) return;
  const editors = editorsOf(core);
  const met = editors.filter((replica) => hasMet(core, replica, seq));
  const isDone = met.length === editors.length;
  if (!isDone && met.every((replica) => before?.met.includes(replica))) return;
  // A settlement can itself cross another device's.
  if (!(await notes.crossings.settle(note)) || core.head.get() > head) return;
  await store(isDone ? undefined : { seq, met });
}

/**
 * The last own entry that every editor's device must receive, or 0. Undefined if that is unknown yet.
 * With a single relay, an author who comes later has the base of any edit that was made in sync. An
 * edit that was made apart has an older base, which may exist only here.
 */
async function awaitedSeq(core: SpaceCore, note: DocumentId): Promise<number | undefined> {
  const { catchUp, record, head } = core;
  const isAtOnlyRelay =
    record.get().relays.length <= 1 && [...catchUp.sessions()].some(({ withRelay }) => withRelay);
  if (!isAtOnlyRelay) return head.get();
  if (!catchUp.isCompleteNow || !core.hasApplied(head.get())) return undefined;
  const input = await readMergeInput(core, note);
  if (input === undefined) return undefined;
  const heads = headsOf(editsOf(input, () => contextsIn(new Replay({ ...input, steps: [] }).doc)));
  return pairsIn(heads)
    .flat()
    .reduce(
      (last, { step }) =>
        "id" in step && step.id.replica === core.replica ? Math.max(last, step.id.seq) : last,
      0,
    );
}

const editorsOf = ({ membership }: SpaceCore): readonly ReplicaId[] =>
  [...membership.get().members.values()]
    .flatMap(({ role, hasLeft, replicas }) => (role === "reader" || hasLeft ? [] : replicas))
    .map(({ replica }) => replica);

/** Whether a device has this one's entries up to `seq`, and what it wrote before is here. */
function hasMet(core: SpaceCore, replica: ReplicaId, seq: number): boolean {
  if (seq === 0 || replica === core.replica) return true;
  const clock = core.board.clock(replica);
  return covers(clock, core.log, seq) && covers(core.vector.get(), replica, seqOf(clock, replica));
}
