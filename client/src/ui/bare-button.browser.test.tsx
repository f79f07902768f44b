/** Buttons in a real browser: their words show beside them, and a mouse and the focus find them as elsewhere. */
import { useEffect } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterAll, afterEach, beforeEach, expect, it } from "vitest";
import { page, userEvent } from "vitest/browser";
import { BareButton } from "./bare-button.tsx";
import { Tips } from "./tips.tsx";
import { watchPointer } from "./pointer.ts";
import { Toolbar } from "./toolbar.tsx";

/**
 * The browser's own mouse may rest anywhere, and says so a moment after what is under it has changed: to these tests
 * that would be somebody who goes on to another button.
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
/** Resolves when all that is drawn listens. */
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

/** As a mouse and a keyboard do it: the first that a driven browser sends may get lost. */
const over = (words: string) =>
  page
    .getByText(words)
    .element()
    .dispatchEvent(new PointerEvent("pointerover", { bubbles: true, pointerType: "mouse" }));
const press = (key: string) =>
  document.body.dispatchEvent(new KeyboardEvent("keydown", { bubbles: true, key }));

it("a tooltip stands there while a mouse rests on its button, and says what the button says by now", async () => {
  over("tick");
  await expect.poll(tip, patient).toBe("WaitingT");
  await draw("Sent");
  await expect.poll(tip, patient).toBe("SentT");
  over("text");
  await expect.poll(tip, patient).toBeUndefined();
});

it("a tooltip comes with the keyboard, and goes at Escape, which closes nothing else", async () => {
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

it("the button that a mouse is on is marked, and no other", () => {
  watchPointer();
  const hovered = () => document.querySelector("[data-hovered]")?.textContent;
  over("tick");
  expect(hovered()).toBe("tick");
  over("plain");
  expect(hovered()).toBe("plain");
  over("text");
  expect(hovered()).toBeUndefined();
});

it("a toolbar is one stop of the Tab key, at the button where somebody was", async () => {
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

it("a button says that it takes the focus: Safari gives it to no other, by click or by Tab", () => {
  expect(page.getByText("plain").element().getAttribute("tabindex")).toBe("0");
});
