import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page } from "vitest/browser";
import { Cell } from "../../platform/observable.ts";
import { quietKey } from "../../model/settings/notify-settings.ts";
import { type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { NotificationSettings } from "./notification-settings.tsx";

it("keeps the start of quiet hours when the end is typed before the start is saved", async () => {
  const [nothing, quiet] = [new Cell(undefined), new Cell("1 22:00 07:00")];
  const app = {
    me: nothing,
    setting: (key: string) => (key === quietKey ? quiet : nothing),
    setSetting: vi.fn<() => Promise<void>>(() => new Promise(() => {})),
    notifyPermission: async () => "default",
  };
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => root.unmount());
  root.render(
    <AppNavigationContext value={{ app } as unknown as AppNavigation}>
      <NotificationSettings />
    </AppNavigationContext>,
  );
  await page.getByLabelText("From", { exact: true }).fill("21:30");
  await page.getByLabelText("to", { exact: true }).fill("06:15");
  expect(app.setSetting).toHaveBeenLastCalledWith(quietKey, "1 21:30 06:15");
});
