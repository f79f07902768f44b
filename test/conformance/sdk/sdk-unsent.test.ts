/** `erase`, `sync` and `waitFor` succeed only once the other members can get the changes. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import * as Y from "yjs";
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

  async function pair() {
    const ana = await (await sdk.open()).createSpace("Studio");
    const ben = await sdk.open();
    await (await ben.join(await ana.invite())).sync();
    await ben.recoveryWords();
    return { ana, ben };
  }

  /** Ana moves the space while Ben is away with unsent changes. */
  async function missedMove(file?: File) {
    const { ana, ben } = await pair();
    relay.stop();
    await write(ben.space(), "late");
    const added = file && (await ben.space().addFile(file));
    await ben.close();
    relay.start();
    await ana.sync();
    const next = world.relay("http://next.test");
    await ana.moveTo(next.origin);
    return { ana, next, added, reopen: () => sdk.open({}, ben.browser) };
  }

  it.each(["erase", "sync", "waitFor"])(
    "%s() sends pending edits to the new relay if the space has moved without the device knowing",
    async (method) => {
      const { ana, reopen } = await missedMove();
      const ben = await reopen();
      if (method === "erase") await ben.erase();
      else if (method === "sync") await ben.space().sync();
      else await ben.space().connect("plan", new Y.Doc()).waitFor("sent");
      await ben.close();
      await sleep(2_000);
      expect(await read(ana)).toBe("late");
    },
  );

  it("`delivery` is not `sent` while only the relay that the space has left has the edits", async () => {
    const { next, reopen } = await missedMove();
    next.stop();
    const provider = (await reopen()).space().connect("plan", new Y.Doc());
    const states: string[] = [];
    provider.on("delivery", (state) => states.push(state));
    await sleep(3_000);
    expect(states).toEqual(["loading", "waiting"]);
    next.start();
    await provider.waitFor("sent");
  });

  it("erase() first uploads pending files to the new relay if the space has moved without the device knowing", async () => {
    const { ana, added, reopen } = await missedMove(new File(["plums"], "list.txt"));
    await (await reopen()).erase();
    await sleep(2_000);
    expect(await (await ana.getFile(added!.id)).text()).toBe("plums");
  });

  it("after a space moves to another relay, changes stay unsent while only the old relay is reachable", async () => {
    const { next, reopen } = await missedMove();
    next.stop();
    const ben = await reopen();
    const provider = ben.space().connect("plan", new Y.Doc());
    await expect(ben.erase()).rejects.toMatchObject({ code: "unreachable" });
    expect(provider.delivery).toBe("waiting");
    next.start();
    await provider.waitFor("sent");
    expect(await ben.space().relay()).toBe(next.origin);
  });

  it("erase() waits for a restarting relay, and first sends the edits of a disconnected document", async () => {
    const { ana, ben } = await pair();
    const provider = ben.space().connect("plan", new Y.Doc());
    relay.stop();
    await sleep(60_000);
    provider.disconnect();
    provider.doc.getText().insert(0, "paused");
    await Promise.all([ben.erase(), sleep(3_000).then(() => relay.start())]);
    await ana.sync();
    expect(await read(ana)).toBe("paused");
  });

  it("erase() fails while a document has edits that could not be saved", async () => {
    const { ben } = await pair();
    const provider = ben.space().connect("plan", new Y.Doc());
    provider.on("error", () => {});
    provider.doc.getMap().set("scan", new Uint8Array(9_000_000));
    await expect(ben.erase()).rejects.toMatchObject({ code: "refused" });
    provider.doc.getMap().delete("scan");
    await ben.erase();
    expect(ben.browser.disks.size).toBe(0);
  });
});
