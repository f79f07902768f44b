/** The warning of a device whose fork cannot heal. Conformance tests cover the sync behind it. */
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page } from "vitest/browser";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { openApp } from "../../runtime/compose/app.ts";
import { browserPlatform } from "../../runtime/compose/platform.ts";
import { LogDamage } from "../../runtime/spaces/log-damage.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { AppNavigationContext } from "../common/app-context.ts";
import { ProblemList } from "./problems-bar.tsx";

it("when a device's copy of a space can no longer sync, the button to delete the copy appears only after an export", async () => {
  const kv = new MemoryDisk(deviceStores).open();
  const app = await openApp({
    platform: {
      ...browserPlatform(),
      replica: crypto.randomUUID().slice(0, 8),
      openKv: () => Promise.resolve({ kind: "open", kv }),
      loadNotifications: undefined,
    },
  });
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => {
    vi.restoreAllMocks();
    root.unmount();
    app.close();
  });
  await app.setOffline(true);
  await app.introduce("Ben");
  const tag = await app.createSpace("Garden");
  const space = app.space(tag)!;
  vi.spyOn(LogDamage.prototype, "facts", "get").mockReturnValue({
    forks: [{ replica: space.core.replica, healed: false, isStranded: true }],
    holes: [],
  });
  await app.rename("Benjamin");
  const ways = { app, go: () => {}, show: () => {}, side: undefined, setSide: () => {} };
  root.render(
    <AppNavigationContext value={ways}>
      <ProblemList hasDetails />
    </AppNavigationContext>,
  );
  const button = (name: string) => page.getByRole("button", { name, exact: true });

  await button("Export and repair").click();
  // The title is a sentence of its own.
  expect(document.querySelector(".trouble-words b")?.textContent).toMatch(/[^.]\.$/);
  await expect.element(button("Export")).toBeVisible();
  expect(button("Delete from this device").query()).toBeNull();
  await button("Export").click();
  await button("Delete from this device").click();

  await expect.poll(() => app.away.get(), { timeout: 15_000 }).toEqual([{ tag, name: "Garden" }]);
}, 60_000);
