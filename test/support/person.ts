/** Runs the app in this process, with real sockets and no user interface. */
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { nodePlatform } from "@skein/client/node/node-platform.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";

/** Must be the only device in the process, because its locks and channels are process-wide. */
export function openPerson(relay: string, onBug: (error: unknown) => void): Promise<Engine> {
  const origin = relayOrigin(relay);
  if (origin === undefined) throw new Error(`${relay} is no address of a relay`);
  const kv = new MemoryDisk(deviceStores).open();
  const platform = nodePlatform({ kv, relay: origin, newPeerSocket: undefined, isReader: false });
  return openApp({ platform, onBug });
}
