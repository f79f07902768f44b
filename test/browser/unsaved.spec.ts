import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("closing asks first while a slow disk has not stored the text", async ({ browser, relay }) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await page.getByLabel("Name of the space").fill("Garden");
  await page.getByRole("button", { name: "Create space" }).click();
  const asks = () =>
    page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  const whileBusy = async (write: () => Promise<void>) => {
    await expect.poll(asks).toBe(false);
    // A transaction on every store delays the app's writes without failing them.
    const disk = await page.evaluateHandle(async () => {
      const opening = indexedDB.open("skein");
      await new Promise((done) => opening.addEventListener("success", done));
      const names = [...opening.result.objectStoreNames];
      const store = opening.result.transaction(names, "readwrite").objectStore("meta");
      const state = { isBusy: true };
      const hold = () => state.isBusy && store.count().addEventListener("success", hold);
      hold();
      opening.result.close();
      return state;
    });
    await write();
    await expect.poll(asks).toBe(true);
    await disk.evaluate((state) => (state.isBusy = false));
    await expect.poll(asks).toBe(false);
  };

  await tab.editor.click();
  await whileBusy(() => page.keyboard.type("Seeds"));
  await page.getByRole("link", { name: "general" }).first().click();
  await tab.composer.click();
  const texts = Array.from({ length: 10 }, (_, number) => `Row ${number}.`);
  await whileBusy(async () => {
    for (const text of texts) await tab.say(text);
  });
  await page.reload();
  for (const text of texts) await expect(tab.message(text)).toHaveCount(1);
});
