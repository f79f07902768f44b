// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import * as Y from "yjs";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import { Space } from "@skein/client/engine/space.ts";
import { PersonalSettings } from "@skein/client/engine/core/settings.ts";
import { SpaceRecords } from "@skein/client/engine/core/space-records.ts";
import {
  another,
  arrive,
  eventually,
  inviteFrom,
  joined,
  openGeneral,
  spaceOf,
  talking,
  type Talker,
  untilKept,
  untilMembers,
} from "../../support/app-people.ts";
import { AppWorld, type RelayHost, type Tab } from "../../support/app-world.ts";

let world: AppWorld;
let relay: RelayHost;
beforeEach(() => {
  world = new AppWorld();
  relay = world.relay();
});
afterEach(() => world.end());

const member = (name: string) => arrive(world, name);

describe("two devices and a relay", () => {
  it("chat both ways, with message status from waiting to read", async () => {
    const ana = await member("Ana");
    const ben = await member("Ben");
    const tag = await ana.tab.app.createSpace("Garden");
    const here = spaceOf(ana.tab, tag);
    const there = await joined(ben.tab, await inviteFrom(here));
    await vi.waitFor(
      () => expect(there.members.get().map(({ name }) => name)).toEqual(["Ana", "Ben"]),
      eventually,
    );
    expect(there.name.get()).toBe("Garden");
    await untilMembers(here, 2);

    const [anas, bens] = [await openGeneral(here), await openGeneral(there)];
    const posted = await anas.post("Hello");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    expect(anas.messages.get().map(({ text }) => text)).toEqual(["Hello"]);
    await vi.waitFor(
      () => expect(bens.messages.get().map(({ text }) => text)).toEqual(["Hello"]),
      eventually,
    );
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("delivered"), eventually);
    expect(there.chat.channels.get()[0]?.unread).toBe(1);
    bens.markRead(bens.messages.get()[0]?.key ?? "");
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
    await vi.waitFor(() => expect(there.chat.channels.get()[0]?.unread).toBe(0), eventually);
    expect(anas.messages.get()).toHaveLength(1);
    await vi.waitFor(() => expect(here.outbox.items.get()).toEqual([]), eventually);
    expect(relay.connectionCount).toBe(2);
  });

  it("keep working without the relay, even after a reload, and converge when it returns", async () => {
    const ana = await member("Ana");
    const ben = await member("Ben");
    const tag = await ana.tab.app.createSpace("Garden");
    await joined(ben.tab, await inviteFrom(spaceOf(ana.tab, tag)));
    const settled = (space: Space) =>
      vi.waitFor(
        () => expect(space.sync.get()).toMatchObject({ waiting: 0, equal: true }),
        eventually,
      );
    await untilMembers(spaceOf(ana.tab, tag), 2);
    await settled(spaceOf(ana.tab, tag));
    await settled(spaceOf(ben.tab, tag));

    relay.stop();
    for (const [tab, words] of [
      [ana.tab, ["one", "two"]],
      [ben.tab, ["three"]],
    ] as const) {
      const channel = await openGeneral(spaceOf(tab, tag));
      for (const text of words) await channel.post(text);
      await vi.waitFor(
        () => expect(channel.messages.get().map(({ pending }) => pending)).not.toContain(true),
        eventually,
      );
      tab.die();
    }

    const [anas, bens] = [await ana.browser.tab(), await ben.browser.tab()];
    const here = spaceOf(anas, tag);
    await vi.waitFor(() => expect(here.sync.get().waiting).toBe(2), eventually);
    await vi.waitFor(
      () => expect(here.outbox.items.get().map(({ label }) => label)).toEqual(["one", "two"]),
      eventually,
    );
    expect(here.outbox.items.get().every(({ kind }) => kind === "message")).toBe(true);
    const channel = await openGeneral(here);
    await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(2), eventually);
    const [first] = channel.messages.get();
    expect(channel.receipt(first?.key ?? "").get().level).toBe("waiting");
    await channel.post("four");
    await vi.waitFor(() => expect(here.sync.get().waiting).toBe(3), eventually);

    relay.start();
    const texts = async (tab: Tab) => {
      const open = await openGeneral(spaceOf(tab, tag));
      await vi.waitFor(() => expect(open.messages.get()).toHaveLength(4), eventually);
      return open.messages.get().map(({ text }) => text);
    };
    const [onAnas, onBens] = [await texts(anas), await texts(bens)];
    expect(onAnas).toEqual(onBens);
    expect(onAnas.filter((text) => text !== "three")).toEqual(["one", "two", "four"]);
    await vi.waitFor(() => expect(here.outbox.items.get()).toEqual([]), eventually);
    await vi.waitFor(
      () => expect(channel.receipt(first?.key ?? "").get().level).toBe("delivered"),
      eventually,
    );
  });
});

describe("tabs of one device", () => {
  it("share one log and one socket, and show every message once", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const tabs = [ana.tab, await ana.browser.tab(), await ana.browser.tab()];
    const channels = await Promise.all(tabs.map((tab) => openGeneral(spaceOf(tab, tag))));
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(spaceOf(tabs[1] ?? ana.tab, tag)));
    const bens = await openGeneral(there);
    for (const tab of tabs) await untilMembers(spaceOf(tab, tag), 2);

    await Promise.all(
      channels.flatMap((channel, tab) => [1, 2, 3].map((n) => channel.post(`${tab}.${n}`))),
    );
    await bens.post("from Ben");
    for (const channel of [...channels, bens]) {
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(10), eventually);
    }
    const orders = [...channels, bens].map((channel) =>
      channel.messages.get().map(({ text }) => text),
    );
    for (const order of orders) {
      expect(order).toEqual(orders[0]);
      for (const tab of [0, 1, 2]) {
        expect(order.filter((text) => text.startsWith(`${tab}.`))).toEqual(
          [1, 2, 3].map((n) => `${tab}.${n}`),
        );
      }
    }
    expect(relay.connectionCount).toBe(2);
    for (const [at, channel] of channels.entries()) {
      const own = channel.messages.get().find(({ text }) => text === `${at}.1`);
      await vi.waitFor(
        () => expect(channel.receipt(own?.key ?? "").get().level).toBe("delivered"),
        eventually,
      );
    }
  });

  it("take over the connection when the leader tab closes", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const second = await ana.browser.tab();
    const ben = await member("Ben");
    const bens = await openGeneral(await joined(ben.tab, await inviteFrom(spaceOf(second, tag))));
    ana.tab.close();
    const channel = await openGeneral(spaceOf(second, tag));
    await channel.post("still here");
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(1), eventually);
    expect(relay.connectionCount).toBe(2);
  });

  it("show changes that the leader tab applied but crashed before announcing", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const second = await ana.browser.tab();
    const ben = await member("Ben");
    const bensSpace = await joined(ben.tab, await inviteFrom(spaceOf(second, tag)));
    const bens = await openGeneral(bensSpace);
    const [shown, hidden] = [
      await openGeneral(spaceOf(second, tag)),
      await openGeneral(spaceOf(ana.tab, tag)),
    ];
    await bens.post("before");
    await vi.waitFor(() => expect(shown.messages.get()).toHaveLength(1), eventually);

    ana.browser.muted.add(ana.tab.number);
    await bens.post("untold");
    await bensSpace.catalog.createChannel("orchard");
    await vi.waitFor(() => expect(hidden.messages.get()).toHaveLength(2), eventually);
    await vi.waitFor(
      () => expect(spaceOf(ana.tab, tag).chat.channels.get()).toHaveLength(2),
      eventually,
    );
    expect(shown.messages.get()).toHaveLength(1);
    ana.tab.close();
    await vi.waitFor(() => expect(shown.messages.get()).toHaveLength(2), eventually);
    await vi.waitFor(
      () => expect(spaceOf(second, tag).chat.channels.get()).toHaveLength(2),
      eventually,
    );
  });

  it("discover a space created between listing the spaces and subscribing to changes", async () => {
    const browser = world.browser("Ana");
    const first = await browser.tab();
    await first.app.introduce("Ana");
    const [read, made] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    const all = vi.spyOn(SpaceRecords.prototype, "all");
    all.mockImplementationOnce(async function (this: SpaceRecords) {
      all.mockRestore();
      const records = await this.all();
      read.resolve();
      await made.promise;
      return records;
    });
    const starting = browser.tab();
    await read.promise;
    // Once this tab has been notified, so has the starting tab.
    const third = await browser.tab();
    const tag = await first.app.createSpace("Garden");
    await vi.waitFor(() => expect(third.app.space(tag)).toBeDefined(), eventually);
    third.die();
    first.die();
    made.resolve();
    const { app } = await starting;
    await vi.waitFor(() => expect(app.space(tag)).toBeDefined(), eventually);
  });

  it("learn of a new identity, of new spaces and of names from one another", async () => {
    const browser = world.browser("Ana");
    const [first, second] = [await browser.tab(), await browser.tab()];
    await first.app.introduce("Ana");
    await vi.waitFor(() => expect(second.app.me.get()?.name).toBe("Ana"), eventually);
    const tag = await second.app.createSpace("Garden");
    await vi.waitFor(() => expect(first.app.spaces.get()).toHaveLength(1), eventually);
    await first.app.rename("Anna");
    await vi.waitFor(() => expect(second.app.me.get()?.name).toBe("Anna"), eventually);
    await vi.waitFor(
      () => expect(spaceOf(second, tag).members.get()[0]?.name).toBe("Anna"),
      eventually,
    );
  });

  it("do not overwrite a setting that is still being saved with its initial value", async () => {
    const [ana] = await talking(world, "Ana");
    const personal = new PersonalSettings(ana.space.core);
    await Promise.all([personal.set("name", "Anna"), personal.setFirst("name", "Ana")]);
    expect(personal.get("name").get()).toBe("Anna");
  });

  it("show the user's new name in the member list as soon as the user changes it", async () => {
    const [ana] = await talking(world, "Ana");
    const name = () => ana.space.members.get()[0]?.name;
    // Rebuilds the list whenever it may have changed, as a view does.
    ana.space.members.subscribe(() => void name());
    const shown: unknown[] = [];
    ana.tab.app.me.subscribe(() => queueMicrotask(() => shown.push(name())));
    await ana.tab.app.rename("Anna");
    await vi.waitFor(() => expect(shown[0]).toBe("Anna"), eventually);
  });

  it("share their read marks", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const second = await ana.browser.tab();
    const ben = await member("Ben");
    const bens = await openGeneral(await joined(ben.tab, await inviteFrom(spaceOf(second, tag))));
    await bens.post("one");
    await bens.post("two");
    const unreadIn = (tab: Tab) => tab.app.spaces.get()[0]?.unread;
    for (const tab of [ana.tab, second]) {
      await vi.waitFor(() => expect(unreadIn(tab)).toBe(2), eventually);
    }
    const channel = await openGeneral(spaceOf(second, tag));
    expect(channel.firstUnread.get()).toBe(channel.messages.get()[0]?.key);
    channel.markRead(channel.messages.get()[1]?.key ?? "");
    for (const tab of [ana.tab, second]) {
      await vi.waitFor(() => expect(unreadIn(tab)).toBe(0), eventually);
    }
    // It was published, so a reload knows it too.
    const receipt = bens.receipt(bens.messages.get()[1]?.key ?? "");
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);
    for (const tab of [ana.tab, second]) tab.close();
    const third = await ana.browser.tab();
    const again = await openGeneral(spaceOf(third, tag));
    expect(again.firstUnread.get()).toBeUndefined();
  });

  it("complete a join that a closed tab left unfinished", async () => {
    const [ana, ben] = [await member("Ana"), await member("Ben")];
    const here = spaceOf(ana.tab, await ana.tab.app.createSpace("Garden"));
    const there = await joined(ben.tab, await inviteFrom(here));
    ben.browser.full = true;
    void there.core.introduce();
    await vi.waitFor(() => expect(ben.tab.app.troubles.get()).not.toEqual([]), eventually);
    ben.tab.close();
    ben.browser.full = false;
    await (await openGeneral(spaceOf(await ben.browser.tab(), here.tag))).post("here");
    await untilMembers(here, 2);
  });

  it("act as separate users with their own connections when opened under different profile names", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const b = await ana.browser.tab({ replica: "b" });
    expect(b.app.me.get()).toBeUndefined();
    await b.app.introduce("Bea");
    const there = await joined(b, await inviteFrom(spaceOf(ana.tab, tag)));
    const [anas, beas] = [await openGeneral(spaceOf(ana.tab, tag)), await openGeneral(there)];
    await anas.post("from Ana");
    await beas.post("from Bea");
    for (const channel of [anas, beas]) {
      await vi.waitFor(() => expect(channel.messages.get()).toHaveLength(2), eventually);
    }
    expect(relay.connectionCount).toBe(2);
  });
});

describe("a device whose disk is full", () => {
  it("shows new changes as unsaved, reports the error, and saves them once there is space", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const space = spaceOf(ana.tab, tag);
    const channel = await openGeneral(space);
    ana.browser.full = true;
    const posted = await channel.post("precious");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const kinds = () => ana.tab.app.troubles.get().map(({ kind }) => kind);
    await vi.waitFor(() => expect(kinds()).toContain("storage full"), eventually);
    expect(channel.messages.get()).toMatchObject([{ text: "precious", pending: true }]);
    expect(channel.receipt(posted.message).get().level).toBe("saving");
    ana.browser.full = false;
    await vi.waitFor(() => expect(kinds()).toEqual([]), eventually);
    await vi.waitFor(
      () => expect(channel.receipt(posted.message).get().level).toBe("sent"),
      eventually,
    );
    expect(channel.messages.get()).toHaveLength(1);
  });
});

describe("invites", () => {
  it("preview their space, count uses, and stop working when revoked", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const space = spaceOf(ana.tab, tag);
    await inviteFrom(space);
    const once = await space.createInvite({ role: "owner", expiresMs: undefined, uses: 1 });
    if (once.kind !== "link") throw new Error(once.detail);
    await vi.waitFor(
      () =>
        expect(
          space.invites.rows.get().map(({ role, usesAllowed }) => [role, usesAllowed]),
        ).toEqual([
          ["editor", undefined],
          ["owner", 1],
        ]),
      eventually,
    );

    const ben = await member("Ben");
    expect(await ben.tab.app.readInvite(`look: ${once.url}.`)).toMatchObject({
      kind: "invite",
      space: "Garden",
      inviter: "Ana",
      role: "owner",
      mine: undefined,
    });
    const there = await joined(ben.tab, once.url);
    expect(await ben.tab.app.join(once.url)).toMatchObject({ reason: "expired or used up" });
    await vi.waitFor(() => expect(there.myRole.get()).toBe("owner"), eventually);
    await vi.waitFor(() => expect(space.invites.rows.get()[1]?.usesMade).toBe(1), eventually);
    await vi.waitFor(() => expect(there.waitingForFirst.get()).toBe(false), eventually);

    const [first] = space.invites.rows.get();
    if (first?.url === undefined) throw new Error("an invite without its link");
    expect(await ana.tab.app.readInvite(first.url)).toMatchObject({ mine: tag });
    expect(await space.invites.revoke(first.id)).toEqual({ kind: "done" });
    await vi.waitFor(() => expect(space.invites.rows.get()[0]?.revoked).toBe(true), eventually);
    const cy = await member("Cy");
    expect(await cy.tab.app.join(first.url)).toMatchObject({ reason: "unknown or revoked" });
  });

  it("give a reason when they are invalid", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const url = await inviteFrom(spaceOf(ana.tab, tag));
    const ben = await member("Ben");
    const reasonFor = async (link: string) => {
      const answer = await ben.tab.app.readInvite(link);
      return answer.kind === "refusal" ? answer.reason : answer.kind;
    };
    expect(await reasonFor("hello")).toBe("not a link");
    expect(await reasonFor(url.slice(0, -3))).toBe("damaged");
    expect(await reasonFor(`${url.slice(0, -4)}AAAA`)).toBe("damaged");
    const elsewhere = url.replace("relay.test", "nowhere.test");
    // A link from before a move works if this relay holds its invite.
    expect(await reasonFor(elsewhere)).toBe("invite");
    expect(await reasonFor(elsewhere.replace(/join\/[\w-]{4}/, "join/AAAA"))).toBe(
      "other host unreachable",
    );
    expect(await reasonFor(url.replace(/join\/[\w-]{4}/, "join/AAAA"))).toBe("unknown or revoked");
    relay.stop();
    expect(await reasonFor(url)).toBe("relay unreachable");
    relay.start();
  });

  it("admit a user while no member is online, and let them write immediately", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const url = await inviteFrom(spaceOf(ana.tab, tag));
    const space = spaceOf(ana.tab, tag);
    await vi.waitFor(() => expect(space.sync.get().waiting).toBe(0), eventually);
    relay.stop();
    const ben = await member("Ben");
    relay.start();
    ana.tab.close();
    const there = await joined(ben.tab, url);
    const channel = await openGeneral(there);
    await channel.post("anybody?");
    expect(channel.messages.get()).toMatchObject([{ text: "anybody?", isMine: true }]);
    const back = await ana.browser.tab();
    const anas = await openGeneral(spaceOf(back, tag));
    await vi.waitFor(
      () => expect(anas.messages.get()).toMatchObject([{ text: "anybody?", authorName: "Ben" }]),
      eventually,
    );
  });
});

/** A note's blocks, in order. */
const textOf = (doc: Y.Doc, fragment: string): string => doc.getXmlFragment(fragment).toJSON();

function paragraph(doc: Y.Doc, fragment: string, at: number, words: string): void {
  const block = new Y.XmlElement("paragraph");
  block.insert(0, [new Y.XmlText(words)]);
  doc.getXmlFragment(fragment).insert(at, [block]);
}

describe("notes", () => {
  it("converge when two devices and two tabs edit them at once", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const id = await spaceOf(ana.tab, tag).catalog.createNote("Plan");
    const second = await ana.browser.tab();
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(spaceOf(ana.tab, tag)));
    await vi.waitFor(
      () => expect(there.catalog.notes.get().map(({ title }) => title)).toEqual(["Plan"]),
      eventually,
    );
    const notes = await Promise.all([
      spaceOf(ana.tab, tag).notes.open(id),
      spaceOf(second, tag).notes.open(id),
      there.notes.open(id),
    ]);
    for (const [at, { doc, fragment }] of notes.entries()) {
      for (let n = 0; n < 5; n++) paragraph(doc, fragment, 0, `${at}.${n}`);
    }
    const texts = () => notes.map(({ doc, fragment }) => textOf(doc, fragment));
    await vi.waitFor(() => {
      const [first] = texts();
      for (const at of [0, 1, 2]) {
        for (let n = 0; n < 5; n++) expect(first).toContain(`${at}.${n}`);
      }
      expect(new Set(texts()).size).toBe(1);
    }, eventually);
    await vi.waitFor(() => expect(notes[0]?.level.get().level).toBe("read"), eventually);
    expect(notes[0]?.level.get().seenBy).toHaveLength(1);
    for (const note of notes) await note.close();
    const again = await there.notes.open(id);
    expect(textOf(again.doc, again.fragment)).toBe(texts()[0]);
  });

  it("keep the last typed text when closed, and reuse their Yjs client id when reopened", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const space = spaceOf(ana.tab, tag);
    const id = await space.catalog.createNote("Plan");
    const clients: number[] = [];
    for (const words of ["one", "two", "three"]) {
      const note = await space.notes.open(id);
      paragraph(note.doc, note.fragment, 0, words);
      clients.push(note.doc.clientID);
      await note.close();
    }
    expect(new Set(clients).size).toBe(1);
    ana.tab.die();
    const after = await ana.browser.tab();
    const note = await spaceOf(after, tag).notes.open(id);
    await vi.waitFor(
      () =>
        expect(textOf(note.doc, note.fragment)).toBe(
          ["three", "two", "one"].map((each) => `<paragraph>${each}</paragraph>`).join(""),
        ),
      eventually,
    );
    expect(note.level.get().level).not.toBe("none");
  });

  it("show the latest change's delivery status, and lose nothing on a full disk", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const space = spaceOf(ana.tab, tag);
    const note = await space.notes.open(await space.catalog.createNote("Plan"));
    expect(note.level.get().level).toBe("none");
    ana.browser.full = true;
    paragraph(note.doc, note.fragment, 0, "precious");
    expect(note.level.get().level).toBe("saving");
    await vi.waitFor(() => expect(note.trouble.get()?.kind).toBe("storage full"), eventually);
    ana.browser.full = false;
    await vi.waitFor(() => expect(note.level.get().level).toBe("sent"), eventually);
    expect(note.trouble.get()).toBeUndefined();
  });

  it("can be duplicated at any length, and marked as favourites per user", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const space = spaceOf(ana.tab, tag);
    const note = await space.notes.open(await space.catalog.createNote("Plan"));
    for (let at = 0; at < 12; at++) paragraph(note.doc, note.fragment, at, `${at}`.repeat(20_000));
    await vi.waitFor(() => expect(note.level.get().level).toBe("sent"), eventually);
    await space.catalog.tagNote(note.id, { add: ["garden"] });
    const copy = await space.notes.duplicate(note.id, "Plan B");
    if (copy === undefined) throw new Error("no copy");
    expect(space.catalog.tree.get().get(copy)?.tags).toEqual(["garden"]);
    await space.notes.setFavourite(copy, true);
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(space));
    await vi.waitFor(
      () => expect(there.catalog.notes.get().map(({ title }) => title)).toEqual(["Plan", "Plan B"]),
      eventually,
    );
    const read = await there.notes.open(copy);
    const textOf = (each: OpenNote) => each.doc.getXmlFragment(each.fragment).toJSON();
    await vi.waitFor(() => expect(textOf(read) === textOf(note)).toBe(true), eventually);
    expect([space, there].map(({ notes: { favourites } }) => favourites.get())).toEqual([
      [copy],
      [],
    ]);
  });

  it("show the cursors of other devices and tabs under their own ids", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const id = await spaceOf(ana.tab, tag).catalog.createNote("Plan");
    const second = await ana.browser.tab();
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(spaceOf(ana.tab, tag)));
    const notes = await Promise.all([
      spaceOf(ana.tab, tag).notes.open(id),
      spaceOf(second, tag).notes.open(id),
      there.notes.open(id),
    ]);
    const names = ["first", "second", "Ben"];
    for (const [at, { awareness }] of notes.entries()) {
      awareness.setLocalStateField("user", { name: names[at] });
    }
    const byName = (a = "", b = "") => (a < b ? -1 : 1);
    const seenBy = (note: (typeof notes)[number]) =>
      [...note.awareness.getStates().values()].map(
        (state) => (state["user"] as { name: string } | undefined)?.name,
      );
    for (const note of notes) {
      await vi.waitFor(
        () => expect(seenBy(note).toSorted(byName)).toEqual(["Ben", "first", "second"]),
        {
          ...eventually,
        },
      );
    }
    await notes[2].close();
    await vi.waitFor(
      () => expect(seenBy(notes[0]).toSorted(byName)).toEqual(["first", "second"]),
      eventually,
    );
  });
});

describe("the list of channels and notes", () => {
  it("syncs every member's changes, and is still shown after a reload without a relay", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const here = spaceOf(ana.tab, tag);
    expect(here.chat.channels.get()).toMatchObject([{ name: "general", general: true }]);
    const plans = await here.catalog.createNote("Plans");
    await here.catalog.createChannel("harvest");
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(here));
    await vi.waitFor(() => expect(there.chat.channels.get()).toHaveLength(2), eventually);
    await there.notes.rename(plans, "Great plans");
    const [first, harvest] = there.chat.channels.get().map(({ id }) => id);
    if (first === undefined || harvest === undefined) throw new Error("no channels");
    await there.chat.describe(harvest, { topic: "What we brought in" });
    await there.chat.pin(harvest, true);
    await vi.waitFor(
      () =>
        expect(here.chat.channels.get()).toMatchObject([
          { name: "harvest", topic: "What we brought in", pinned: true },
          { name: "general", pinned: false },
        ]),
      eventually,
    );
    await here.chat.pin(harvest, false);
    await here.chat.archive(harvest, true);
    await here.chat.archive(first, true);
    await vi.waitFor(
      () =>
        expect(there.chat.channels.get()).toMatchObject([
          { name: "general", archived: false },
          { name: "harvest", archived: true, pinned: false },
        ]),
      eventually,
    );
    await there.catalog.createNote("Another");
    const titles = (space: Space) => space.catalog.notes.get().map(({ title }) => title);
    await vi.waitFor(() => expect(titles(here)).toEqual(["Great plans", "Another"]), eventually);
    await here.catalog.trashNote(plans, true);
    await vi.waitFor(
      () => expect(there.catalog.notes.get().map(({ trashed }) => trashed)).toEqual([true, false]),
      eventually,
    );
    expect(here.catalog.notes.get()[1]?.createdBy).toBe(ben.tab.app.me.get()?.member);
    await there.catalog.trashNote(plans, false);
    const folder = await there.catalog.createFolder("This year");
    const inner = await there.catalog.createFolder("Spring", folder);
    await there.catalog.moveNote(plans, inner, "first");
    const pathTo = (space: Space, id = plans): (string | undefined)[] => {
      const tree = space.catalog.tree.get();
      const above = tree.parentOf(id);
      return [...(above === undefined ? [] : pathTo(space, above)), tree.get(id)?.title];
    };
    const inSpring = ["This year", "Spring", "Great plans"];
    await vi.waitFor(() => expect(pathTo(here)).toEqual(inSpring), eventually);
    await here.catalog.archiveNote(inner, true);
    const isListed = () => there.catalog.tree.get().isListed(plans);
    await vi.waitFor(() => expect(isListed()).toBe(false), eventually);
    await there.catalog.archiveNote(inner, false);
    expect(isListed()).toBe(true);
    await here.catalog.trashNote(folder, true);
    expect(here.catalog.notes.get().map(({ trashed }) => trashed)).toEqual([true, false]);
    await here.catalog.trashNote(folder, false);
    expect(here.catalog.notes.get().map(({ trashed }) => trashed)).toEqual([false, false]);
    ana.tab.close();
    relay.stop();
    const back = await ana.browser.tab();
    expect(titles(spaceOf(back, tag))).toEqual(["Great plans", "Another"]);
    expect(pathTo(spaceOf(back, tag))).toEqual(inSpring);
    expect(
      spaceOf(back, tag)
        .chat.channels.get()
        .map(({ name }) => name),
    ).toEqual(["general", "harvest"]);
  });
});

describe("presence", () => {
  it("shows who is online, their location and typing, and who has left", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const here = spaceOf(ana.tab, tag);
    const ben = await member("Ben");
    const there = await joined(ben.tab, await inviteFrom(here));
    const rowOf = (space: Space, name: string) =>
      space.members.get().find((member) => member.name === name);
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.presence).toBe("online"), eventually);
    await vi.waitFor(() => expect(rowOf(there, "Ana")?.presence).toBe("online"), eventually);
    expect(here.sync.get().devicesOnline).toBe(1);

    const bens = await openGeneral(there);
    there.setFocus(bens.id);
    bens.typing();
    await vi.waitFor(
      () => expect(rowOf(here, "Ben")).toMatchObject({ where: bens.id, typingIn: bens.id }),
      eventually,
    );
    await bens.post("there");
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.typingIn).toBeUndefined(), eventually);
    ben.tab.active.set(false);
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.presence).toBe("away"), eventually);
    ben.tab.active.set(true);
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.presence).toBe("online"), eventually);
    ben.tab.close();
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.presence).toBe("offline"), eventually);

    // A returning device learns immediately who is online.
    const again = await ben.browser.tab();
    await vi.waitFor(
      () => expect(rowOf(spaceOf(again, tag), "Ana")?.presence).toBe("online"),
      eventually,
    );
    await vi.waitFor(() => expect(rowOf(here, "Ben")?.presence).toBe("online"), eventually);
  });
});

describe("working offline", () => {
  it("is a device setting that applies to all tabs and survives a restart", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const second = await ana.browser.tab();
    await vi.waitFor(() => expect(second.app.network.get().kind).toBe("connected"), eventually);
    await second.app.setOffline(true);
    for (const tab of [ana.tab, second]) {
      await vi.waitFor(() => expect(tab.app.network.get().kind).toBe("off"), eventually);
    }
    await vi.waitFor(() => expect(relay.connectionCount).toBe(0), eventually);
    const channel = await openGeneral(spaceOf(ana.tab, tag));
    await channel.post("alone");
    for (const tab of [ana.tab, second]) tab.close();
    const third = await ana.browser.tab();
    expect(third.app.network.get().kind).toBe("off");
    expect(relay.connectionCount).toBe(0);
    await third.app.setOffline(false);
    await vi.waitFor(() => expect(third.app.network.get().kind).toBe("connected"), eventually);
    await vi.waitFor(() => expect(spaceOf(third, tag).sync.get().waiting).toBe(0), eventually);
  });
});

describe("a device's local data", () => {
  it("keeps a draft when another tab on the same channel closes later", async () => {
    const [ana] = await talking(world, "Ana");
    const other = await another(ana);
    ana.channel.changeDraft({ text: "half a thought" });
    ana.tab.close();
    other.tab.close();
    expect((await another(ana)).channel.draft.get().text).toBe("half a thought");
  });

  it("shares a draft between tabs, and clears it in all once it is sent", async () => {
    const [ana] = await talking(world, "Ana");
    const other = await another(ana, { isUnattended: true });
    const goTo = (to: Talker, from: Talker) => {
      from.tab.active.set(false);
      to.tab.active.set(true);
    };
    const shows = ({ channel }: Talker, text: string) =>
      vi.waitFor(() => expect(channel.draft.get().text).toBe(text), eventually);
    ana.channel.changeDraft({ text: "half a thought" });
    goTo(other, ana);
    await shows(other, "half a thought");
    await other.channel.post("half a thought");
    other.channel.changeDraft({ text: "" });
    goTo(ana, other);
    await shows(ana, "");
  });

  it("keeps a draft when a background tab finishes sending", async () => {
    const [ana] = await talking(world, "Ana");
    const other = await another(ana);
    ana.channel.changeDraft({ text: "with a large file" });
    ana.tab.active.set(false);
    other.channel.changeDraft({ text: "something else" });
    other.tab.close();
    ana.channel.changeDraft({ text: "" });
    ana.tab.close();
    expect((await another(ana)).channel.draft.get().text).toBe("something else");
  });

  it("keeps a draft when the page closes before the database write completes", async () => {
    const [ana] = await talking(world, "Ana");
    ana.channel.changeDraft({ text: "half a thought" });
    ana.browser.slowMs = 50;
    ana.tab.hide();
    ana.tab.die();
    ana.browser.slowMs = 0;
    const { channel } = await another(ana);
    expect(channel.draft.get().text).toBe("half a thought");
    channel.changeDraft({ text: "" });
    const isKept = async () => expect((await another(ana)).channel.draft.get().text).toBe("");
    await vi.waitFor(isKept, eventually);
  });

  it("keeps a newer app version's draft until the user types over it", async () => {
    const [ana] = await talking(world, "Ana");
    const { device, tag } = ana.space.core;
    const later = '\0{"form":3,"words":[]}';
    await device.queries.changeDraft(tag, ana.channel.id, () => later);
    const { channel } = await another(ana);
    expect(channel.draft.get().text).toBe("");
    channel.close();
    expect(await device.queries.draft(tag, ana.channel.id)).toBe(later);
  });

  it("keeps drafts until they are sent and committed", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const channel = await openGeneral(spaceOf(ana.tab, tag));
    channel.changeDraft({ text: "half a tho" });
    channel.changeDraft({ text: "half a thought" });
    ana.tab.close();
    const second = await ana.browser.tab();
    const again = await openGeneral(spaceOf(second, tag));
    expect(again.draft.get().text).toBe("half a thought");
    const posted = await again.post(again.draft.get().text);
    if (posted.kind !== "posted") throw new Error(posted.kind);
    again.changeDraft({ text: "" });
    await vi.waitFor(
      () => expect(again.receipt(posted.message).get().level).not.toBe("saving"),
      eventually,
    );
    second.close();
    const third = await ana.browser.tab();
    expect((await openGeneral(spaceOf(third, tag))).draft.get().text).toBe("");
  });

  it("keeps settings across tabs and reloads", async () => {
    const ana = await member("Ana");
    const second = await ana.browser.tab();
    await ana.tab.app.setSetting("theme", "dark");
    expect(ana.tab.app.setting("theme").get()).toBe("dark");
    await vi.waitFor(() => expect(second.app.setting("theme").get()).toBe("dark"), eventually);
    await second.app.setSetting("theme", "");
    await vi.waitFor(() => expect(ana.tab.app.setting("theme").get()).toBeUndefined(), eventually);
    await second.app.setSetting("theme", "light");
    for (const tab of [ana.tab, second]) tab.close();
    const third = await ana.browser.tab();
    await vi.waitFor(() => expect(third.app.setting("theme").get()).toBe("light"), eventually);
  });

  it("leaks no names, text or keys into a diagnostic report", async () => {
    const ana = await member("Anastasia");
    const tag = await ana.tab.app.createSpace("Gardeners");
    const space = spaceOf(ana.tab, tag);
    const url = await inviteFrom(space);
    const note = await space.catalog.createNote("Secretplan");
    await (await openGeneral(space)).post("hushhush");
    const report = await ana.tab.app.devices.diagnostics();
    expect(report).toContain("own log:");
    for (const word of ["Anastasia", "Gardeners", "Secretplan", "hushhush", note, tag]) {
      expect(report).not.toContain(word);
    }
    expect(report).not.toContain(url.slice(-22));
    const { record, identity } = spaceOf(ana.tab, tag).core;
    const { contentKeys, seeds } = record.get();
    const ofSpace: unknown[] = Object.values(seeds);
    const secrets = [...contentKeys, ...ofSpace, identity().seed];
    for (const secret of secrets.filter((each) => each instanceof Uint8Array)) {
      for (const coding of ["hex", "base64", "base64url"] as const) {
        expect(report).not.toContain(Buffer.from(secret).toString(coding).slice(0, 21));
      }
    }
  });

  it("is reported as lost when the browser has erased it", async () => {
    const ana = await member("Ana");
    ana.tab.close();
    ana.browser.disks.clear();
    const after = await ana.browser.tab();
    expect(after.app.me.get()).toBeUndefined();
    expect(after.app.troubles.get()).toMatchObject([{ kind: "storage evicted" }]);
    await after.app.introduce("Ana");
    expect(after.app.troubles.get()).toEqual([]);
  });
});

describe("a leader tab", () => {
  it("that was replaced steps down, queues for leadership again, and shows no duplicates", async () => {
    const ana = await member("Ana");
    const tag = await ana.tab.app.createSpace("Garden");
    const here = spaceOf(ana.tab, tag);
    const ben = await member("Ben");
    const bens = await openGeneral(await joined(ben.tab, await inviteFrom(here)));
    const anas = await openGeneral(here);
    await bens.post("one");
    await vi.waitFor(() => expect(anas.messages.get()).toHaveLength(1), eventually);
    // As if another tab had led while this one was frozen.
    if (!(here instanceof Space)) throw new Error("not a space of ours");
    await here.core.device.store.takeLeadership();
    await bens.post("two");
    await anas.post("three");
    await vi.waitFor(() => expect(anas.messages.get()).toHaveLength(3), eventually);
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(3), eventually);
    await untilKept(here, spaceOf(ben.tab, tag));
    expect(relay.connectionCount).toBe(2);
    ana.tab.close();
    const again = await openGeneral(spaceOf(await ana.browser.tab(), tag));
    expect(again.messages.get().map(({ text }) => text)).toEqual(
      bens.messages.get().map(({ text }) => text),
    );
  });

  it("adds the device once when several tabs join at the same time", async () => {
    const ana = await member("Ana");
    const here = spaceOf(ana.tab, await ana.tab.app.createSpace("Garden"));
    const url = await inviteFrom(here);
    const ben = await member("Ben");
    const second = await ben.browser.tab();
    const tags = await Promise.all([ben.tab, second].map(({ app }) => app.join(url)));
    expect(tags).toEqual([here.tag, here.tag]);
    for (const [at, tab] of [ben.tab, second].entries()) {
      await (await openGeneral(spaceOf(tab, here.tag))).post(`from tab ${at}`);
    }
    const anas = await openGeneral(here);
    await vi.waitFor(() => expect(anas.messages.get()).toHaveLength(2), eventually);
    const row = here.members.get().find(({ name }) => name === "Ben");
    expect(row?.devices).toHaveLength(1);
  });
});

describe("message info", () => {
  it("counts only members who had joined when the message was written", async () => {
    const ana = await member("Ana");
    const here = spaceOf(ana.tab, await ana.tab.app.createSpace("Garden"));
    const url = await inviteFrom(here);
    const ben = await member("Ben");
    const bens = await openGeneral(await joined(ben.tab, url));
    await untilMembers(here, 2);
    const anas = await openGeneral(here);
    const posted = await anas.post("before Cy");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(1), eventually);
    bens.markRead(bens.messages.get()[0]?.key ?? "");
    const receipt = anas.receipt(posted.message);
    await vi.waitFor(() => expect(receipt.get().level).toBe("read"), eventually);

    const cy = await member("Cy");
    const cys = await openGeneral(await joined(cy.tab, url));
    await untilMembers(here, 3);
    expect(receipt.get()).toMatchObject({ level: "read", read: 1, of: 1 });
    expect(
      anas
        .info(posted.message)
        .get()
        .members.map(({ name }) => name),
    ).toEqual(["Ben"]);
    const later = await anas.post("after Cy");
    if (later.kind !== "posted") throw new Error(later.kind);
    await vi.waitFor(() => expect(cys.messages.get()).toHaveLength(2), eventually);
    expect(anas.receipt(later.message).get().of).toBe(2);
  });

  it("lists who has read, received or not received the message, with times", async () => {
    const ana = await member("Ana");
    const here = spaceOf(ana.tab, await ana.tab.app.createSpace("Garden"));
    const url = await inviteFrom(here);
    const [ben, cy] = [await member("Ben"), await member("Cy")];
    const theirs = [await joined(ben.tab, url), await joined(cy.tab, url)];
    await untilMembers(here, 3);
    cy.tab.close();
    const anas = await openGeneral(here);
    const posted = await anas.post("Hello");
    if (posted.kind !== "posted") throw new Error(posted.kind);
    const bens = await openGeneral(theirs[0] ?? here);
    await vi.waitFor(() => expect(bens.messages.get()).toHaveLength(1), eventually);
    bens.markRead(bens.messages.get()[0]?.key ?? "");
    const info = anas.info(posted.message);
    const of = (name: string) => info.get().members.find((each) => each.name === name);
    await vi.waitFor(() => expect(of("Ben")?.level).toBe("read"), eventually);
    expect(of("Cy")).toMatchObject({ level: "waiting", byMs: undefined });
    expect(of("Ben")?.byMs).toBeGreaterThan(0);
    expect(info.get().members).toHaveLength(2);
    expect(info.get().sentByMs).toBeGreaterThan(0);
    expect(anas.receipt(posted.message).get()).toMatchObject({ delivered: 1, read: 1, of: 2 });
  });
});
