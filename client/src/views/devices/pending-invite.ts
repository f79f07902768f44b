/** Decides whether the invite that someone opened still matters after their own spaces have returned. */
import type { Engine } from "../../engine/engine.ts";
import { isTransientRefusal } from "../../engine/api/refusal-text.ts";
import { until } from "../../platform/observable.ts";

/** A space may wait for a member's device. Offering the invite too early does no harm. */
const arrivalMsMax = 10_000;

/** False if the invite leads to a space that the user is in, or can never be used again. */
export async function isInvitePending(app: Engine, link: string): Promise<boolean> {
  // A space recognises its own invites only once its membership has arrived.
  const arrivals = app.spaces.get().map(async ({ tag }) => {
    const sync = app.space(tag)?.sync;
    if (sync !== undefined) await until(sync, () => sync.get().equal && !sync.get().isArriving);
  });
  await Promise.race([
    Promise.all(arrivals),
    new Promise((resolve) => setTimeout(resolve, arrivalMsMax)),
  ]);
  const result = await app.readInvite(link).catch(() => undefined);
  if (result === undefined) return true;
  return result.kind === "refusal" ? isTransientRefusal(result) : result.mine === undefined;
}
