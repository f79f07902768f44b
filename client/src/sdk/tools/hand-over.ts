/** Passes the primary owner's role on before they leave, because nobody else could. */
import { handOverToSenior } from "../../engine/keys/ownership-changes.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { checkMayManage } from "./recovery.ts";
import { isRemoved, poll } from "./waits.ts";

const isAlone = ({ members }: Space): boolean => members.get().every(({ isMe }) => isMe);

/** A hand-over needs a connection. Waiting for it here holds up no other write. */
export async function untilMayHandOver(space: Space, signal: AbortSignal): Promise<void> {
  const { core } = space;
  await poll(() => isAlone(space) || isRemoved(core) || core.catchUp.isInSync.get(), signal);
}

export async function handOver(
  app: Engine,
  space: Space,
  words: string | undefined,
): Promise<void> {
  if (isAlone(space)) return;
  await checkMayManage(app, words);
  await handOverToSenior(space.core, words);
}
