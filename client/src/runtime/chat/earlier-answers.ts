/**
 * A background migration in the leader tab. It adds replies that an older version applied to the
 * reply index (answer-rows.ts).
 */
import { indexAnswers } from "@skein/shared/device/answer-rows.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** The delay before retrying after a storage error. */
const againAfterMs = 30_000;

/**
 * Returns a function that stops indexing; the next leader resumes it. Open channels and threads are
 * told to reload.
 */
export function indexEarlierAnswers(core: SpaceCore): () => void {
  const { device, tag } = core;
  const tell = (error: unknown) => device.troubles.storage(`answers ${tag}`, error);
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const step = async (): Promise<void> => {
    const { isDone, channels } = await indexAnswers(device.kv, tag);
    if (isStopped) return;
    tell(undefined);
    for (const channel of channels) core.tellFilled(channel);
    if (!isDone) goOn();
  };
  const goOn = () =>
    void step().catch((error: unknown) => {
      if (isStopped) return;
      tell(error);
      timer = setTimeout(goOn, againAfterMs);
    });
  goOn();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    tell(undefined);
  };
}
