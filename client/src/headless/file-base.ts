/**
 * Keeps the base of a note that `skein note get` wrote to a file apart from that of later reads.
 * Otherwise a look at the note would make the file's older text count as the user's changes.
 */
import type { FullSpace } from "../sdk/index.ts";
import { readBase, type Slot, storeBase } from "../sdk/note-base.ts";
import { noteRows } from "../sdk/note-tree.ts";
import { pick } from "../sdk/pick.ts";
import { runtimeOf } from "../sdk/space.ts";

/** Resolves with false if there is no such base. */
async function copyBase(sdk: FullSpace, note: string, from: Slot, to: Slot): Promise<boolean> {
  const { space } = runtimeOf(sdk);
  const { id } = pick("note", await noteRows(space, false), note);
  const base = await readBase(space.core, id, from);
  if (base !== undefined) await storeBase(space.core, id, base, to);
  return base !== undefined;
}

/** Call it after the note was read into a file. */
export async function rememberFileBase(space: FullSpace, note: string): Promise<void> {
  await copyBase(space, note, "base", "file base");
}

/** Runs `update` relative to the version that was last read into a file, if there is one. */
export async function withFileBase(
  space: FullSpace,
  note: string,
  update: () => Promise<void>,
): Promise<void> {
  const hasFileBase = await copyBase(space, note, "file base", "base");
  await update();
  if (hasFileBase) await rememberFileBase(space, note);
}
