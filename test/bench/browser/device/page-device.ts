/** The app's runtime on IndexedDB, with one open channel and no interface. */
import { until } from "@skein/client/platform/observable.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import { browserPlatform } from "@skein/client/runtime/browser-platform.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { countWork, type KvWork } from "../../../support/kv-work.ts";
import { type DeviceActions, floorEncryptor, messageText } from "../../device/actions.ts";

let channel: OpenChannel;
let work: KvWork;
let sent = 0;

async function start(name: string): Promise<Engine> {
  const platform = { ...browserPlatform(), newPeerSocket: undefined };
  const app = await openApp({ platform });
  await app.introduce(name);
  return app;
}

async function follow(space: Space | undefined): Promise<Space> {
  if (space === undefined) throw new Error("the space did not open");
  await until(space.sync, () => space.sync.get().equal);
  await until(space.chat.channels, () => space.chat.channels.get().length > 0);
  const [general] = space.chat.channels.get();
  if (general === undefined) throw new Error("the space has no channel");
  channel = await space.chat.open(general.id);
  // As the message list does, observe the rows and stay at their end.
  channel.messages.subscribe(() => {});
  channel.hasNewer.subscribe(() => void channel.toNewest());
  work = countWork(space.core.device.kv.inner);
  return space;
}

const event = (target: EventTarget, name: string): Promise<Event> =>
  new Promise((done) => target.addEventListener(name, done));

const device: DeviceActions = {
  async create() {
    const app = await start("Ada");
    const space = await follow(app.space(await app.createSpace("Bench")));
    const expiresMs = Date.now() + 3_600_000;
    const link = await space.createInvite({ role: "editor", uses: undefined, expiresMs });
    if (link.kind === "failed") throw new Error(link.detail);
    return link.url;
  },
  async join(link) {
    const app = await start("Cleo");
    const joined = await app.join(link);
    if (typeof joined !== "string") throw new Error(joined.reason);
    await follow(app.space(joined));
  },
  async send(count) {
    for (let at = 0; at < count; at++) {
      const posted = await channel.post(messageText(++sent));
      if (posted.kind !== "posted") throw new Error("the message was refused");
      const receipt = channel.receipt(posted.message);
      await until(receipt, () => ["sent", "delivered"].includes(receipt.get().level));
    }
  },
  untilReceived: (count) =>
    until(channel.messages, () => channel.messages.get().at(-1)?.text === messageText(count)),
  async floor(count) {
    const opening = indexedDB.open("floor");
    opening.onupgradeneeded = () =>
      opening.result.createObjectStore("entries", { autoIncrement: true });
    await event(opening, "success");
    const encrypt = await floorEncryptor();
    for (let at = 0; at < count; at++) {
      const row = await encrypt(messageText(at));
      const tx = opening.result.transaction("entries", "readwrite", { durability: "strict" });
      tx.objectStore("entries").put(row);
      tx.commit();
      await event(tx, "complete");
    }
    opening.result.close();
  },
  work: async () => work,
};

Object.assign(globalThis, { device });
