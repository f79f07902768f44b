/**
 * Ends waits for changes that the relay will never accept, because this folder is a copy whose log
 * has diverged (forked) from the original too long ago or too often. It also ends those for a relay of
 * another protocol version.
 */
import { limits } from "@skein/shared/protocol/limits.ts";
import { CopyTurns } from "../node/copy-turns.ts";
import type { Engine } from "../engine/engine.ts";
import type { Space } from "../engine/space.ts";
import { SkeinError } from "./errors.ts";
import { blockingError } from "./outdated.ts";

const pollMs = 250;
/** A fork that the relay can still accept is resolved sooner than this. */
const overLimitMsMax = 15_000;

export const strandedAdvice =
  "This folder's changes cannot be sent: it is a copy that is too old to merge. Save them with `skein peer --export`, then join with a new folder and repeat those that are missing.";

/** Like `wait`, but rejects once the changes are known to be unsendable. */
export function unlessUnsendable(app: Engine, space: Space, wait: Promise<void>): Promise<void> {
  const refused = Promise.withResolvers<never>();
  const refuse = (message: string): void => refused.reject(new SkeinError("refused", message));
  let overForMs = 0;
  const timer = setInterval(() => {
    const outdated = blockingError(space.sync.get());
    if (outdated !== undefined) return refused.reject(outdated);
    const isStranded = app.troubles
      .get()
      .some((each) => each.kind === "fork" && each.space === space.tag && each.isStranded === true);
    if (isStranded) return refuse(strandedAdvice);
    overForMs = CopyTurns.of(space.core)?.isOverBranchLimit === true ? overForMs + pollMs : 0;
    if (overForMs < overLimitMsMax) return;
    refuse(
      `This folder's changes cannot be sent: its copies have diverged more than ${limits.branchesMax} times. Join with a new folder and repeat them there.`,
    );
  }, pollMs).unref();
  return Promise.race([wait, refused.promise]).finally(() => clearInterval(timer));
}
