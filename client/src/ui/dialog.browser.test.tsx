/** Ways to close a dialog other than its button, and the stability of its position. */
import { type ReactNode, useState } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { BareButton } from "./bare-button.tsx";
import { Dialog } from "./dialog.tsx";
import { Switch } from "./field.tsx";
import { Menu } from "./menu.tsx";
import "./base.css";

let root: Root;
afterEach(() => {
  root.unmount();
  document.body.replaceChildren();
});

/** The number of overlays that the current history entry stands for. */
const overlaySteps = (): number =>
  (history.state as { steps: string[] }).steps.filter((step) => step === "").length;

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

function Stacked(): ReactNode {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <BareButton onPress={() => setOpen(true)}>Open</BareButton>
      {isOpen && (
        <Dialog title="Photo" onClose={() => setOpen(false)}>
          Pears
        </Dialog>
      )}
    </>
  );
}

it.each([
  ["Back", async () => history.back()],
  [
    "Escape outside both",
    async () => void document.dispatchEvent(new KeyboardEvent("keydown", { key: "Escape" })),
  ],
  ["Escape", () => userEvent.keyboard("{Escape}")],
])("%s closes only the upper of two dialogs", async (way, close) => {
  const onClose = await opened(<Stacked />);
  const upper = page.getByRole("dialog", { name: "Photo" });
  await page.getByRole("button", { name: "Open" }).click();
  await expect.element(upper).toBeVisible();
  await expect.poll(overlaySteps).toBe(2);
  if (way === "Escape outside both") (document.activeElement as HTMLElement).blur();
  await close();
  await expect.element(upper).not.toBeInTheDocument();
  await expect.poll(overlaySteps).toBe(1);
  expect(onClose).not.toHaveBeenCalled();
});

it("a dialog that refuses to close is asked again by the next Back", async () => {
  const onClose = await opened();
  for (const times of [1, 2]) {
    await expect.poll(overlaySteps).toBe(1);
    history.back();
    await expect.poll(() => onClose).toHaveBeenCalledTimes(times);
  }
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
