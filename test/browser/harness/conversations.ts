import { expect, type Locator } from "@playwright/test";
import type { DeviceTab } from "./device.ts";

export async function startDirect(tab: DeviceTab, other: string): Promise<void> {
  await tab.page.getByRole("button", { name: "New conversation" }).click();
  await tab.page.getByRole("dialog").getByText(other, { exact: true }).click();
  await tab.page.getByRole("button", { name: "Start conversation" }).click();
  await expect(tab.composer).toHaveAccessibleName(`Message to ${other}`);
}

export const directList = (tab: DeviceTab): Locator =>
  tab.page.getByRole("region", { name: "Direct messages" }).getByRole("link");
