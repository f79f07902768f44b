/**
 * Recognises a file that the user moved here from the directory of an audience with other readers.
 * Its note must move as in the app, or the original would stay readable in their trash.
 */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { narrows } from "../../runtime/audiences/successors.ts";
import type { Space } from "../../engine/space.ts";
import { when } from "../../sdk/lifetime.ts";
import type { Context } from "./context.ts";
import { Disk } from "./disk.ts";
import { locateFiles } from "./locate.ts";
import type { NoteRecord } from "./records.ts";
import { rootsOf } from "./state.ts";

export interface Original {
  readonly space: Space;
  readonly record: NoteRecord;
}

/** @param texts the new files, by path. */
export async function findOriginals(
  { app, space: here, listing }: Context,
  kv: Kv,
  texts: ReadonlyMap<string, string>,
): Promise<Map<string, Original>> {
  const found = new Map<string, Original>();
  const whole = here.within && app.space(here.within);
  if (!whole || texts.size === 0) return found;
  const files = new Map([...listing.files].filter(([path]) => texts.has(path)));
  const audiences = whole.audiences.get().flatMap(({ space }) => app.space(space.tag) ?? []);
  for (const space of [whole, ...audiences]) {
    if (space === here || !narrows(space, here) || !space.core.mayWrite) continue;
    for (const [root, all] of await rootsOf(kv, space.tag)) {
      const records = all.filter((record) => hasLeft(space, new Disk(root), record));
      // A wrong guess by text must not show a conversation's history to other readers.
      const guessable = space === whole ? records.filter(({ gone }) => gone) : [];
      const alike = locateFiles(guessable, { ...listing, files }, texts);
      const byIdentity = Map.groupBy(files.keys(), (path) => files.get(path)?.identity);
      const sharing = Map.groupBy(all, ({ identity }) => identity);
      for (const record of records) {
        // All files on some network drives share an identity.
        const same =
          sharing.get(record.identity)?.length === 1 ? byIdentity.get(record.identity) : undefined;
        const path = same?.length === 1 ? same[0] : alike.get(record.id);
        if (path !== undefined && files.delete(path)) found.set(path, { space, record });
      }
    }
  }
  return found;
}

/** Resolves once the owners have been asked to erase the original. */
export async function untilRetired(
  { space, record }: Original,
  signal: AbortSignal,
): Promise<void> {
  const { core } = space;
  await core.untilApplied(core.head.get());
  await when(core.rules.deletions.moves, () => lastStep(space, record.id) !== "move", signal);
  const head = core.head.get();
  await when(core.sent, ({ sentTo }) => sentTo >= head, signal);
}

const lastStep = ({ core }: Space, id: DocumentId): string | undefined =>
  core.rules.deletions.moves.get().findLast(({ original }) => original === id)?.step;

/** Whether the user took the file away, and its note has not moved yet. */
function hasLeft(space: Space, disk: Disk, record: NoteRecord): boolean {
  const { id, path, base, gone, outgoing } = record;
  if (base === undefined || outgoing || gone === "trashed") return false;
  const tree = space.catalog.tree.get();
  if (tree.get(id) === undefined || (lastStep(space, id) ?? "withdraw") !== "withdraw")
    return false;
  return gone ? tree.is("trashed", id) : disk.info(path) === undefined;
}
