/** Passes the primary owner's role on before they leave, because nobody else could. */
import { handOverToSenior } from "../../engine/keys/ownership-changes.ts";
import type { SdkApp, SdkSpace } from "../runtime-types.ts";
import { checkMayManage } from "./recovery.ts";
import { isRemoved, poll } from "./waits.ts";

const isAlone = ({ members }: SdkSpace): boolean => members.get().every(({ isMe }) => isMe);

/** A hand-over needs a connection. Waiting for it here holds up no other write. */
export async function untilMayHandOver(space: SdkSpace, signal: AbortSignal): Promise<void> {
  const { core } = space;
  await poll(() => isAlone(space) || isRemoved(core) || core.catchUp.isInSync.get(), signal);
}

export async function handOver(
  app: SdkApp,
  space: SdkSpace,
  words: string | undefined,
): Promise<void> {
  if (isAlone(space)) return;
  await checkMayManage(app, words);
  await handOverToSenior(space.core, words);
}
