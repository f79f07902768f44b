import { deleteDB, openDB } from "idb";
import { expect, it, onTestFinished } from "vitest";
import { revealPage } from "../platform/browser-page.ts";
import { browserPlatform } from "./browser-platform.ts";

const fire = (type: string) => document.dispatchEvent(new Event(type));

async function setUp() {
  const platform = browserPlatform();
  const name = crypto.randomUUID();
  const events: string[] = [];
  const opening = await platform.openKv({
    name,
    onBlocked: () => {},
    onEnd: (end) => events.push(end),
    onLost: () => events.push("lost"),
  });
  if (opening.kind !== "open") throw new Error(opening.detail);
  const { kv } = opening;
  const otherTab = await openDB(name);
  onTestFinished(async () => {
    revealPage();
    kv.close();
    otherTab.close();
    await deleteDB(name);
  });
  const append = (text: string) =>
    kv.write(["meta"], "strict", async (tx) => {
      tx.put("meta", "log", (((await tx.get("meta", "log")) as string | undefined) ?? "") + text);
    });
  await append("a");
  return { platform, name, kv, events, append, stored: () => otherTab.get("meta", "log") };
}

it("a page that the browser freezes does not block the database, and completes its writes in order when it resumes", async () => {
  const { append, stored, events } = await setUp();
  const writes = [append("b"), append("c")];
  fire("freeze");
  writes.push(append("d"));
  expect(await stored()).toBe("a");
  fire("resume");
  await Promise.all(writes);
  expect([await stored(), events]).toEqual(["abcd", []]);
});

it("two database writes keep their order when the browser freezes and resumes the page during them", async () => {
  const { kv, append, stored } = await setUp();
  const writes = [
    append("b"),
    kv.write(["meta"], "strict", async (tx) => tx.put("meta", "log", "last")),
  ];
  await Promise.resolve();
  fire("freeze");
  fire("resume");
  await Promise.all(writes);
  expect(await stored()).toBe("last");
});

it("a page put in the browser's back/forward cache hides its content, releases its locks and stores nothing, even on return", async () => {
  const { platform, name, append, stored } = await setUp();
  await new Promise((held) => void platform.locks.request(name, () => new Promise(() => held(0))));
  void platform.locks.request(name, () => new Promise(() => {}));
  void append("b");
  dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true }));
  fire("resume");
  dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
  void append("c");
  expect(document.body.checkVisibility()).toBe(false);
  expect(await navigator.locks.request(name, stored)).toBe("a");
});
