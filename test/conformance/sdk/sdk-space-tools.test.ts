/** The SDK's invites, files and moves between relays. */
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { spaceOf } from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { cleanedPhoto, locatedPhoto, unsupportedVideo } from "../../support/located-media.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import { read, runtimes, SdkInWorld, write } from "../../support/sdk-in-world.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { noBounds } from "@skein/server/store/store.ts";

describe.each(runtimes)("%s", (runtime) => {
  let world: AppWorld;
  let relay: RelayHost;
  let sdk: SdkInWorld;
  beforeEach(() => {
    world = new AppWorld();
    relay = world.relay();
    serveStorage(world, relay);
    sdk = new SdkInWorld(world, runtime);
  });
  afterEach(() => sdk.end());

  const content = "0123456789".repeat(30_000);
  const picture = new File([content], "plan.png", { type: "image/png" });

  async function pair(role: "editor" | "reader" = "editor") {
    const [anaDevice, benDevice] = [
      await sdk.open({ name: "Ana" }),
      await sdk.open({ name: "Ben" }),
    ];
    const ana = await anaDevice.createSpace("Studio");
    const ben = await benDevice.join(await ana.invite({ role, uses: 1 }));
    await sleep(2_000);
    return { ana, ben, anaDevice, benDevice, tag: ana.id as SpaceTag };
  }

  it("lists open invites, and revokes them by id or link", async () => {
    const { ana, ben } = await pair();
    await ana.invite({ expiresAt: new Date(Date.now() + 1_000) });
    const links = [await ben.invite({ role: "reader", uses: 3 })];
    await sleep(2_000);
    links.push(await ana.invite({ page: "https://app.example/" }));
    const invites = await ana.invites();
    const createdBy = (await ben.members()).find(({ isMe }) => isMe)!.id;
    expect(invites).toMatchObject([
      { role: "reader", usesLeft: 3, createdBy },
      { role: "editor", usesLeft: undefined },
    ]);
    await ana.revokeInvite(invites[0]!.id);
    await expect(ben.revokeInvite(links[1]!)).rejects.toMatchObject({ code: "refused" });
    await ana.revokeInvite(links[1]!);
    expect(await ana.invites()).toEqual([]);
    const cleo = await sdk.open();
    for (const link of links)
      await expect(cleo.join(link)).rejects.toMatchObject({ code: "invite-refused" });
    await expect(ana.revokeInvite("nothing")).rejects.toMatchObject({ code: "not-found" });
    relay.stop();
    await sleep(1_000);
    await expect(ana.revokeInvite(links[0]!)).rejects.toMatchObject({ code: "unreachable" });
  });

  it("a read-only member who opens an editor invite link gets a warning that suggests setRole, and the link stays unused", async () => {
    const { ana, benDevice } = await pair("reader");
    const link = await ana.invite({ uses: 1 });
    await sleep(2_000);
    expect((await benDevice.join(link)).id).toBe(ana.id);
    expect(world.bugs.splice(0).map(String)).toEqual([expect.stringContaining("`setRole`")]);
    await (await sdk.open()).join(link);
  });

  it("uploads a file that a second tab added offline, after a restart", async () => {
    const { ben, anaDevice } = await pair("reader");
    relay.stop();
    const tab = await sdk.open({}, anaDevice.browser);
    const added = [await tab.space().addFile(picture), await tab.space().addFile(new Blob([]))];
    expect(await (await tab.space().getFile(added[0]!.id)).text()).toBe(content);
    for (const each of [tab, anaDevice]) await each.close();
    relay.start();
    await (await sdk.open({}, anaDevice.browser)).space().sync();
    await sleep(2_000);
    expect(await ben.files()).toEqual(added);
    const file = await ben.getFile(added[0]!.id);
    expect([file.name, file.type, await file.text()]).toEqual(["plan.png", "image/png", content]);
    expect((await ben.getFile(added[1]!.id)).size).toBe(0);
    await expect(ben.addFile(picture)).rejects.toMatchObject({ code: "read-only" });
    await expect(ben.deleteFile(added[0]!.id)).rejects.toMatchObject({ code: "read-only" });
  });

  it("adds a photo without its location, unless the program keeps it", async () => {
    const { ana, ben } = await pair();
    const [photo, video] = [new Blob([locatedPhoto()]), new Blob([unsupportedVideo])];
    await expect(ana.addFile(video)).rejects.toMatchObject({ code: "invalid-input" });
    await ana.addFile(photo);
    for (const file of [photo, video]) await ana.addFile(file, { keepLocation: true });
    await sleep(2_000);
    const received = [];
    for (const { id } of await ben.files())
      received.push(Buffer.from(await (await ben.getFile(id)).arrayBuffer()));
    expect(received).toEqual([cleanedPhoto, locatedPhoto(), unsupportedVideo]);
  });

  it("the relay still has a file after 40 days offline, and a deleted file frees storage on the device and the relay", async () => {
    const { ana, ben, anaDevice, benDevice, tag } = await pair();
    const [kept, deleted] = [await ana.addFile(picture), await ana.addFile(picture)];
    await sleep(2_000);
    await ben.deleteFile(deleted.id);
    await sleep(2_000);
    await expect(ana.getFile(deleted.id)).rejects.toMatchObject({ code: "not-found" });
    expect(await new DeviceFileStore(anaDevice.app.device.kv, tag).all()).toHaveLength(1);
    for (const device of [anaDevice, benDevice]) await device.close();
    world.aheadMs += 40 * 86_400_000;
    const later = await sdk.open({}, benDevice.browser);
    await sleep(30_000);
    expect(Math.round((await relay.store.usage(tag)).blobBytes / content.length)).toBe(1);
    expect(await (await later.space().getFile(kept.id)).text()).toBe(content);
  });

  it("gets and deletes files without reading the list again, and sees other devices' changes", async () => {
    const { ana, ben, anaDevice, tag } = await pair();
    const first = await ana.addFile(picture);
    await ana.getFile(first.id);
    await sleep(15_000);
    using operations = vi.spyOn(anaDevice.app.device.models, "operations");
    const second = await ben.addFile(picture);
    await sleep(2_000);
    expect(await (await ana.getFile(second.id)).text()).toBe(content);
    await ana.deleteFile(first.id);
    await expect(ana.getFile(first.id)).rejects.toMatchObject({ code: "not-found" });
    await ben.deleteFile(second.id);
    await sleep(2_000);
    await expect(ana.deleteFile(second.id)).rejects.toMatchObject({ code: "not-found" });
    const { kv, suite } = anaDevice.app.device;
    expect(await new DeviceFileStore(kv, tag).all()).toEqual([]);
    const list = knownDocument(suite, tag, "files");
    expect(operations.mock.calls.filter(([, document]) => document === list)).toEqual([]);
  });

  it("finds a file in a tab that was not told of its entry", async () => {
    const { ana, anaDevice, tag } = await pair();
    const tab = await sdk.open({}, anaDevice.browser);
    await tab.space().getFile((await tab.space().addFile(picture)).id);
    const { entries } = spaceOf(tab, tag).core;
    const untold = vi.spyOn(entries, "applied").mockResolvedValue();
    const missed = await ana.addFile(picture);
    await sleep(2_000);
    untold.mockRestore();
    await ana.addFile(picture);
    await sleep(2_000);
    expect(await (await tab.space().getFile(missed.id)).text()).toBe(content);
  });

  it("rejects `sync` while the relay has no room for a file", async () => {
    relay.stop();
    relay.store = new MemoryRelayStore({ ...noBounds, blobBytesMax: 100_000 });
    relay.start();
    const space = await (await sdk.open()).createSpace("Studio");
    const { id } = await space.addFile(picture);
    await expect(space.sync()).rejects.toThrow("`deleteFile`");
    await space.deleteFile(id);
    await space.sync();
  });

  it("lists files on a device that starts from a snapshot", async () => {
    const ana = await (await sdk.open()).createSpace("Studio");
    const file = await ana.addFile(picture);
    const provider = ana.connect("plan", new Y.Doc());
    for (let count = 0; count < 12; count++) {
      provider.doc.getMap().set("value", String(count).padEnd(50_000));
      await provider.waitFor("sent");
    }
    const device = await sdk.open();
    const ben = await device.join(await ana.invite());
    expect(
      device.app.link.status.get().spaces.get(ana.id as SpaceTag)?.snapshots.arrived,
    ).toBeDefined();
    expect(await ben.files()).toEqual([file]);
  });

  it("moveTo() moves a space's members, documents, files and recovery data to an empty private relay", async () => {
    const { ana, ben, anaDevice, benDevice } = await pair();
    const words = await anaDevice.recoveryWords();
    const { id } = await ben.addFile(picture);
    await write(ben, "one");
    await sleep(2_000);
    await benDevice.close();
    const next = world.relay("http://next.test");
    next.stop();
    await expect(ana.moveTo(next.origin)).rejects.toMatchObject({ code: "unreachable" });
    next.token = "secret";
    next.start();
    await expect(ana.moveTo(next.origin)).rejects.toThrow("`token`");
    expect(await ana.relay()).toBe(relay.origin);
    await ana.moveTo(next.origin, { token: "secret" });
    await anaDevice.close();

    const [recovered] = await (await sdk.open({ relay: next.origin })).recover(words);
    expect(await recovered!.relay()).toBe(next.origin);
    expect(await read(recovered!)).toBe("one");
    expect(await (await recovered!.getFile(id)).text()).toBe(content);
    const back = await sdk.open({}, benDevice.browser);
    await sleep(5_000);
    expect(await back.space().relay()).toBe(next.origin);
  });

  it("moveTo() switches to a private relay's new address when the old address is gone", async () => {
    const { ana, ben, anaDevice } = await pair();
    const words = await anaDevice.recoveryWords();
    await anaDevice.close();
    const next = world.relay("http://next.test");
    for (const each of [relay, next]) each.stop();
    Object.assign(next, { store: relay.store, token: "secret" }).start();
    await write(ben, "one");
    await ben.moveTo(next.origin);
    const device = await sdk.open({ relay: next.origin });
    await device.recover(words);
    await device.space(ana.id).moveTo(next.origin);
    expect(await read(device.space())).toBe("one");
  });
});
