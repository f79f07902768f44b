/** Where the focus goes when a temporary element that had it is removed. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Fleeting } from "./fleeting.tsx";
import { Notices, showNotice } from "./notices.tsx";

/** Renders the content after a focused field. */
async function drawn(first: ReactNode) {
  const place = document.body.appendChild(document.createElement("div"));
  const root = createRoot(place);
  onTestFinished(() => {
    root.unmount();
    place.remove();
  });
  const draw = (children: ReactNode) =>
    flushSync(() =>
      root.render(
        <>
          <input aria-label="Words" />
          {children}
        </>,
      ),
    );
  draw(first);
  await page.getByRole("textbox").click();
  return draw;
}

const bars = (...names: string[]) =>
  names.map((name) => (
    <Fleeting key={name}>
      <button type="button">About {name}</button>
      <button type="button">Close {name}</button>
    </Fleeting>
  ));

it("closing a focused banner returns the focus to the previous banner, and closing that returns it to the text field", async () => {
  const draw = await drawn(bars("one", "two"));
  await userEvent.keyboard("{Tab>4/}");
  draw(bars("one"));
  expect(page.getByRole("button", { name: "Close one" }).element()).toHaveFocus();
  draw(bars());
  expect(page.getByRole("textbox").element()).toHaveFocus();
});

it("closing a banner leaves the focus alone if the user has already moved it elsewhere", async () => {
  const draw = await drawn(bars("one", "two"));
  await userEvent.keyboard("{Tab>3/}");
  draw(bars("two"));
  expect(page.getByRole("button", { name: "About two" }).element()).toHaveFocus();
});

it("the focus returns to the text field when a focused toast is dismissed or replaced by another", async () => {
  await drawn(<Notices />);
  flushSync(() => showNotice("Message deleted.", { label: "Undo", run() {} }));
  await userEvent.keyboard("{Tab}");
  flushSync(() => showNotice("Copied."));
  expect(page.getByRole("textbox").element()).toHaveFocus();
  await userEvent.keyboard("{Tab}{Enter}");
  await expect.element(page.getByText("Copied.")).not.toBeInTheDocument();
  expect(page.getByRole("textbox").element()).toHaveFocus();
});
