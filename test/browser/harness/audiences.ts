/** The dialog that says who can see the open note. */
import { expect } from "@playwright/test";
import type { DeviceTab } from "./device.ts";

export const openAudience = ({ page }: DeviceTab): Promise<void> =>
  page.getByRole("button", { name: /^Who can see it/ }).click();

export async function moveNote(tab: DeviceTab, label: string, warning: RegExp): Promise<void> {
  const dialog = tab.page.getByRole("dialog");
  await openAudience(tab);
  await dialog.getByLabel("Audience").selectOption({ label });
  await expect(dialog).toContainText(warning);
  await dialog.getByRole("button", { name: "Move note" }).click();
  await expect(dialog).toBeHidden();
  await expect(tab.editor).toHaveAttribute("contenteditable", "true");
}

export async function createEditLink(tab: DeviceTab): Promise<string> {
  await openAudience(tab);
  await tab.page.getByRole("button", { name: "Create edit link" }).click();
  const link = await tab.page.getByLabel("Link to edit").inputValue();
  await tab.page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  return link;
}
