/**
 * A background migration that adds replies ("answers") stored by an older version to the index from
 * which threads are read. It runs in the leader tab, the one that syncs.
 */
import { indexReplies } from "@skein/shared/read-models/reply-indexing.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";

const retryAfterMs = 30_000;

/** Tells open views to reload. Returns a function that stops indexing; the next leader resumes. */
export function indexEarlierAnswers(core: SpaceCore): () => void {
  const { device, tag } = core;
  const report = (error: unknown) => device.troubles.storage(`answers ${tag}`, error);
  let isStopped = false;
  const retry = device.scheduler.timer();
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
      retry.start(retryAfterMs, runStep);
    });
  runStep();
  return () => {
    isStopped = true;
    retry.cancel();
    report(undefined);
  };
}
