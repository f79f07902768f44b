/** A conversation that the page has listed without opening it. */
import { expect } from "@playwright/test";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decodeFrame } from "@skein/shared/protocol/codec.ts";
import { arrive } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("after a reload, private channels whose content is not loaded yet can be opened, pinned, and show their rename dialog", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  for (const name of ["plums", "pears", "figs"]) {
    await tab.newChannel(name, { isPrivate: true });
    await tab.say(`Ripe ${name}`);
  }
  await tab.openChannel();

  let watched = 0;
  page.on("websocket", (socket) => {
    watched = 0;
    socket.on("framesent", ({ payload }) => {
      const frame = decodeFrame(Buffer.from(payload));
      if (isMalformed(frame)) return;
      if (frame.type === "hello" && frame.replicas.length === 0) watched++;
      if (frame.type === "leave") watched--;
    });
  });
  await expect(async () => {
    await page.reload();
    await expect.poll(() => watched, { timeout: 8_000 }).toBe(3);
  }).toPass();

  const link = (name: string) =>
    page.getByRole("region", { name: "Channels" }).getByRole("link", { name });
  await link("plums").click();
  await expect(tab.message("Ripe plums")).toBeVisible();
  await expect(tab.composer).toHaveAccessibleName("Message to plums");
  await tab.say("Picked");
  await expect(tab.tick("Picked")).toHaveAccessibleName(/^Sent/);
  expect(watched).toBe(2);

  await link("pears").hover();
  await page.getByRole("button", { name: "Options for pears" }).click();
  await page.getByRole("menuitem", { name: "Pin to the top" }).click();
  await expect(link("pears")).toContainText("pinned");

  await link("figs").press("F2");
  await expect(page.getByRole("dialog").getByLabel("Name")).toHaveValue("figs");
});
