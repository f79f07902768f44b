/** Opens one release's fixtures with the current apps and relay, in Node. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import { AppWorld, type Browser, type RelayHost } from "../support/app-world.ts";
import { exportArchive } from "@skein/client/views/export/export-archive.ts";
import { createFileDownloader } from "@skein/client/runtime/api/file-downloader.ts";
import type { NotePlace } from "@skein/client/runtime/audiences/sharing-api.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { offersOf } from "@skein/shared/device/snapshot/offers.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { type Settings, tempFolder } from "../support/admin.ts";
import {
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
} from "../support/app-people.ts";
import { openRelayStore } from "../support/filled-store.ts";
import { restart, untilSays } from "../support/hosting.ts";
import { edit, linesOf } from "../support/note-places.ts";
import { startRelay } from "../support/relay.ts";
import {
  clockOffsetMs,
  contents,
  type Files,
  fixtures,
  origin,
  port,
  unzip,
  writeFiles,
} from "./fixture.ts";
import { query } from "./query.ts";
import { loadStoredDevice } from "./stored-device.ts";

export const patiently = { ...eventually, interval: 100 };

/** Create it inside a test. Until `serve`, the relay is empty and can supply nothing. */
export class UpgradedWorld {
  readonly world = new AppWorld();
  readonly relay: RelayHost;
  readonly #release: string;
  readonly #opened: { close(): Promise<void> }[] = [];
  #settings: Settings = {};
  #browsers = 0;

  constructor(release: string, relayOrigin = origin) {
    this.#release = release;
    const [now, offsetMs] = [Date.now, clockOffsetMs(release)];
    // The relay's own clock never goes back, so the stores and relays here get the world's.
    // A spy would record every call.
    Date.now = () => now() + offsetMs;
    this.relay = this.world.relay(relayOrigin);
    onTestFinished(async () => {
      try {
        await this.world.end();
      } finally {
        Date.now = now;
        for (const each of this.#opened.toReversed()) await each.close();
      }
    });
  }

  files(name: string): Promise<Files> {
    return unzip(join(fixtures, this.#release, `${name}.zip`));
  }

  bytes(name: string): Buffer<ArrayBuffer> {
    return readFileSync(join(fixtures, this.#release, name));
  }

  /** Extracts an archive into a temporary folder. */
  async folder(name: string): Promise<string> {
    const folder = tempFolder();
    writeFiles(folder, await this.files(name));
    return folder;
  }

  /** Restarts the relay on a SQLite fixture, or on the store of these settings. */
  async serve(source: string | Settings): Promise<void> {
    this.#settings =
      typeof source === "string" ? { SKEIN_DATA: await this.folder(source) } : source;
    const store = await openRelayStore(this.#settings, this.world.env);
    this.#opened.push(store);
    restart(this.relay, { store });
  }

  /** Puts the relay on the fixtures' port, for other processes. Call it before opening a device. */
  async listen(): Promise<void> {
    this.relay.stop();
    this.world.realRelay = origin;
    this.#opened.push(
      await startRelay({ store: this.relay.store, config: { port }, env: this.world.env }),
    );
  }

  /** Ends the retention period. Afterwards the relay has the history only in the snapshot. */
  async prune(): Promise<void> {
    const store = this.#settings["SKEIN_DATABASE_URL"] ?? this.#settings["SKEIN_DATA"]!;
    await query(store, "UPDATE orders SET due_ms = 0");
    await this.relay.prune();
    assert.equal((await query(store, "SELECT number FROM orders WHERE done")).length, 1);
    const whole = "SELECT last FROM logs JOIN orders USING (space) WHERE first = 1";
    assert.deepEqual(await query(store, whole), []);
  }

  /** A browser with a fixture's data, or else an empty one. */
  async browser(device?: string): Promise<Browser> {
    const browser = this.world.browser(`browser ${this.#browsers++}`, this.relay.origin);
    if (device) await loadStoredDevice(browser, String((await this.files(device))["browser.json"]));
    return browser;
  }

  async open(device: string, options?: Parameters<Browser["tab"]>[0]): Promise<Talker> {
    const browser = await this.browser(device);
    return inFirstSpace({ browser, tab: await browser.tab(options) });
  }
}

/** Compares the space with an export that the release made, and reads what that export omits. */
export async function expectWhole(
  old: UpgradedWorld,
  person: Person,
  exported: string,
): Promise<void> {
  const { tab, space } = person;
  await untilSays(spaceOf(tab, await innerSpace(space, "conversation")), ["Just between us"]);
  const expected = contents(await old.files(exported));
  await vi.waitFor(
    async () => expect(contents(await exportOf(space))).toMatchObject(expected),
    patiently,
  );
  const plan = await noteNamed(space, "Plan");
  expect((await linesOf(person, plan)).join(" ")).toMatch(/Crop\s+Rows\s+Beans\s+3\s+Peas\s+2/);
  expect(JSON.stringify(await edit(person, plan)).match(/"checked":true/g)).toHaveLength(1);
}

export const inFirstSpace = ({ browser, tab }: Omit<Person, "space">): Promise<Talker> =>
  vi.waitFor(async () => {
    const space = spaceOf(tab, tab.app.spaces.get()[0]!.tag);
    return { browser, tab, space, channel: await openGeneral(space) };
  }, patiently);

export const innerSpace = (space: Space, wanted: string): Promise<SpaceTag> =>
  vi.waitFor(() => space.innerSpaces.get().find(({ kind }) => kind === wanted)!.space, patiently);

export const noteNamed = (space: Space, name: string): Promise<NotePlace> =>
  vi.waitFor(() => {
    const { id } = space.catalog.notes.get().find(({ title }) => title === name)!;
    return { space: space.tag, note: id };
  }, patiently);

/** Waits until the device has verified the snapshot that the release published. */
export const expectConfirmed = ({ space: { core } }: Person): Promise<void> =>
  expect
    .poll(() => offersOf(core.board.notices, (log) => core.memberOf(log)), patiently)
    .toMatchObject([{ witnesses: expect.arrayContaining([core.me]) as unknown, refusedBy: [] }]);

async function exportOf(space: Space): Promise<Files> {
  const { archive } = await exportArchive("Garden", (target) =>
    space.exportTo(target, { bring: createFileDownloader() }),
  );
  return unzip(archive);
}
