/** Loads leader-retirement.ts once a large workspace has a former member or a revoked device. */
import { formerLogs, retiresReplicas } from "../core/former-logs.ts";
import type { LeaderFeature } from "../core/leader-feature.ts";
import type { RetirementOptions } from "./retirement-delivery.ts";

export function loadRetirement(
  options: RetirementOptions,
  plugIn: (...features: readonly LeaderFeature[]) => void,
): LeaderFeature {
  const { core } = options;
  let isWanted = true;
  const load = async (): Promise<void> => {
    if (!isWanted || !retiresReplicas(core)) return;
    if (formerLogs(core).size === 0 && !core.membership.get().revoked?.length) return;
    // If the download fails, the next connection tries again.
    const loaded = await import("./leader-retirement.ts").catch(() => undefined);
    const start = await loaded?.prepareRetirement(options);
    if (start === undefined || !isWanted) return;
    close();
    plugIn(...start());
  };
  const look = (): void => void load().catch(core.device.onBug);
  const unsubscribe = core.membership.subscribe(look);
  const close = (): void => {
    isWanted = false;
    unsubscribe();
  };
  look();
  return { connected: look, close };
}
