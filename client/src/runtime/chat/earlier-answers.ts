/** In the leading tab, beside all else: answers that an earlier version has applied get their rows (answer-rows.ts). */
import { indexAnswers } from "@skein/shared/device/answer-rows.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../spaces/space-core.ts";

/** Where the disk has refused. */
const againAfterMs = 30_000;

/** Returns what stops it; the next leader goes on from there. Open channels and threads read again at the end. */
export function indexEarlierAnswers(core: SpaceCore): () => void {
  const { device, tag } = core;
  const answered = new Set<DocumentId>();
  let isStopped = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const step = async (): Promise<void> => {
    const { isDone, channels } = await indexAnswers(device.kv, tag);
    device.troubles.storage(`answers ${tag}`, undefined);
    for (const channel of channels) answered.add(channel);
    if (isStopped) return;
    if (isDone) answered.forEach((channel) => core.tellFilled(channel));
    else goOn();
  };
  const goOn = () =>
    void step().catch((error: unknown) => {
      if (isStopped) return;
      device.troubles.storage(`answers ${tag}`, error);
      timer = setTimeout(goOn, againAfterMs);
    });
  goOn();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
