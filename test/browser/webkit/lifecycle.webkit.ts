/** WebKit keeps a page in its back/forward cache even while it holds a database and locks. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "@playwright/test";
import type { WebKitBrowser } from "./browser.ts";
import { WebKitTab } from "./tab.ts";
import { test } from "./test.ts";

async function startChat(webkit: WebKitBrowser, origin: string): Promise<WebKitTab> {
  const tab = await WebKitTab.open(webkit, origin);
  await tab.introduce("Wen");
  await tab.createSpace("Garden");
  await tab.openChannel();
  return tab;
}

/** Records the text of each frame after a return from the cache. The record survives a reload. */
function watchRestore(tab: WebKitTab): Promise<void> {
  return tab.evaluate(() => {
    const texts = new Set<string>();
    const record = (): void => {
      texts.add(document.title);
      if (document.body.checkVisibility()) texts.add(document.body.innerText);
      sessionStorage.setItem("restored", JSON.stringify([...texts]));
      requestAnimationFrame(record);
    };
    addEventListener("pageshow", ({ persisted }) => persisted && record());
  });
}

async function textSinceRestore(tab: WebKitTab): Promise<string | null> {
  const text = await tab.evaluate(() => sessionStorage.getItem("restored"));
  expect(text, "the page came from the back/forward cache").not.toBeNull();
  return text;
}

/** Keeps the app's next write open until the page leaves, as a slow disk can. */
function holdNextWrite(tab: WebKitTab): Promise<void> {
  return tab.evaluate(() => {
    const put = Reflect.get(IDBObjectStore.prototype, "put");
    let hasLeft = false;
    addEventListener("pagehide", () => (hasLeft = true));
    IDBObjectStore.prototype.put = function held(...args): IDBRequest<IDBValidKey> {
      IDBObjectStore.prototype.put = put;
      const { transaction } = this;
      transaction.commit = () => {};
      const keepOpen = (): void => {
        if (!hasLeft) this.count().addEventListener("success", keepOpen);
      };
      keepOpen();
      sessionStorage.setItem("writing", "yes");
      return put.apply(this, args);
    };
  });
}

test("the Back button does not reveal a locked app", async ({ webkit, relay, otherSite }) => {
  const passphrase = "quince ladder orbit velvet";
  const first = await startChat(webkit, relay.origin);
  await first.say("The key is under the pot");
  await first.setPassphrase(passphrase);
  const second = await WebKitTab.open(webkit, await first.evaluate(() => location.href));
  await second.seesMessage("under the pot");
  await watchRestore(second);
  await second.goto(otherSite);
  await first.lock();

  await second.back();
  await second.sees(/Device passphrase|under the pot/);
  expect(await textSinceRestore(second)).not.toMatch(/under the pot|Garden/);
  await second.unlock(passphrase);
  await second.seesMessage("under the pot");
});

test("a page in the back/forward cache does not block the next visit", async ({
  webkit,
  relay,
  otherSite,
}) => {
  const tab = await startChat(webkit, relay.origin);
  const address = await tab.evaluate(() => location.href);
  await watchRestore(tab);
  await tab.say("Before leaving");
  await tab.seesTick(/^Sent/);
  await holdNextWrite(tab);
  await tab.fill(/^Message to/, "A draft");
  await expect.poll(() => tab.evaluate(() => sessionStorage.getItem("writing"))).toBe("yes");
  await tab.goto(otherSite);

  await tab.goto(address);
  await tab.seesMessage("Before leaving");
  expect(await tab.evaluate(() => document.querySelector("textarea")?.value)).toBe("A draft");
  await tab.say("On the next visit");
  await tab.seesTick(/^Sent/);

  await tab.back();
  await tab.back();
  await tab.seesMessage("On the next visit");
  await textSinceRestore(tab);
  await tab.say("After going back");
  await tab.seesTick(/^Sent/);
});

test("the next page load reports writes that navigation interrupted", async ({
  webkit,
  relay,
  otherSite,
}) => {
  const tab = await startChat(webkit, relay.origin);
  await tab.say("Saved in time");
  await tab.seesTick(/^Sent/);
  // Entries are encrypted before they are stored, so no further write finishes.
  await tab.evaluate(() => void (SubtleCrypto.prototype.encrypt = () => new Promise(() => {})));
  await tab.say("Too late");
  await tab.click(/Welcome/, "a");
  await tab.click(/./, ".ProseMirror p");
  await tab.type("xyz");
  await tab.sees("xyz");
  await tab.goto(otherSite);

  await tab.back();
  await tab.sees("Check that it was sent: “Too late”");
  await tab.sees("while a note was being saved");
  expect(await tab.text()).not.toContain("Saved in time");

  await tab.evaluate(() => {
    const lines = [...document.querySelectorAll(".trouble-words")];
    const ofNote = lines.find((line) => line.textContent.includes("a note"));
    ofNote?.parentElement?.querySelector("button")?.click();
  });
  const saved = join(webkit.folder, "skein-unsaved.txt");
  await expect.poll(() => readFile(saved, "utf8").catch(() => "")).toContain("xyz");
});
