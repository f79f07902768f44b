/** Sets a profile photo or a space's picture. */
import { join } from "node:path";
import { expect } from "@playwright/test";
import { root } from "../../../scripts/workspace.ts";
import type { DeviceTab } from "./device.ts";

/** Needs the dialog to be open, and closes it. */
export async function addPicture({ page }: DeviceTab, noun: "photo" | "picture"): Promise<void> {
  const press = (name: string): Promise<void> =>
    page.getByRole("button", { name, exact: true }).click();
  const chooser = page.waitForEvent("filechooser");
  await press(`Add ${noun}`);
  await (await chooser).setFiles(join(root, "client/public/icon-192.png"));
  await press(`Use ${noun}`);
  await expect(page.getByRole("button", { name: `Change ${noun}` })).toBeVisible();
  await press("Close");
}
