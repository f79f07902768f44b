/** Repeats a step of joining for as long as the relay asks this device to wait. */
import type { InvitePreview, InviteRefusal } from "./invites.ts";
import { Scheduler } from "../../platform/scheduler.ts";

interface RetryOptions {
  /** Ends the waiting. The last refusal is then the result. */
  readonly signal: AbortSignal;
  readonly retriesMax?: number;
  /** Called with the length of each wait, and with undefined after it. */
  readonly onWait?: (waitMs: number | undefined) => void;
}

export async function retryWhileBusy<Result extends string | InvitePreview | InviteRefusal>(
  attempt: () => Promise<Result>,
  { signal, retriesMax = Infinity, onWait }: RetryOptions,
): Promise<Result> {
  for (let retries = 0; ; retries++) {
    const result = await attempt();
    const waitMs =
      typeof result === "object" && result.kind === "refusal" ? result.retryAfterMs : undefined;
    if (waitMs === undefined || retries >= retriesMax || signal.aborted) return result;
    onWait?.(waitMs);
    await new Promise<void>((resolve) => {
      const finish = (): void => {
        cancel();
        signal.removeEventListener("abort", finish);
        resolve();
      };
      const cancel = new Scheduler().after(waitMs, finish);
      signal.addEventListener("abort", finish);
    });
    onWait?.(undefined);
    if (signal.aborted) return result;
  }
}
