/** The errors for a relay that speaks another protocol version. */
import type { OutdatedSide } from "@skein/shared/protocol/version.ts";
import type { Trouble } from "../engine/api/trouble.ts";
import type { Network, SyncState } from "../engine/api/sync.ts";
import { SkeinError } from "./errors.ts";

export const outdatedError = (side: OutdatedSide, relay: string): SkeinError =>
  side === "local"
    ? new SkeinError(
        "device-outdated",
        `${relay} runs a newer version of Skein. Update the skein package of this program. Its data is kept.`,
      )
    : new SkeinError(
        "relay-outdated",
        `${relay} runs an older version of Skein. Ask its operator to update it. This device keeps its data.`,
      );

export const outdatedErrorOf = (network: Network | undefined): SkeinError | undefined =>
  network?.kind === "waiting" && network.outdated !== undefined
    ? outdatedError(network.outdated, network.relay)
    : undefined;

/** Such a relay ends a wait for delivery, unless a direct connection can still satisfy it. */
export const blockingError = ({ network, devicesDirect }: SyncState): SkeinError | undefined =>
  devicesDirect === 0 ? outdatedErrorOf(network) : undefined;

export function outdatedProblem(trouble: Trouble): SkeinError | undefined {
  if (trouble.kind === "app outdated") return outdatedError("local", trouble.relay);
  return trouble.kind === "relay outdated" ? outdatedError("remote", trouble.relay) : undefined;
}

export const isOutdatedError = (error: unknown): error is SkeinError =>
  error instanceof SkeinError &&
  (error.code === "device-outdated" || error.code === "relay-outdated");
