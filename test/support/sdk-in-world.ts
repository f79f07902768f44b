/** The SDK's devices in an `AppWorld`, on the runtime of Node or of `skein/browser`. */
import * as Y from "yjs";
import { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import { documentsFeature } from "@skein/client/runtime/documents/feature.ts";
import { programFeatures } from "@skein/client/runtime/features.ts";
import { baseSpaceFacade } from "@skein/client/sdk/base-space.ts";
import { deviceFacade } from "@skein/client/sdk/device-facade.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import type { FullBrowserSpace } from "@skein/client/sdk/index.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import type { AppWorld, Browser } from "./app-world.ts";

export const runtimes = ["skein", "skein/browser"] as const;

export class SdkInWorld {
  readonly #world: AppWorld;
  readonly #runtime: (typeof runtimes)[number];
  readonly #opened: { close(): Promise<void> }[] = [];

  constructor(world: AppWorld, runtime: (typeof runtimes)[number]) {
    this.#world = world;
    this.#runtime = runtime;
  }

  /** Opens a new device, or another tab of `where`. */
  async open(options: { name?: string; token?: string; relay?: string } = {}, where?: Browser) {
    const browser = where ?? this.#world.browser(`device ${this.#opened.length}`, options.relay);
    const { platform } = browser.page();
    const name = "skein";
    const opening = await platform.openKv({ name, onEnd: () => {}, onBlocked: () => {} });
    if (opening.kind !== "open") throw new Error(opening.detail);
    const [{ kv }, life, relay] = [opening, new Lifetime(), platform.origin as RelayOrigin];
    const onBug = (error: unknown) => void (life.isClosing || this.#world.bugs.push(error));
    const app =
      this.#runtime === "skein"
        ? await openApp({ platform, features: programFeatures, onBug })
        : await Engine.create({ name, platform, kv, relay, onBug, features: [documentsFeature()] });
    if (this.#runtime !== "skein") await app.begin();
    const skein = await deviceFacade<FullBrowserSpace>({
      kv,
      options,
      relay,
      life,
      defaultName: "Anonymous",
      start: async () => app,
      facadeOf(_, space) {
        const documents = documentsFacade(space, life);
        return Object.assign(baseSpaceFacade(app, space, life), documents);
      },
      close: async () => app.close(),
      async erase() {
        app.close();
        browser.disks.clear();
      },
    });
    this.#opened.push(skein);
    return { ...skein, browser, app };
  }

  async end(): Promise<void> {
    for (const skein of this.#opened) await skein.close();
    await this.#world.end();
  }
}

export async function write(space: FullBrowserSpace, text: string): Promise<void> {
  const provider = space.connect("plan", new Y.Doc());
  await provider.whenLoaded;
  provider.doc.getText().insert(provider.doc.getText().length, text);
  await provider.waitFor("saved");
  provider.doc.destroy();
}

/** Reads the device's own copy. */
export async function read(space: FullBrowserSpace): Promise<string> {
  const provider = space.connect("plan", new Y.Doc());
  provider.on("error", () => {});
  await provider.whenLoaded;
  const text = provider.doc.getText().toJSON();
  provider.doc.destroy();
  return text;
}
