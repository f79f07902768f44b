/** Pages that run the engine of `skein/browser` in an `AppWorld`. */
import { setTimeout as sleep } from "node:timers/promises";
import * as Y from "yjs";
import { documentsFeature } from "@skein/client/runtime/documents/feature.ts";
import { Engine } from "@skein/client/engine/engine.ts";
import { baseSpaceFacade } from "@skein/client/sdk/base-space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import type { AppWorld, Browser, RelayHost } from "./app-world.ts";
import { serveStorage } from "./relay-storage-routes.ts";

export type DocumentPage = Awaited<ReturnType<DocumentPages["open"]>>;

export class DocumentPages {
  readonly world: AppWorld;
  readonly relay: RelayHost;
  readonly #browsers = new Map<string, Browser>();
  readonly #open = new Set<() => void>();

  constructor(world: AppWorld) {
    this.world = world;
    this.relay = world.relay();
    serveStorage(world, this.relay);
  }

  /** A member's first page creates the space, or joins it with `invite`. */
  async open(member: string, invite?: string) {
    const browser = this.#browsers.get(member) ?? this.world.browser(member);
    this.#browsers.set(member, browser);
    const { platform, leaving, pageEnded } = browser.page();
    const name = "documents";
    const opened = await platform.openKv({ name, onEnd: () => {}, onBlocked: () => {} });
    if (opened.kind !== "open") throw new Error(opened.detail);
    const onBug = (error: unknown) => this.#open.has(crash) && this.world.bugs.push(error);
    const relay = this.relay.origin as RelayOrigin;
    const parts = { name, platform, kv: opened.kv, relay, onBug };
    const app = await Engine.create({ ...parts, features: [documentsFeature()] });
    const life = new Lifetime();
    /** Nothing more is written. */
    const crash = (): void => {
      this.#open.delete(crash);
      app.close();
      for (const buffer of life.buffers) buffer.destroy();
      pageEnded.resolve();
    };
    this.#open.add(crash);
    await app.begin();
    if (app.me.get() === undefined) await app.introduce(member);
    const tag =
      app.spaces.get()[0]?.tag ?? (await (invite ? app.join(invite) : app.createSpace("Studio")));
    const host = typeof tag === "string" ? app.space(tag) : undefined;
    if (host === undefined) throw new Error("The space did not open.");
    const space = Object.assign(baseSpaceFacade(app, host, life), documentsFacade(host, life));
    if (invite) await space.sync();
    return {
      browser,
      host,
      space,
      crash,
      /** Only `localStorage` is still written. */
      navigateAway() {
        for (const listener of leaving) listener();
        crash();
      },
      edit(document = "plan", doc = new Y.Doc()) {
        const provider = space.connect(document, doc);
        const errors: string[] = [];
        provider.on("error", ({ code }) => errors.push(code));
        return { doc, provider, errors, text: doc.getText() };
      },
    };
  }

  /** Ana owns a space that Ben has joined. */
  async pair(role: "editor" | "reader" = "editor") {
    const ana = await this.open("Ana");
    const ben = await this.open("Ben", await ana.space.invite({ role }));
    await settle();
    return { ana, ben };
  }

  end(): Promise<void> {
    for (const crash of this.#open) crash();
    return this.world.end();
  }
}

/** On virtual time, this lets all connected pages save and sync. */
export const settle = (): Promise<void> => sleep(2_000);
