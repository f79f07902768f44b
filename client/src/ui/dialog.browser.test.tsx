/** Ways to close a dialog other than its button, and the stability of its position. */
import type { ReactNode } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { page } from "vitest/browser";
import { BareButton } from "./bare-button.tsx";
import { Dialog } from "./dialog.tsx";
import { Switch } from "./field.tsx";
import { Menu } from "./menu.tsx";
import "./base.css";

let root: Root;
afterEach(() => {
  root.unmount();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

async function opened(content: ReactNode = "Plums") {
  const onClose = vi.fn<() => void>();
  root = createRoot(document.body.appendChild(document.createElement("div")));
  root.render(
    <Dialog title="Thread" onClose={onClose}>
      {content}
    </Dialog>,
  );
  await expect.element(page.getByRole("dialog")).toBeVisible();
  return onClose;
}

it("a dialog closes when the user navigates back", async () => {
  history.pushState(null, "");
  const onClose = await opened();
  history.back();
  await expect.poll(() => onClose).toHaveBeenCalledOnce();
});

it("a menu closes when a notification navigates to another page", async () => {
  root = createRoot(document.body.appendChild(document.createElement("div")));
  root.render(
    <Menu label="More" groups={[[{ id: "mute", label: "Mute", onAction: () => {} }]]}>
      <BareButton>More</BareButton>
    </Menu>,
  );
  await page.getByRole("button", { name: "More" }).click();
  await expect.element(page.getByRole("menu")).toBeVisible();
  location.hash = "elsewhere";
  await expect.element(page.getByRole("menu")).not.toBeInTheDocument();
});

it("a phone's Back button closes an open dialog first", async () => {
  const real = matchMedia.bind(globalThis);
  vi.spyOn(globalThis, "matchMedia").mockImplementation((query) =>
    real(query === "(pointer: coarse)" ? "all" : query),
  );
  const watchers: { requestClose(): void }[] = [];
  const Real = Reflect.get(globalThis, "CloseWatcher") as new (
    options: unknown,
  ) => (typeof watchers)[number];
  vi.stubGlobal(
    "CloseWatcher",
    class extends Real {
      constructor(options: unknown) {
        super(options);
        watchers.push(this);
      }
    },
  );
  const onClose = await opened();
  watchers.at(-1)?.requestClose();
  expect(onClose).toHaveBeenCalledOnce();
});

it("a switch's hidden input stays beside the switch when a dialog scrolls on a phone", async () => {
  expect(innerWidth).toBeLessThan(640);
  await opened(
    <div style={{ paddingTop: "200vh" }}>
      <Switch isOn={false} onChange={() => {}}>
        Quiet hours
      </Switch>
    </div>,
  );
  document.querySelector(".switch")?.scrollIntoView({ block: "nearest" });
  // Browsers scroll to the focused element, which is the switch's hidden input.
  const topOf = (selector: string) => document.querySelector(selector)!.getBoundingClientRect().top;
  expect(Math.abs(topOf("input") - topOf(".switch"))).toBeLessThan(32);
});
