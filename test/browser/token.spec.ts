/** A relay that takes new spaces only with its operator's token, as people meet it. */
import { expect } from "@playwright/test";
import { arrive } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

const token = "three-cups-of-tea";
const asked = "requires a token for new spaces";

let relay: RelayProcess;
test.beforeAll(async () => {
  relay = await RelayProcess.start({ SKEIN_SPACE_TOKEN: token });
});
test.afterAll(() => relay.remove());

test("a new space stays on its device until the token is entered, once for all of them", async ({
  browser,
}) => {
  const { tab: ana } = await arrive(browser, relay, "Ana");
  await ana.createSpace("Garden");
  await expect(ana.page.getByText(asked)).toBeVisible();
  await expect(ana.syncPill).toContainText("Needs attention: relay token required");
  await ana.openChannel();
  await ana.say("written before anybody took it");
  await expect(ana.tick("written before")).toHaveAccessibleName(/Not sent\. .*token/);

  await ana.page.getByRole("button", { name: "Enter token" }).click();
  const field = ana.page.getByLabel(/Token for new spaces at/);
  await field.fill("two-cups-of-coffee");
  await field.press("Enter");
  await expect(ana.page.getByText("Incorrect token")).toBeVisible();
  await field.fill(token);
  await field.press("Enter");
  await expect(field).toBeHidden();
  await expect(ana.tick("written before")).toHaveAccessibleName(/Sent/);
  await expect(ana.page.getByText(asked)).toBeHidden();

  // Who is invited needs no token, and is asked for none, though the relay knows nothing else of theirs.
  const link = await ana.invite();
  const { tab: ben } = await arrive(browser, relay, "Ben");
  await ben.join(link);
  await ben.openChannel();
  await expect(ben.message("written before")).toHaveCount(1);
  await expect(ben.syncPill).not.toContainText("Needs attention");
  await expect(ben.page.getByText(asked)).toBeHidden();

  // The next space goes through by itself, also after a reload.
  await ana.page.reload();
  await ana.page
    .getByRole("button", { name: /Garden/ })
    .first()
    .click();
  await ana.page.getByRole("menuitem", { name: "New space" }).click();
  await ana.createSpace("Orchard");
  await ana.openChannel();
  await ana.say("in the second space");
  await expect(ana.tick("in the second space")).toHaveAccessibleName(/Sent/);
  await expect(ana.page.getByText(asked)).toBeHidden();
});
