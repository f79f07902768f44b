/** One person on several devices of the SDK: recovery, revocation and erasure. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import * as Y from "yjs";
import { blockKey, blockValue } from "@skein/client/engine/api/blocking.ts";
import { arrive, joined, spaceOf, talking } from "../../support/app-people.ts";
import { conversationOf } from "../../support/chatting.ts";
import { sharingOf, written } from "../../support/note-places.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { serveStorage } from "../../support/relay-storage-routes.ts";
import { read, runtimes, SdkInWorld, write } from "../../support/sdk-in-world.ts";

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

  async function person(options = {}) {
    const ana = await sdk.open({ name: "Ana", ...options });
    const space = await ana.createSpace("Studio");
    await write(space, "one");
    await space.sync();
    return { ana, space, words: await ana.recoveryWords() };
  }

  it("recover() restores spaces created both before and after the recovery words were shown, as the same member", async () => {
    const { ana, space, words } = await person();
    await (await ana.createSpace("Later")).sync();
    await ana.close();
    const next = await sdk.open();
    const spaces = await next.recover(` ${words.toUpperCase()}\n`);
    expect(spaces.map(({ name }) => name).toSorted()).toEqual(["Later", "Studio"]);
    expect(await read(next.space(space.id))).toBe("one");
    expect(await next.space(space.id).members()).toMatchObject([
      { name: "Ana", role: "owner", isMe: true },
    ]);
    expect(await next.recover(words)).toHaveLength(2);
  });

  it.each(["editor", "reader"] as const)(
    "recovery words let a space's %s read text written after another member's removal changed the keys",
    async (role) => {
      const { space } = await person();
      const ben = await sdk.open({ name: "Ben" });
      await ben.join(await space.invite({ role }));
      const words = await ben.recoveryWords();
      await (await sdk.open({ name: "Cleo" })).join(await space.invite());
      await sleep(2_000);
      await ben.close();
      await space.removeMember("Cleo");
      await write(space, " two");
      await space.sync();
      const [recovered] = await (await sdk.open()).recover(words);
      expect(await read(recovered!)).toBe("one two");
    },
  );

  it("removeMember() ends an earlier link that the member did not use", async () => {
    const { space } = await person();
    const earlier = await space.invite();
    await (await sdk.open({ name: "Ben" })).join(await space.invite());
    await sleep(2_000);
    await space.removeMember("Ben");
    await expect((await sdk.open()).join(earlier)).rejects.toMatchObject({
      code: "invite-refused",
    });
  });

  it("recovers from a private relay without its token", async () => {
    relay.stop();
    relay.token = "secret";
    relay.start();
    const { words } = await person({ token: "secret" });
    expect(await (await sdk.open()).recover(words)).toHaveLength(1);
    const unknown = await (await sdk.open()).recoveryWords();
    await expect((await sdk.open()).recover(unknown)).rejects.toMatchObject({ code: "not-found" });
  });

  it("accepts the right recovery words after ones that the relay does not know", async () => {
    const { words } = await person();
    const next = await sdk.open();
    const unknown = `${"abandon ".repeat(11)}about`;
    for (let attempt = 0; attempt < 2; attempt++)
      await expect(next.recover(unknown)).rejects.toMatchObject({ code: "not-found" });
    expect(await next.recover(words)).toHaveLength(1);
  });

  it("recover() returns an empty list for an account that has no spaces", async () => {
    const ana = await sdk.open();
    const words = await ana.recoveryWords();
    await ana.close();
    expect(await (await sdk.open()).recover(words)).toEqual([]);
  });

  it("with the relay down, recovery and looking up an unknown space fail as 'unreachable', but a locally stored space is found", async () => {
    const { ana, space, words } = await person();
    relay.stop();
    const [fresh, ben] = [await sdk.open(), await sdk.open()];
    await ben.createSpace("Offline");
    await sleep(1_000);
    const calls = [
      fresh.recover(words),
      ben.recoveryWords(),
      ana.findOrCreateSpace("New"),
      ben.findOrCreateSpace("New", { token: "secret" }),
    ];
    const codes = Promise.all(
      calls.map((call) => call.catch(({ code }: { code: string }) => code)),
    );
    expect(await Promise.race([codes, sleep(25_000)])).toEqual(calls.map(() => "unreachable"));
    expect((await ana.findOrCreateSpace("Studio")).id).toBe(space.id);
    relay.start();
    expect(await fresh.recover(words)).toHaveLength(1);
  });

  it("rejects a removed member's used link, and accepts a new one", async () => {
    const { space } = await person();
    const [ben, link] = [await sdk.open({ name: "Ben" }), await space.invite()];
    await ben.join(link);
    await sleep(2_000);
    await space.removeMember("Ben", { endInvites: true });
    await sleep(10_000);
    await expect(ben.join(link)).rejects.toMatchObject({ code: "invite-refused" });
    expect(await read(await ben.join(await space.invite()))).toBe("one");
  });

  it("a recovered device hides its cursor from a member whom the user blocked on another device, until they are unblocked", async () => {
    const { ana, space, words } = await person();
    const ben = await sdk.open();
    const watching = (await ben.join(await space.invite())).connect("plan", new Y.Doc());
    const key = blockKey(ben.app.me.get()!.member);
    await ana.app.account.setSetting(key, blockValue([]));
    await space.sync();
    const [recovered] = await (await sdk.open()).recover(words);
    const { awareness } = recovered!.connect("plan", new Y.Doc());
    const seenAfter = async (cursor: number) => {
      await sleep(2_000);
      awareness.setLocalState({ cursor });
      await sleep(2_000);
      return watching.awareness.getStates().get(awareness.clientID);
    };
    expect(await seenAfter(1)).toBeUndefined();
    await ana.app.account.setSetting(key, "");
    expect(await seenAfter(2)).toEqual({ cursor: 2 });
  });

  it("revoking an app's device from the SDK also locks it out of guest links, private notes and conversations", async () => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    const { app } = ana.tab;
    await written(
      ana,
      spaceOf(ana.tab, await app.conversations.onlyMe(ana.space.tag)),
      "Diary",
      "Plums",
    );
    await conversationOf("direct", ana, ben);
    const sharing = await sharingOf(ana, await written(ana, ana.space, "Plan", "Dig"));
    const link = await sharing.createLink("editor");
    await joined((await arrive(world, "Gus")).tab, link);
    await sleep(5_000);
    const [words, { device }] = [await app.account.recoveryWords(), app.me.get()!];
    ben.tab.app.close();
    await app.setOffline(true);

    const page = await sdk.open();
    await page.recover(words!);
    expect(await page.revokeDevice(device, { words })).toEqual({ pendingSpaces: [] });
    expect(page.spaces()).toHaveLength(1);
    await page.close();
    await expect((await sdk.open()).join(link)).rejects.toMatchObject({ code: "invite-refused" });
    await app.setOffline(false);
    await sleep(20_000);
    const networks = [...app.link.status.get().spaces.values()].map(({ network }) => network.kind);
    expect(networks).toEqual(Array(5).fill("refused"));
  });

  it("rejects invalid recovery words and another user's, and changes nothing", async () => {
    const { ana, words } = await person();
    const fresh = await sdk.open();
    for (const wrong of ["", words.replace(/^\w+/, "zzz"), words.replace(/^\w+/, "")])
      await expect(fresh.recover(wrong)).rejects.toMatchObject({ code: "invalid-input" });
    expect(await fresh.devices()).toEqual([]);
    await expect(ana.recover(await fresh.recoveryWords())).rejects.toMatchObject({
      code: "refused",
    });
    expect(await ana.recoveryWords()).toBe(words);
  });

  it("findOrCreateSpace creates only one space when two offline tabs call it at the same time", async () => {
    relay.stop();
    const first = await sdk.open();
    const second = await sdk.open({}, first.browser);
    const found = await Promise.all(
      [first, first, second].map((tab) => tab.findOrCreateSpace("Studio")),
    );
    expect(new Set(found.map(({ id }) => id)).size).toBe(1);
    expect(second.spaces()).toHaveLength(1);
  });

  it("findOrCreateSpace returns the existing space, not a duplicate, when called while recovery waits for the relay", async () => {
    const { space, words } = await person();
    relay.stop();
    const next = await sdk.open();
    const calls = Promise.all([next.recover(words), next.findOrCreateSpace("Studio")]);
    await sleep(5_000);
    relay.start();
    expect((await calls)[1].id).toBe(space.id);
    expect(next.spaces()).toHaveLength(1);
  });

  it("findOrCreateSpace still returns the user's own space after they join another with the same name", async () => {
    const { space } = await person();
    const ben = await sdk.open();
    const own = await ben.findOrCreateSpace("Studio");
    await ben.join(await space.invite());
    expect((await ben.findOrCreateSpace("Studio")).id).toBe(own.id);
  });

  it("locks out a revoked device, and the recovery words still work", async () => {
    const { ana, space, words } = await person();
    const phone = await sdk.open();
    await phone.recover(words);
    expect(phone.app.account.current.seed).toBeUndefined();
    await ana.forgetRecoveryWords(words);
    await expect(phone.recoveryWords()).rejects.toMatchObject({ code: "not-found" });
    await sleep(2_000);
    const [own, other] = await ana.devices();
    expect(other).toMatchObject({ isThis: false, state: "online", hasWords: false });
    await expect(ana.revokeDevice(own!.id, { words })).rejects.toThrow("`erase`");
    await expect(ana.revokeDevice(other!.id)).rejects.toThrow("`words`");
    expect(await ana.revokeDevice(other!.id, { words })).toEqual({ pendingSpaces: [] });
    await write(space, " two");
    expect(await ana.devices()).toMatchObject([{ isThis: true }, { state: "revoked" }]);
    await space.sync();
    await sleep(5_000);
    expect(await read(phone.space())).toBe("one");
    expect((await phone.devices())[0]).toMatchObject({ isThis: true, state: "revoked" });
    await expect(phone.recover(words)).rejects.toThrow("revoked");
    await expect(phone.space().sync()).rejects.toThrow("This device was revoked");
    await expect(phone.space().invite()).rejects.toThrow("This device was revoked");
    await phone.erase();
    await ana.close();
    const [recovered] = await (await sdk.open()).recover(words);
    expect(await read(recovered!)).toBe("one two");
  });

  it("revokeDevice() ends another member's earlier link", async () => {
    const { space } = await person();
    const ben = await sdk.open();
    await ben.join(await space.invite());
    await (await sdk.open()).recover(await ben.recoveryWords());
    const link = await space.invite();
    await sleep(2_000);
    await ben.revokeDevice((await ben.devices())[1]!.id);
    await sleep(10_000);
    await expect((await sdk.open()).join(link)).rejects.toMatchObject({ code: "invite-refused" });
    expect(await space.invites()).toEqual([]);
  });

  it("revokeDevice() lists a space as pending until its owner comes online", async () => {
    const { ana, space } = await person();
    const ben = await sdk.open();
    await ben.join(await space.invite());
    await (await sdk.open()).recover(await ben.recoveryWords());
    await sleep(2_000);
    await ana.close();
    const { id } = (await ben.devices())[1]!;
    expect(await ben.revokeDevice(id)).toEqual({ pendingSpaces: [space.id] });
    await sdk.open({}, ana.browser);
    await sleep(10_000);
    expect(await ben.revokeDevice(id)).toEqual({ pendingSpaces: [] });
  });

  it("a device sends its changes before it erases itself, and is then listed as erased", async () => {
    const { ana, space, words } = await person();
    await write(space, " two");
    await ana.erase();
    const next = await sdk.open();
    await next.recover(words);
    expect(await read(next.space())).toBe("one two");
    expect(await next.devices()).toMatchObject([{ state: "online" }, { state: "erased" }]);
  });

  it("erase() keeps the only keys to a space until the recovery words were fetched", async () => {
    const ana = await sdk.open();
    const space = await ana.createSpace("Studio");
    await expect(ana.erase()).rejects.toThrow("only keys");
    await write(space, "one");
    const words = await ana.recoveryWords();
    await ana.erase();
    const [recovered] = await (await sdk.open()).recover(words);
    expect(await read(recovered!)).toBe("one");
  });

  it("a primary owner needs the words to leave from a recovered device, and hands the role over once connected", async () => {
    const [ana, ben, phone] = [await sdk.open(), await sdk.open(), await sdk.open()];
    await ben.join(await (await ana.createSpace("Studio", { ranked: true })).invite());
    const words = await ana.recoveryWords();
    await phone.recover(words);
    await expect(phone.space().leave()).rejects.toThrow("`words`");
    relay.stop();
    await sleep(1_000);
    const leaving = phone.space().leave({ words });
    await sleep(10_000);
    relay.start();
    await leaving;
    await sleep(30_000);
    const { ownership, core } = ben.app.space(ben.app.spaces.get()[0]!.tag)!;
    expect(ownership.get().primary).toBe(core.me);
  });

  it("erase() fails while changes are unsent, unless `force` is set", async () => {
    const { ana, space } = await person();
    relay.stop();
    await write(space, " two");
    await expect(ana.erase()).rejects.toMatchObject({ code: "unreachable" });
    expect(await read(space)).toBe("one two");
    await ana.erase({ force: true });
    await expect(space.files()).rejects.toMatchObject({ code: "closed" });
  });

  it("erase() works offline if all changes were already sent", async () => {
    const { ana } = await person();
    await sleep(5_000);
    await ana.close();
    relay.stop();
    await (await sdk.open({}, ana.browser)).erase();
    expect(ana.browser.disks.size).toBe(0);
  });
});
