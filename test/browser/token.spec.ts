/** The user's view of a relay that requires its operator's token for new spaces. */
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

test("a new space stays local until the relay token is entered, and later spaces reuse the token", async ({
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

  // An invited user is not asked for a token, although they are new to the relay.
  const link = await ana.invite();
  const { tab: ben } = await arrive(browser, relay, "Ben");
  await ben.join(link);
  await ben.openChannel();
  await expect(ben.message("written before")).toHaveCount(1);
  await expect(ben.syncPill).not.toContainText("Needs attention");
  await expect(ben.page.getByText(asked)).toBeHidden();

  // The next space is accepted without a prompt, even after a reload.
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
