import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { BareButton } from "./bare-button.tsx";
import { Menu } from "./menu.tsx";
// Loaded up front, so that the wait for focus does not include fetching it.
import "./popovers.tsx";

it("a menu opened with the keyboard gets the focus immediately, even just after it was closed", async () => {
  document.body.innerHTML = '<style>:root { --motion: 60s }</style><div id="here"></div>';
  const root = createRoot(document.querySelector("#here") ?? document.body);
  onTestFinished(() => root.unmount());
  root.render(
    <Menu label="Bees" groups={[[{ id: "feed", label: "Feed", onAction: () => {} }]]}>
      <BareButton>More</BareButton>
    </Menu>,
  );
  const more = page.getByRole("button", { name: "More" });
  const isInMenu = () => document.activeElement?.closest('[role="menu"]') instanceof Element;
  await more.click();
  await expect.poll(isInMenu).toBe(true);
  await userEvent.keyboard("{Escape}");
  await expect.element(more).toHaveAttribute("aria-expanded", "false");
  (more.element() as HTMLElement).focus();
  await userEvent.keyboard("{Enter}");
  await expect.poll(isInMenu).toBe(true);
  await userEvent.keyboard("{Escape}");
  await expect.element(more).toHaveAttribute("aria-expanded", "false");
});
