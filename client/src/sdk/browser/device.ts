/** Opens a device's IndexedDB database, and runs the engine on it once its relay is known. */
import type { Kv } from "@skein/shared/device/kv.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import { pagePlatform } from "../../engine/core/page-platform.ts";
import { Engine } from "../../engine/engine.ts";
import { documentsFeature } from "../../runtime/documents/feature.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import { SkeinError } from "../errors.ts";
import { hostPage } from "./page.ts";
import type { BrowserOptions } from "./types.ts";
import { checkOrigin } from "../origin-check.ts";
import { outdatedProblem } from "../outdated.ts";
import { reportProblems } from "../report-problems.ts";
import { eraseStorage, marksUnless } from "./erase-storage.ts";

interface BrowserDevice {
  readonly kv: Kv;
  /** Only the first call counts. @param relay for new spaces. */
  readonly start: (relay: RelayOrigin) => Promise<Engine>;
  readonly checkRelay: (relay: RelayOrigin) => Promise<void>;
  readonly close: () => Promise<void>;
  readonly erase: () => Promise<void>;
}

export async function openBrowserDevice(options: BrowserOptions): Promise<BrowserDevice> {
  // oxlint-disable-next-line no-console -- The default must not look like an uncaught error.
  const { data, relayOnly, persist = true, onError = console.error } = options;
  // The app's names have no colon. Lock names append to this one after a slash.
  const name = `skein:${encodeURIComponent(data.toWellFormed())}`;
  const page = hostPage();
  const ofPage = pagePlatform(page);
  let app: Engine | undefined;
  let starting: Promise<Engine> | undefined;
  let isClosed = false;
  let isErased = false;
  const opening = await ofPage.openKv({
    name,
    onEnd(end) {
      isErased ||= end === "erased";
      app?.databaseEnded(end);
    },
    onLost: (reopened) => app?.databaseLost(reopened),
    isIntact: async (kv) => app?.ownsDatabase(kv) ?? true,
    onBlocked: () => {},
  });
  if (opening.kind !== "open")
    throw new SkeinError("storage", `IndexedDB cannot open "${name}": ${opening.detail}`);
  const { kv } = opening;
  // A page in the back/forward cache has released its database and missed the other tabs' messages.
  const stopReloading = page.onRestored.on(() => location.reload());
  const onBug = (error: unknown): void => {
    // Closing interrupts background reads by closing the database under them.
    if (!isClosed) queueMicrotask(() => onError(error));
  };

  const erase = (): Promise<void> => {
    isErased = true;
    return eraseStorage(name, ofPage.marks);
  };
  const close = async (): Promise<void> => {
    await Promise.allSettled([starting]);
    isClosed = true;
    stopReloading();
    (app ?? kv).close();
  };

  const start = async (relay: RelayOrigin): Promise<Engine> => {
    const platform = {
      ...ofPage,
      marks: ofPage.marks && marksUnless(() => isErased, ofPage.marks),
      origin: relay,
      replica: undefined,
      // It shows no chat, so the ticks of messages must not wait for it. Documents ignore traits.
      traits: ["send-only"] as const,
      // A program that passes a DocHandle has initialised its Automerge.
      loadAutomerge: async (): Promise<void> => {},
      loadNotifications: undefined,
    };
    // It starts no worker for cryptography, because a worker's URL would need the bundler's help.
    const features = [documentsFeature(erase)];
    app = await Engine.create({ name, platform, features, kv, relay, onBug });
    if (persist) {
      const stop = app.me.subscribe(() => {
        stop();
        platform.storage.persist().catch(() => {});
      });
    }
    reportProblems(app.troubles, errorOf, onBug);
    if (relayOnly !== undefined) await app.setRelayOnly(relayOnly);
    await app.begin();
    checkOrigin(platform, relay).catch(onBug);
    return app;
  };

  return {
    kv,
    start: (relay) => (starting ??= start(relay)),
    checkRelay: (relay) => checkOrigin(ofPage, relay),
    close,
    erase: () => close().then(erase),
  };
}

const storageProblems: Partial<Record<Trouble["kind"], string>> = {
  "storage full": "The browser's storage is full.",
  "storage evicted": "The browser or another tab has erased this device's database.",
  "update needed": "A newer version of Skein uses this database. Reload the page.",
};

function errorOf(trouble: Trouble): SkeinError | undefined {
  if (trouble.kind === "token needed")
    return new SkeinError("refused", `${trouble.relay} accepts new spaces only with a \`token\`.`);
  if (trouble.kind === "fork" && trouble.isStranded === true)
    return new SkeinError("refused", "This database is a copy that is too old to send changes.");
  if (trouble.kind === "not loaded")
    return new SkeinError("unreachable", "A part of Skein failed to load.");
  const message =
    trouble.kind === "storage failed"
      ? `IndexedDB failed: ${trouble.detail}`
      : storageProblems[trouble.kind];
  return message === undefined ? outdatedProblem(trouble) : new SkeinError("storage", message);
}
