/** Whole apps on a relay that prunes, with a clock that skips days. */
/* oxlint-disable vitest/no-standalone-expect -- tests call these methods */
import { expect, onTestFinished, vi } from "vitest";
import type { Space } from "@skein/client/engine/space.ts";
import type { RelayStore } from "@skein/server/store/store.ts";
import type { AttachedFile } from "@skein/shared/chat/file.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { type SnapshotPolicy, snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import type { BlobId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Settings } from "./admin.ts";
import { inviteFrom, joined, openGeneral, spaceOf, type Talker } from "./app-people.ts";
import { AppWorld, type Browser, type Tab } from "./app-world.ts";
import { openRelayStore } from "./filled-store.ts";
import { freePort } from "./free-port.ts";
import { startRelay } from "./relay.ts";

export const patiently = { timeout: 30_000, interval: 50 };

export const eagerSnapshots: SnapshotPolicy = {
  ...snapshotPolicy,
  ...{ worthEntries: 20, publishEntries: 20, pruneEntries: 10, witnesses: 1 },
  ...{ idleAfterMs: 200, spreadMs: 0, againAfterMs: 300 },
};
export const onlyConfirming: SnapshotPolicy = { ...eagerSnapshots, publishEntries: 1_000_000 };

type DurableStore = Awaited<ReturnType<typeof openRelayStore>>;

export class ArchiveWorld<Store extends RelayStore = RelayStore> extends AppWorld {
  store!: Store;
  /** Resolves after the relay's first sweep. */
  #startRelay!: () => Promise<void>;
  #stopRelay!: () => Promise<void> | void;
  readonly #browsers: Browser[] = [];

  /** Runs on virtual time. The relay has no sockets and reclaims no blobs. */
  static inMemory(): ArchiveWorld {
    const world = new ArchiveWorld();
    const relay = world.relay();
    world.store = relay.store;
    world.#startRelay = () => {
      relay.start();
      return relay.prune();
    };
    world.#stopRelay = () => relay.stop();
    onTestFinished(() => world.end());
    return world;
  }

  /** Starts a real relay on the durable store that the settings name. */
  static async start(settings: Settings): Promise<ArchiveWorld<DurableStore>> {
    const world = new ArchiveWorld<DurableStore>();
    const port = await freePort();
    world.realRelay = `http://127.0.0.1:${port}`;
    world.#startRelay = async () => {
      const store = (world.store = await openRelayStore(settings));
      // Before the relay binds the method.
      vi.spyOn(store, "reclaimBlobs");
      const sweeps = vi.spyOn(store, "dueCommands");
      const relay = await startRelay({
        store,
        env: world.env,
        registry: store.registry,
        config: { port, isUnlimited: true },
        limits: { sweepFirstMs: 1, sweepEveryMs: 100, sweepPauseMs: 1 },
      });
      world.#stopRelay = () => relay.close();
      await vi.waitFor(() => expect(sweeps).toHaveResolvedWith([]), patiently);
    };
    await world.#startRelay();
    onTestFinished(() => world.#stopRelay());
    onTestFinished(() => world.end());
    return world;
  }

  override browser(name: string): Browser {
    const browser = super.browser(name, this.realRelay);
    this.#browsers.push(browser);
    return browser;
  }

  /** Closes every tab, and restarts the relay that many days later. */
  async idle(days: number): Promise<void> {
    for (const browser of this.#browsers) browser.closeAll();
    await this.#stopRelay();
    this.aheadMs += days * dayMs;
    await this.#startRelay();
  }

  eraseDevices(): void {
    for (const browser of this.#browsers) {
      browser.closeAll();
      browser.disks.clear();
    }
  }

  async join(name: string, host: Space, role?: "owner"): Promise<Talker> {
    const browser = this.browser(name);
    const tab = await browser.tab();
    await tab.app.introduce(name);
    const space = await joined(tab, await inviteFrom(host, role));
    await this.settle(host, space);
    return { browser, tab, space, channel: await openGeneral(space) };
  }

  async recover(words: string | undefined): Promise<Tab> {
    const tab = await this.browser(`recovered ${this.#browsers.length}`).tab();
    expect(await tab.app.account.link(words)).toBe("restored");
    return tab;
  }

  /** Waits until the devices and the relay have the same entries, and all files are uploaded. */
  async settle(...spaces: readonly Space[]): Promise<void> {
    await vi.waitFor(async () => {
      for (const { sync, core, tag } of spaces) {
        expect(sync.get()).toMatchObject({ equal: true, waiting: 0, missing: 0, coming: 0 });
        const heads = new Map(
          (await this.store.heads(tag)).map(({ replica, to }) => [replica, to]),
        );
        expect([core.pending, core.outgoing.get().size]).toEqual([0, 0]);
        expect(heads.get(core.log) ?? 0).toBe(core.head.get());
        expect(core.vector.get()).toEqual(heads);
      }
    }, patiently);
  }

  /** Moves the clock on until the device's daily renewal has made the relay reclaim. */
  async untilReclaimed(space: Space): Promise<void> {
    const reclaims = vi.spyOn(this.store, "reclaimBlobs");
    await this.settle(space);
    await vi.waitFor(() => {
      this.aheadMs += 500;
      space.network.syncNow();
      expect(reclaims).toHaveBeenCalledWith(space.tag, expect.anything(), expect.anything());
    }, patiently);
    await Promise.all(reclaims.mock.results.map(({ value }): unknown => value));
  }

  /** Returns the blobs that the relay does not have, without renewing any lease. */
  lacking(space: SpaceTag, blobs: readonly BlobId[]): Promise<readonly BlobId[]> {
    return this.store.keepBlobs(space, blobs, 0);
  }
}

export const untilSpace = (tab: Tab, tag: SpaceTag): Promise<Space> =>
  vi.waitFor(() => spaceOf(tab, tag), patiently);

/** Two chunks long. */
export const contentOfFile = (name: string): string => name.padEnd(200_000, name);

export async function upload(space: Space, name: string): Promise<AttachedFile> {
  const files = await space.files();
  const object = await files.keep(
    new Blob([contentOfFile(name)]),
    () => {},
    new AbortController().signal,
  );
  const file = { name, object, preview: undefined };
  await files.say([file]);
  return file;
}

/** The message's text is the file's name. */
export async function sendFile(
  { space, channel }: Pick<Talker, "space" | "channel">,
  name: string,
): Promise<AttachedFile> {
  const file = await upload(space, name);
  await channel.post(name, undefined, [file]);
  return file;
}

export async function deleteMessage(space: Space, text: string): Promise<void> {
  const channel = await openGeneral(space);
  const message = await vi.waitUntil(
    () => channel.messages.get().find((each) => each.text === text),
    patiently,
  );
  const head = space.core.head.get();
  channel.remove(message.key);
  channel.close();
  await vi.waitUntil(() => space.core.head.get() > head, patiently);
}
