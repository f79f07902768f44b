/** Checks the page's environment, and builds the objects that `skein/browser` returns. */
import { baseSpaceFacade } from "../base-space.ts";
import { baseDeviceSignatures, baseSpaceSignatures, checkOptions, withChecks } from "../checks.ts";
import { deviceFacade, givenRelay } from "../device-facade.ts";
import { documentsFacade } from "../documents.ts";
import { commitBackups } from "../documents/edit-backup.ts";
import { SkeinError } from "../errors.ts";
import { Lifetime } from "../lifetime.ts";
import { openBrowserDevice } from "./device.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import type { FullBrowserSkein, FullBrowserSpace } from "../types.ts";
import type { BrowserOptions } from "./types.ts";
import { checkJoined, spacesOf } from "../joined-spaces.ts";

export async function openInBrowser(unchecked: BrowserOptions): Promise<FullBrowserSkein> {
  const options = checkOptions(unchecked, "a name for the database");
  const relay = givenRelay(options.relay);
  checkEnvironment();
  const device = await openBrowserDevice(options);
  const life = new Lifetime();
  const facade = await deviceFacade<FullBrowserSpace>({
    ...device,
    options,
    relay,
    life,
    defaultName: "Anonymous",
    async start(origin) {
      const app = await device.start(origin);
      for (const space of spacesOf(app)) {
        // `sync` and `close` wait for it. Opening must not, because the disk may be full.
        const committed = commitBackups(space);
        life.buffers.add({ flush: () => committed, destroy() {} });
      }
      return app;
    },
    facadeOf: (app, space) => spaceFacade(app, space, life),
    whileJoining: (app, task, signal) => app.whileJoining(task, signal),
  });
  return withChecks(facade, baseDeviceSignatures);
}

function spaceFacade(app: Engine, space: Space, life: Lifetime): FullBrowserSpace {
  const facade = Object.assign(baseSpaceFacade(app, space, life), documentsFacade(space, life));
  return withChecks(facade, baseSpaceSignatures, (method) => checkJoined(space, method));
}

function checkEnvironment(): void {
  let missing: string | undefined;
  if (typeof document === "undefined")
    missing = 'a web page. Call openSkein after the page has loaded, or import "skein" in Node';
  else if (!globalThis.isSecureContext)
    missing = "a secure context. Serve the page over HTTPS or from localhost";
  else if (!globalThis.indexedDB) missing = "IndexedDB, which this browser has turned off";
  else if (!navigator.locks) missing = "Web Locks, which this browser lacks";
  if (missing !== undefined) throw new SkeinError("storage", `skein/browser needs ${missing}.`);
}
