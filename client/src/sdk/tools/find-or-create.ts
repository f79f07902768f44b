/** Finds a space by name, or creates it once, however many calls and tabs ask. */
import { usesRecovery } from "../../engine/devices/recovery-use.ts";
import { fetchConnectionReport } from "../../transport/relay-reports.ts";
import type { FullBrowserSpace } from "../types.ts";
import { spacesOf } from "../joined-spaces.ts";
import { fold } from "../pick.ts";
import type { Engine } from "../../engine/engine.ts";
import type { DeviceContext } from "./context.ts";
import { exclusively, personalOf, untilArrived, untilListed } from "./personal-space.ts";
import { unreachable } from "./relay-wait.ts";
import { isRemoved } from "./waits.ts";

export async function findOrCreateSpace<Space extends FullBrowserSpace>(
  { start, facade, options: defaults }: DeviceContext<Space>,
  name: string,
  options: { readonly signal: AbortSignal; readonly token?: string },
): Promise<Space> {
  const { signal, token = defaults.token } = options;
  const app = await start();
  // Waiting for the relay happens outside the lock, so that it delays no call that can work offline.
  const mustAsk = await exclusively(app, signal, async () => {
    if (app.me.get() !== undefined) await personalOf(app);
    return usesRecovery(app.held.personal.get()) && oldestNamed(app, name) === undefined;
  });
  if (mustAsk) await untilArrived(app, signal);
  return exclusively(app, signal, async () => {
    const found = oldestNamed(app, name);
    if (found !== undefined) return facade.space(found);
    // With a token, `createSpace` waits for the relay without a limit.
    const { platform, relay } = app.device;
    if (token !== undefined && (await fetchConnectionReport(platform, relay)) === "unreachable")
      throw unreachable(relay);
    const created = await facade.createSpace(name, options);
    const space = spacesOf(app).find(({ tag }) => tag === created.id);
    if (space !== undefined) await untilListed(app, space, signal);
    return created;
  });
}

/** All of a person's devices agree on the order, and a space that is joined later never wins. */
function oldestNamed(app: Engine, name: string): string | undefined {
  return spacesOf(app)
    .filter((space) => fold(space.name.get()) === fold(name) && !isRemoved(space.core))
    .map(({ tag, core }) => ({ tag, sinceMs: core.record.get().sinceMs }))
    .toSorted((a, b) => a.sinceMs - b.sinceMs || (a.tag < b.tag ? -1 : 1))[0]?.tag;
}
