/**
 * A background migration in the leader tab. It adds chat replies ("answers") that an older version
 * stored to the index from which threads are read (answer-rows.ts).
 */
import { indexReplies } from "@skein/shared/device/answer-rows.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** The delay before retrying after a storage error. */
const retryAfterMs = 30_000;

/**
 * Returns a function that stops indexing; the next leader resumes it. Open channels and threads are
 * told to reload.
 */
export function indexEarlierAnswers(core: SpaceCore): () => void {
  const { device, tag } = core;
  const report = (error: unknown) => device.troubles.storage(`answers ${tag}`, error);
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const step = async (): Promise<void> => {
    const { isDone, channels } = await indexReplies(device.kv, tag);
    if (isStopped) return;
    report(undefined);
    for (const channel of channels) core.tellFilled(channel);
    if (!isDone) runStep();
  };
  const runStep = () =>
    void step().catch((error: unknown) => {
      if (isStopped) return;
      report(error);
      timer = setTimeout(runStep, retryAfterMs);
    });
  runStep();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    report(undefined);
  };
}
