/**
 * Writes to the log what only the first catalog holds, before that is erased. An owner does this for
 * the whole catalog. Other devices then find only the changes that had not reached that owner.
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { readChange } from "@skein/shared/crdt/engine/automerge-change.ts";
import type { DocumentState } from "@skein/shared/device/tail-rows.ts";
import { authoredChanges } from "@skein/shared/read-models/authored-updates.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { appendFields, convertedFields, fieldsIn, newFieldStore } from "./stored-fields.ts";

/**
 * @param covered if given, only this device's later changes are written. It is then behind, and may
 * have the titles of notes that were deleted meanwhile.
 */
export async function carryOver(core: SpaceCore, covered?: VersionVector): Promise<void> {
  const { device, tag, documents } = core;
  if (!core.mayWrite) return;
  const first = await device.models.document(tag, documents.firstCatalog);
  if (first.snapshot === undefined && first.updates.length === 0) return;
  await device.platform.loadAutomerge();
  const changes = covered && ownChangesAfter(core, first, seqOf(covered, core.log));
  if (changes?.size === 0) return;
  const stored = newFieldStore(core);
  const { updates } = await device.models.document(tag, documents.catalogFields);
  for (const fields of fieldsIn(updates)) stored.add(fields);
  const erased = core.rules.deletions.erased.get();
  const missing = convertedFields(core, first, changes)
    .filter(({ group, item }) => group !== "texts" || !erased.has(item))
    .map((fields) => stored.missing(fields));
  await appendFields(core, missing);
}

/** The changes' hashes. Undefined if compaction has merged some of them with the others. */
function ownChangesAfter(
  { device, documents, replica }: SpaceCore,
  { snapshot, updates }: DocumentState,
  seq: number,
): Set<string> | undefined {
  if (snapshot !== undefined && seqOf(snapshot.vector, replica) > seq) return undefined;
  const own = updates.filter(({ id }) => id.replica === replica && id.seq > seq);
  return new Set(
    authoredChanges(device.suite, documents.firstCatalog, own)
      .map(({ change }) => readChange(change))
      .flatMap((read) => (isMalformed(read) ? [] : [read.hash])),
  );
}
