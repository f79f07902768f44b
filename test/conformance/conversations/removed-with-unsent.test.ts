/** A member is removed from a private channel before their device has sent everything there. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { unsendable } from "@skein/client/views/spaces/unsendable.ts";
import type { Receipt } from "@skein/client/runtime/chat/api.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import {
  another,
  eventually,
  openGeneral,
  type Person,
  spaceOf,
  type Talker,
  textsIn,
  together,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost } from "../../support/app-world.ts";
import { untilIdle } from "../../support/idle.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => {
  vi.restoreAllMocks();
  return world.end();
});

async function enter(person: Person, tag: SpaceTag): Promise<Talker> {
  const space = await vi.waitFor(() => spaceOf(person.tab, tag), eventually);
  return { ...person, space, channel: await openGeneral(space) };
}

/** Each person in the workspace, and in a private channel that Ana has started. */
async function inPrivateChannel(): Promise<
  Record<"ana" | "ben", Person> & Record<"hers" | "his", Talker>
> {
  const [ana, ben] = await together(world, "Ana", "Ben");
  const others = [ben.space.core.me];
  const tag = await ana.tab.app.conversations.start(ana.space.tag, {
    kind: "private",
    name: "board",
    others,
  });
  const [hers, his] = [await enter(ana, tag), await enter(ben, tag)];
  await untilIdle(ana.browser, ben.browser);
  return { ana, ben, hers, his };
}

function lastReceipt({ channel }: Talker): Receipt {
  return channel.receipt(channel.messages.get().at(-1)?.key ?? "").get();
}

const untilRemoved = ({ space }: Person): Promise<void> =>
  expect.poll(() => space.isRemoved.get(), eventually).toBe(true);

const untilInSync = ({ space }: Person): Promise<void> =>
  expect
    .poll(() => space.sync.get(), eventually)
    .toMatchObject({ waiting: 0, missing: 0, sendsFiles: false, equal: true });

/** Ben posts while offline, and learns of his removal from the channel when he reconnects. */
async function removeWhileOffline(hers: Talker, his: Talker): Promise<void> {
  await his.tab.app.setOffline(true);
  await his.channel.post("Late");
  await hers.space.removeMember(his.space.core.me);
  await untilIdle(hers.browser, his.browser);
  await his.tab.app.setOffline(false);
  await untilRemoved(his);
}

it("a workspace gets in sync after a readmission, although a full disk delayed a message in a lost private channel", async () => {
  const { ana, ben, his } = await inPrivateChannel();
  ben.browser.full = true;
  await his.channel.post("Late");
  await ana.space.removeMember(ben.space.core.me);
  await untilIdle(ana.browser);
  ben.browser.full = false;
  await untilRemoved(ben);
  await untilRemoved(his);
  await ana.space.setRole(ben.space.core.me, "editor");
  await untilIdle(ana.browser);
  ben.tab.app.connectNow();
  await expect.poll(() => ben.space.isRemoved.get(), eventually).toBe(false);

  await untilInSync(ben);
  expect(ben.space.sync.get().hasStrandedChanges).toBe(true);
  expect(lastReceipt(his).level).toBe("failed");
  expect(textsIn(his.channel)).toEqual(["Late"]);
  expect(ben.space.outbox.items.get()).toMatchObject([{ label: "Late" }]);
  expect(unsendable(ben.tab.app, ben.space)).toBe(0);
});

it("a removed member's message is still marked as not sent after an offline reload", async () => {
  const { ben, hers, his } = await inPrivateChannel();
  await removeWhileOffline(hers, his);
  await ben.tab.app.setOffline(true);
  ben.tab.close();
  const reloaded = await another(his);
  await untilIdle(ben.browser);
  expect(textsIn(reloaded.channel)).toEqual(["Late"]);
  expect(lastReceipt(reloaded).level).toBe("failed");
});

it("a message is marked as not sent if its author is removed before its file is uploaded", async () => {
  const { ben, hers, his } = await inPrivateChannel();
  vi.spyOn(relay.store, "putBlob").mockReturnValue(new Promise(() => {}));
  const files = await his.space.files();
  const object = await files.keep(new Blob(["plan"]), () => {}, new AbortController().signal);
  const attached = [{ name: "plan.txt", object, preview: undefined }];
  await files.say(attached);
  await his.channel.post("The plan", undefined, attached);
  await expect.poll(() => textsIn(hers.channel), eventually).toEqual(["The plan"]);
  await expect.poll(() => lastReceipt(his).waitsFor, eventually).toBe("file");
  await hers.space.removeMember(ben.space.core.me);
  await untilRemoved(his);

  await expect.poll(() => lastReceipt(his).level, eventually).toBe("failed");
  await untilInSync(ben);
  expect(ben.space.sync.get().hasStrandedChanges).toBe(true);
});

it("an unsent message is delivered when its author reconnects after being added to the private channel again", async () => {
  const { ben, hers, his } = await inPrivateChannel();
  await removeWhileOffline(hers, his);
  await untilInSync(ben);
  // Long enough for a removed device to make all of its key requests.
  await new Promise((done) => setTimeout(done, 60_000));
  await hers.space.people.admit([ben.space.core.me]);
  await untilIdle(hers.browser);
  ben.tab.app.connectNow();

  await expect.poll(() => textsIn(hers.channel), eventually).toEqual(["Late"]);
  await expect.poll(() => lastReceipt(his).level, eventually).toBe("delivered");
  await untilInSync(ben);
  expect(ben.space.sync.get().hasStrandedChanges).toBeUndefined();
});
