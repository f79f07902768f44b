/** The warning of a device whose fork cannot heal. Conformance tests cover the sync behind it. */
import { expect, it, onTestFinished, vi } from "vitest";
import { page } from "vitest/browser";
import { LogDamage } from "../../engine/spaces/log-damage.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { ProblemList } from "./problems-bar.tsx";

it("when a device's copy of a space can no longer sync, the button to delete the copy appears only after an export", async () => {
  const { app, space, show } = await openOfflineApp();
  const { tag } = space;
  onTestFinished(() => void vi.restoreAllMocks());
  vi.spyOn(LogDamage.prototype, "facts", "get").mockReturnValue({
    forks: [{ replica: space.core.replica, healed: false, isStranded: true }],
    holes: [],
  });
  await app.rename("Benjamin");
  show(<ProblemList hasDetails />);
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
