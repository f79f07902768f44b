/** Choices in the menus of messages, channels and members. */
import type { DeviceTab } from "./device.ts";

export async function deleteMessage(tab: DeviceTab, text: string): Promise<void> {
  await tab.message(text).focus();
  await tab.message(text).getByRole("button", { name: "More actions" }).click();
  await tab.page.getByRole("menuitem", { name: "Delete" }).click();
}

export async function chooseInChannelMenu({ page }: DeviceTab, name: string): Promise<void> {
  await page
    .getByRole("button", { name: /^Options for #?general/ })
    .last()
    .click();
  await page.getByRole("menuitem", { name }).click();
}

/** The members panel must be open. */
export async function chooseInMemberMenu(
  { page }: DeviceTab,
  member: string,
  name: string,
): Promise<void> {
  await page.getByRole("button", { name: `Options for ${member}` }).click();
  await page.getByRole("menuitem", { name }).click();
}
