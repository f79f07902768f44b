/** A member's app in Node, with its database in a file and a count of what it downloads. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { nodePlatform } from "@skein/client/node/node-platform.ts";
import { createTables, SqliteDisk } from "@skein/client/node/sqlite-kv.ts";
import { type AppOptions, openApp } from "@skein/client/runtime/open-app.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { Platform } from "@skein/client/engine/core/device.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { layouts } from "@skein/shared/protocol/frames.ts";
import { prefixed } from "../../support/app-browser.ts";
import { spaceOf } from "../chat/history.ts";
import { required } from "./club-history.ts";

const [quietBytes, quietMs] = [2_000, 8_000];

export class ClubDevice implements AsyncDisposable {
  readonly disk: SqliteDisk;
  bytes = 0;
  registerBytes = 0;
  #sentBytes = 0;
  readonly #name: string;
  readonly #port: number;
  #app: Engine | undefined;

  constructor(folder: string, name: string, port: number) {
    mkdirSync(folder, { recursive: true });
    const database = new DatabaseSync(join(folder, `${name}.sqlite`));
    database.exec("PRAGMA journal_mode = WAL");
    createTables(database, deviceStores);
    this.disk = new SqliteDisk(database, deviceStores);
    this.#name = name;
    this.#port = port;
  }

  /** Resolves when every space has loaded, unless one is to be shown first. */
  async start(first?: AppOptions["first"]): Promise<Engine> {
    const app = await openApp({
      platform: this.#platform(),
      ...(first && { first }),
      onBug: (error) => {
        throw error;
      },
    });
    this.#app = app;
    if (first === undefined) await until(() => app.isWhole.get());
    return app;
  }

  async open(tag: SpaceTag): Promise<Space> {
    return spaceOf(await this.start(), tag);
  }

  async join(link: string): Promise<Space> {
    const app = await this.start();
    await app.introduce(this.#name);
    const tag = await app.join(link);
    if (typeof tag !== "string") throw new Error(tag.detail);
    const space = spaceOf(app, tag);
    await until(() => space.core.membership.get().members.has(space.core.me));
    await untilCaughtUp(space);
    return space;
  }

  /** Registers and snapshots may still be on their way when the logs are in sync. */
  async untilQuiet(): Promise<void> {
    for (let before = -Infinity; this.bytes + this.#sentBytes > before + quietBytes;) {
      before = this.bytes + this.#sentBytes;
      await sleep(quietMs);
    }
  }

  async goOffline(): Promise<void> {
    await this.#app?.setOffline(true);
  }

  stop(): void {
    this.#app?.close();
    this.#app = undefined;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.stop();
    await this.disk.close();
  }

  #platform(): Platform {
    const relay = required(relayOrigin(`http://localhost:${this.#port}`));
    const kv = this.disk.open();
    const platform = nodePlatform({ kv, relay, newPeerSocket: undefined, isReader: false });
    return {
      ...platform,
      replica: this.#name,
      // A browser would release the locks of a closed tab.
      locks: prefixed(platform.locks, crypto.randomUUID()),
      // Only the waits are shorter.
      snapshots: { ...snapshotPolicy, spreadMs: 0, idleAfterMs: 1_000 },
      newSocket: (address) => {
        const socket = new WebSocket(address);
        socket.addEventListener("message", ({ data }) => {
          const frame = new Uint8Array(data as ArrayBuffer);
          this.bytes += frame.length;
          if (frame[0] === layouts.register.number) this.registerBytes += frame.length;
        });
        const send = socket.send.bind(socket);
        socket.send = (frame: Uint8Array<ArrayBuffer>) => {
          this.#sentBytes += frame.length;
          send(frame);
        };
        return socket;
      },
      fetch: async (address, init) => {
        if (init.body instanceof Uint8Array) this.#sentBytes += init.body.length;
        const response = await platform.fetch(address, init);
        const { byteLength } = await response.clone().arrayBuffer();
        this.bytes += byteLength;
        return response;
      },
    };
  }
}

export async function until(isDone: () => boolean): Promise<void> {
  for (const endMs = Date.now() + 600_000; !isDone(); await sleep(20)) {
    if (Date.now() > endMs) throw new Error(`timed out: ${isDone.toString()}`);
  }
}

export const untilCaughtUp = ({ sync, core }: Space): Promise<void> =>
  until(() => {
    const { equal, coming, unknownDevices } = sync.get();
    return equal && coming + unknownDevices === 0 && core.record.get().ahead === undefined;
  });

export async function untilShown(space: Space, text: string): Promise<void> {
  const channel = await space.chat.open(space.core.documents.general);
  await until(() => channel.messages.get().some((each) => each.text === text));
  channel.close();
}

export async function post(space: Space, text: string): Promise<void> {
  const channel = await space.chat.open(space.core.documents.general);
  await channel.post(text);
  await space.core.untilApplied(space.core.head.get());
  channel.close();
}

export async function invite(space: Space, role: "editor" | "owner"): Promise<string> {
  await untilCaughtUp(space);
  const made = await space.createInvite({ role, expiresMs: undefined, uses: undefined });
  if (made.kind !== "link") throw new Error(made.detail);
  await space.core.untilSent(space.core.head.get());
  return made.url;
}
