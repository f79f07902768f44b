/** Makes a change in a space on behalf of a member who may write. */
import { SkeinError } from "./errors.ts";
import type { Space } from "../engine/space.ts";

/** Delays a write until this copy of the device may append to its log. */
export type InTurn = <Result>(write: () => Promise<Result>) => Promise<Result>;

export function checkWritable({ core, name }: Space): void {
  if (!core.mayWrite)
    throw new SkeinError("read-only", `This device cannot write in "${name.get()}".`);
}

/** Resolves once reads show the change. */
export async function applyChange<Result>(
  space: Space,
  inTurn: InTurn,
  write: () => Promise<Result>,
): Promise<Result> {
  await space.core.ready;
  const result = await inTurn(() => {
    checkWritable(space);
    return write();
  });
  await space.core.untilApplied(space.core.head.get());
  return result;
}
