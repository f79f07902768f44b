/** Runs the app in this process, with real sockets and no user interface. */
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { nodePlatform } from "@skein/client/node/node-platform.ts";
import { type LiveApp, openApp } from "@skein/client/runtime/compose/app.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";

/** Must be the only device in the process, because its locks and channels are process-wide. */
export function openPerson(relay: string, onBug: (error: unknown) => void): Promise<LiveApp> {
  const origin = relayOrigin(relay);
  if (origin === undefined) throw new Error(`${relay} is no address of a relay`);
  const kv = new MemoryDisk(deviceStores).open();
  const platform = nodePlatform({ kv, relay: origin, newPeerSocket: undefined, isReader: false });
  return openApp({ platform, onBug });
}
