/** Tests buttons in a real browser: tooltips, hover and focus. */
import { useEffect } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterAll, afterEach, beforeEach, expect, it } from "vitest";
import { page, userEvent } from "vitest/browser";
import { BareButton } from "./bare-button.tsx";
import { Tips } from "./tips.tsx";
import { watchPointer } from "./pointer.ts";
import { Toolbar } from "./toolbar.tsx";

/**
 * The real pointer may rest anywhere, and fires events shortly after the element under it changes.
 * These tests would mistake that for a move to another button.
 */
const byItself = ["pointerover", "pointerleave", "scroll"];
const stop = (event: Event) => {
  if (event.isTrusted) event.stopImmediatePropagation();
};
for (const type of byItself) addEventListener(type, stop, { capture: true });
afterAll(() => {
  for (const type of byItself) removeEventListener(type, stop, { capture: true });
});

let root: Root;
/** Resolves when the rendered components have attached their listeners. */
const draw = (words: string) =>
  new Promise<void>((onDrawn) => {
    root.render(
      <>
        <BareButton tip={{ words, keys: "T" }}>tick</BareButton>
        <p>text</p>
        <BareButton>plain</BareButton>
        <Tips />
        <Drawn onDrawn={onDrawn} />
      </>,
    );
  });
function Drawn({ onDrawn }: { readonly onDrawn: () => void }) {
  useEffect(onDrawn, [onDrawn]);
  return null;
}

beforeEach(async () => {
  document.body.innerHTML = '<div id="here"></div>';
  root = createRoot(document.querySelector("#here") ?? document.body);
  await draw("Waiting");
});
afterEach(() => root.unmount());

const patient = { timeout: 10_000 };
const tip = () => document.querySelector('[role="tooltip"]')?.textContent;

/**
 * Dispatches synthetic mouse and keyboard events, because an automated browser may drop its first
 * real one.
 */
const over = (words: string) =>
  page
    .getByText(words)
    .element()
    .dispatchEvent(new PointerEvent("pointerover", { bubbles: true, pointerType: "mouse" }));
const press = (key: string) =>
  document.body.dispatchEvent(new KeyboardEvent("keydown", { bubbles: true, key }));

it("a tooltip stays visible during hover, and shows the button's current label", async () => {
  over("tick");
  await expect.poll(tip, patient).toBe("WaitingT");
  await draw("Sent");
  await expect.poll(tip, patient).toBe("SentT");
  over("text");
  await expect.poll(tip, patient).toBeUndefined();
});

it("a tooltip opens on keyboard focus, and Escape closes only the tooltip", async () => {
  let escapes = 0;
  document.body.addEventListener("keydown", ({ key }) => (escapes += key === "Escape" ? 1 : 0));
  press("Tab");
  document.querySelector("button")?.focus();
  await expect.poll(tip, patient).toBe("WaitingT");
  press("Escape");
  await expect.poll(tip, patient).toBeUndefined();
  expect(escapes).toBe(0);
  press("Escape");
  expect(escapes).toBe(1);
});

it("only the button under the mouse is marked as hovered", () => {
  watchPointer();
  const hovered = () => document.querySelector("[data-hovered]")?.textContent;
  over("tick");
  expect(hovered()).toBe("tick");
  over("plain");
  expect(hovered()).toBe("plain");
  over("text");
  expect(hovered()).toBeUndefined();
});

it("a toolbar is a single tab stop, at its last focused button", async () => {
  root.render(
    <>
      <BareButton>before</BareButton>
      <Toolbar label="Tools">
        <BareButton>one</BareButton>
        <BareButton isDisabled>off</BareButton>
        <BareButton>two</BareButton>
        <BareButton>three</BareButton>
      </Toolbar>
      <BareButton>after</BareButton>
    </>,
  );
  await expect.element(page.getByText("three")).toBeVisible();
  const focused = async (keys: string) => {
    await userEvent.keyboard(keys);
    return document.activeElement?.textContent;
  };
  await userEvent.click(page.getByText("before"));
  expect(await focused("{Tab}")).toBe("one");
  expect(await focused("{ArrowRight}")).toBe("two");
  expect(await focused("{Tab}")).toBe("after");
  expect(await focused("{Shift>}{Tab}{/Shift}")).toBe("two");
  expect(await focused("{Shift>}{Tab}{/Shift}")).toBe("before");
});

it("a button is explicitly focusable, which Safari requires for both clicks and Tab", () => {
  expect(page.getByText("plain").element().getAttribute("tabindex")).toBe("0");
});
