/** Follows a space's storage usage at its relay. */
import { useEffect, useState } from "react";
import type { RelayUsage } from "../../engine/api/relay.ts";
import type { Space } from "../../engine/space.ts";
import { useNow, useShown } from "../../ui/observable.ts";

const refreshMs = 600_000;

/**
 * Queries the relay on connecting, when uploads end or stall, and every ten minutes. Returns
 * undefined until the first reply.
 */
export function useRelayUsage(space: Space, delayMs = 0): RelayUsage | undefined {
  const isConnected = useShown(space.sync, ({ network }) => network.kind === "connected");
  const uploads = useShown(space.sync, ({ sendsFiles, filesStand }) => filesStand ?? sendsFiles);
  const period = Math.floor(useNow(refreshMs) / refreshMs);
  const [known, setKnown] = useState<{ space: Space; usage: RelayUsage }>();
  useEffect(() => {
    if (!isConnected) return undefined;
    let isCurrent = true;
    const show = (usage: RelayUsage): void => {
      if (isCurrent) setKnown({ space, usage });
    };
    const timer = setTimeout(() => {
      space
        .files()
        .then((files) => files.relayUsage())
        .then(show, () => show("unreachable"));
    }, delayMs);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [space, isConnected, uploads, period, delayMs]);
  if (!isConnected) return "unreachable";
  return known?.space === space ? known.usage : undefined;
}
