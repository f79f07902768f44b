/** The Web Lock that a tab shares while it may send this device's entries (handing.ts). */
import type { SpaceCore } from "../../engine/core/space-core.ts";

export const handingLock = ({ device, tag }: SpaceCore): string => `${device.name}/handing/${tag}`;

/**
 * Runs `body` while no tab of this device is sending or can start to. Resolves with undefined if
 * one may be sending. Concurrent callers queue, so that one cancellation is not mistaken for
 * sending by another.
 * @param options with `ifAvailable`, it gives up instead of queueing.
 */
export const whileNotSending = <T>(
  core: SpaceCore,
  body: () => Promise<T>,
  options: { readonly ifAvailable?: boolean } = {},
): Promise<T | undefined> => {
  const { locks } = core.device.platform;
  const name = handingLock(core);
  return locks.request(`${name}/away`, options, (turn) =>
    turn === null
      ? undefined
      : locks.request(name, { ifAvailable: true }, (lock) => (lock === null ? undefined : body())),
  );
};
