/** `skein/browser` erases the deleted and expired content of a space that also has chat and notes. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import { stampOfName } from "@skein/client/runtime/chat/api.ts";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { hasOnlyDocuments } from "@skein/client/engine/core/only-documents.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { dayMs } from "@skein/shared/crdt/op/expiry.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { stores } from "@skein/shared/device/stores.ts";
import { eventually, inviteFrom, type Talker, talking } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { idle, keyOf, newcomer, remove } from "../../support/chatting.ts";
import { type DocumentPage, DocumentPages, settle } from "../../support/document-pages.ts";
import { recoverableAtRelay, recoverableOnDevice } from "../../support/recoverable.ts";

let world: AppWorld;
let pages: DocumentPages;
beforeEach(() => {
  world = new AppWorld();
  pages = new DocumentPages(world);
});
afterEach(() => pages.end());

const secret = "free cruise";
const eager = { ...snapshotPolicy, idleAfterMs: 100, spreadMs: 0, againAfterMs: 100, witnesses: 5 };

const expectStored = (core: SpaceCore, isStored: boolean, text = secret) =>
  vi.waitFor(async () => expect((await recoverableOnDevice(core)).includes(text)).toBe(isStored), {
    ...eventually,
    interval: 200,
  });

/** The page then stores what 0.5.0 did: the entries, and the operations of chat deferred. */
function preventErasing({ host }: DocumentPage): void {
  Object.defineProperty(host.core, "rules", { writable: false });
}

/** Writes the secret, and resolves with a function that gets rid of it. Ana owns the space. */
type Content = (ana: Talker, ben: Talker) => Promise<() => Promise<unknown>>;

const deletedMessage =
  (by: "author" | "owner"): Content =>
  async (ana, ben) => {
    await ben.channel.post(secret);
    await ben.channel.edit(await keyOf(ben, secret), `${secret}s`);
    return () => remove(by === "owner" ? ana : ben, `${secret}s`);
  };

const deletedNote: Content = async (ana, ben) => {
  const note = await ben.space.catalog.createNote(`A ${secret}`);
  const open = await ben.space.notes.open(note);
  const paragraph = new Y.XmlElement("paragraph");
  paragraph.insert(0, [new Y.XmlText(secret)]);
  open.doc.getXmlFragment(open.fragment).push([paragraph]);
  await open.close();
  await (await ben.space.comments.open(note)).add(`A ${secret}?`, undefined);
  return async () => {
    await ana.space.catalog.trashNote(note, true);
    await ana.space.deletion.request([note]);
  };
};

const expiredMessage: Content = async (ana, ben) => {
  await ben.space.catalog.setStays(ben.channel.id, 1);
  await ben.channel.post(secret);
  return async () => {
    world.aheadMs += 2 * dayMs;
    // The devices' timers do not follow the jump of their clocks.
    for (const { tab } of [ana, ben]) await tab.app.setOffline(true);
    for (const { tab } of [ana, ben]) await tab.app.setOffline(false);
    await sleep(60_000);
  };
};

const lasting: [string, Content][] = [
  ["a message that an owner deleted", deletedMessage("owner")],
  ["a message that its author deleted", deletedMessage("author")],
  ["a permanently deleted note", deletedNote],
];

describe.each([...lasting, ["an expired message", expiredMessage] as const])("%s", (_, write) => {
  it.each(["running", "updated later"])("leaves a page that is %s", async (state) => {
    const [ana, ben] = await talking(world, "Ana", "Ben");
    let page = await pages.open("Pat", await inviteFrom(ana.space));
    if (state === "updated later") preventErasing(page);
    page.edit().text.insert(0, "Kitchen");
    const erase = await write(ana, ben);
    const other = await ben.space.chat.open(await ben.space.catalog.createChannel("other"));
    await other.post("kept message");
    await expectStored(page.host.core, true);
    await settle();

    await erase();
    await expectStored(ana.space.core, false);
    if (state === "updated later") {
      await settle();
      await expectStored(page.host.core, true);
      page.crash();
      page = await pages.open("Pat");
    }
    await expectStored(page.host.core, false);
    await expectStored(page.host.core, true, "kept message");
    expect(await recoverableAtRelay(ana.space.core, pages.relay.store)).not.toContain(secret);
    const cleo = await newcomer(world, "Cleo", ana);
    expect(await recoverableOnDevice(cleo.space.core)).not.toContain(secret);
    const { provider, text } = page.edit("plan");
    await provider.whenLoaded;
    expect(text.toJSON()).toBe("Kitchen");
  });
});

it.each(lasting)(
  "%s leaves the snapshot that a page joined from, and the page gives no verdict on the next",
  async (_, write) => {
    world.snapshots = { ...eager, publishEntries: 12 };
    const [ana] = await talking(world, "Ana");
    world.snapshots = eager;
    const ben = await newcomer(world, "Ben", ana);
    const erase = await write(ana, ben);
    await idle(ana, ben);
    for (let count = 0; count < 12; count++) await ana.channel.post("filler");
    const notice = ({ replica }: SpaceCore) => ana.space.core.board.notices.get(replica);
    const confirmed = () =>
      vi.waitFor(() => {
        const digest = notice(ana.space.core)?.published?.digest;
        expect(notice(ben.space.core)?.verdicts).toContainEqual({ digest, agrees: true });
      }, eventually);
    await settle();
    await confirmed();
    world.snapshots = { ...eager, worthEntries: 5, publishEntries: 1 };
    const { core } = (await pages.open("Pat", await inviteFrom(ana.space))).host;
    const { kv, store } = core.device;
    expect((await store.heads(core.tag)).some(({ from }) => from > 1)).toBe(true);
    await expectStored(core, true);
    expect(await hasOnlyDocuments(core)).toBe(false);
    const chunks = () =>
      kv.read([stores.blobs], (tx) => tx.range(stores.blobs, beginningWith(core.tag)));
    expect(await chunks()).not.toEqual([]);

    await erase();
    await expectStored(core, false);
    await expect.poll(chunks, eventually).toEqual([]);
    await settle();
    await confirmed();
    expect(notice(core)?.published).toBeUndefined();
    expect(notice(core)?.verdicts ?? []).toEqual([]);
    await expectStored((await newcomer(world, "Cleo", ana)).space.core, false);
  },
);

it("a page keeps a message that someone who is not an owner tried to erase", async () => {
  const [ana, ben] = await talking(world, "Ana", "Ben");
  const { core } = (await pages.open("Pat", await inviteFrom(ana.space))).host;
  await ana.channel.post(secret);
  await ana.channel.post("mistake");
  const message = stampOfName(ben.channel.nameOf(await keyOf(ben, secret)) ?? "")!;
  await ben.space.core.append(ben.channel.id, () => [
    encodeAmendment({ kind: "delete", message }),
    encodeAmendment({ kind: "erase", message, timeMs: 1, parent: undefined }),
  ]);
  await settle();
  await remove(ana, "mistake");
  await expectStored(core, false, "mistake");
  await expectStored(core, true);
});

it("a page does not start the erasing code in a space that has only documents", async () => {
  const { ana, ben } = await pages.pair();
  ana.edit().text.insert(0, "Kitchen");
  await ana.space.invite({ role: "reader" });
  await settle();
  expect([ana.host.core.rules, ben.host.core.rules]).toEqual([undefined, undefined]);
});
