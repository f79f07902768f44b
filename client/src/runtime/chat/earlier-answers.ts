/** In the leading tab, beside all else: answers that an earlier version has applied get their rows (answer-rows.ts). */
import { indexAnswers } from "@skein/shared/device/answer-rows.ts";
import type { SpaceCore } from "../core/space-core.ts";

/** Where the disk has refused. */
const againAfterMs = 30_000;

/** Returns what stops it; the next leader goes on from there. Open channels and threads read again. */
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
