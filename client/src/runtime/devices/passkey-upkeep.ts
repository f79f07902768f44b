/**
 * In the leader tab, compares the user's passkeys with the relay after each connection. A relay
 * that was wiped or restored from a backup lacks a passkey, or still serves one that has ended.
 */
import { passkeyPrefix } from "../../engine/api/passkeys.ts";
import { listedPasskeys, publishPasskey } from "../../engine/devices/passkey-list.ts";
import type { Engine } from "../../engine/engine.ts";
import { derived, nested } from "../../platform/observable.ts";
import { relayName } from "../../transport/address.ts";

/** The check opens a socket of its own, which should not add to a restarted relay's first load. */
const checkAfterMs = 5_000;

export function keepPasskeys({ device, held, link }: Engine): { close(): void } {
  const check = device.scheduler.retrying(async () => {
    const personal = held.personal.get();
    if (personal?.core.mayWrite !== true || versions.get() === "") return true;
    let isDone = true;
    for (const { id, credential, ending } of listedPasskeys(personal)) {
      if (ending !== undefined) await device.lock.removePasskey(credential);
      if (!isConnected.get() || !(await publishPasskey(personal, id))) isDone = false;
    }
    return isDone;
  });
  const isConnected = derived([held.personal, link.status], (personal, { spaces }) => {
    const network = personal && spaces.get(personal.core.tag)?.network;
    return network?.kind === "connected" && network.relay === relayName(device.relay);
  });
  const settingsChanged = nested(held.personal, (personal) => personal?.changed);
  const versions = derived([held.personal, settingsChanged], (personal) =>
    (personal?.keysWritten() ?? [])
      .filter((key) => key.startsWith(passkeyPrefix))
      .map((key) => personal?.versionOf(key))
      .join(),
  );
  const timer = device.scheduler.timer();
  const schedule = (): void => {
    if (isConnected.get() && versions.get() !== "") timer.start(checkAfterMs, check.request);
  };
  const stops = [isConnected.subscribe(schedule), versions.subscribe(schedule)];
  schedule();
  return {
    close() {
      for (const stop of stops) stop();
      timer.cancel();
      check.close();
    },
  };
}
