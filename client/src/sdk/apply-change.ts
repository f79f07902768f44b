/** Makes a change in a space on behalf of a member who may write. */
import { SkeinError } from "./errors.ts";
import type { SdkSpace } from "./runtime-types.ts";

/** Delays a write until this copy of the device may append to its log. */
export type InTurn = <Result>(write: () => Promise<Result>) => Promise<Result>;

export function checkWritable({ core, name }: SdkSpace): void {
  if (!core.mayWrite)
    throw new SkeinError("read-only", `This device cannot write in "${name.get()}".`);
}

/** Resolves once reads show the change. */
export async function applyChange<Result>(
  space: SdkSpace,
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
