/** The views that show or create events and tasks, in an app without a relay. */
import { type ReactNode, useLayoutEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { Cell } from "../../platform/observable.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { MonthGrid } from "../agenda/month-grid.tsx";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { FindDialog } from "../find/find-dialog.tsx";
import { AddTaskDialog } from "../tasks/task-form.tsx";
import { EventForm } from "./event-form.tsx";

const startup = { timeout: 30_000 };
const ignore = (): void => {};
const choir = { title: "Choir", place: "Choir loft", when: { start: "2027-03-02", days: 1 } };

function render(view: ReactNode): void {
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => root.unmount());
  root.render(view);
}

it("search shows a match in an event's title or text with an event's label and icon", async () => {
  const { space, show } = await openOfflineApp();
  await (await space.events()).create(choir);
  await space.catalog.createNote("Choir songs");
  show(<FindDialog typed="Choir" onClose={ignore} />);
  const rows = () =>
    [...document.querySelectorAll(".find-option")].map((row) => [
      row.querySelector(".find-kind").textContent,
      row.querySelector(".lucide-calendar-days") !== null,
    ]);
  await expect.poll(rows, startup).toEqual([
    ["Event", true],
    ["Note", false],
    ["In an event", true],
  ]);
});

it("the task form is replaced by an explanation when the device is revoked", async () => {
  const { app, show } = await openOfflineApp();
  const isRevoked = new Cell(false);
  Object.assign(app, { isRevoked });
  show(<AddTaskDialog onClose={ignore} />);
  await expect.element(page.getByRole("button", { name: "Create task" }), startup).toBeVisible();
  isRevoked.set(true);
  await expect.element(page.getByText(/revoked this one/)).toBeVisible();
  expect(document.querySelector("form")).toBeNull();
});

it("the event form says that it is saving until the save ends", async () => {
  let refuse: (reason: string) => void = ignore;
  render(
    <EventForm
      draftKey="saving"
      initial={choir}
      hasTitle
      hasRepeat
      action="Create event"
      onSave={() => new Promise<string>((resolve) => (refuse = resolve))}
      onClose={ignore}
    />,
  );
  await page.getByRole("button", { name: "Create event" }).click();
  await expect.element(page.getByRole("button", { name: "Saving" })).toBeVisible();
  refuse("Not saved");
  await expect.element(page.getByRole("button", { name: "Create event" })).toBeVisible();
});

const chosenDay = () => document.querySelector<HTMLElement>(".month-day[aria-pressed=true]");

/** Shows January with its chosen day focused. Returns a function that ends the loading of events. */
async function showMonth(onLoaded = ignore) {
  const loading = Promise.withResolvers<void>();
  function Month() {
    const [chosen, setChosen] = useState("2027-01-04");
    const [isComplete, setComplete] = useState(false);
    useLayoutEffect(() => {
      if (isComplete) onLoaded();
      else void loading.promise.then(() => setComplete(true));
    }, [isComplete]);
    const fixed = { sources: [], zone: "UTC", today: "2027-01-04" };
    return <MonthGrid {...fixed} chosen={chosen} isComplete={isComplete} onChoose={setChosen} />;
  }
  (await openOfflineApp()).show(<Month />);
  await expect.poll(chosenDay, startup).not.toBeNull();
  chosenDay().focus();
  return loading.resolve;
}

it.each([
  ["PageDown", "February 4"],
  ["ArrowRight", "January 5"],
])("%s moves the month's focus to %s, also right after events have loaded", async (key, day) => {
  const press = () =>
    chosenDay().dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  // The key arrives after React has committed a render, and before it runs that render's effects.
  const finishLoading = await showMonth(() => queueMicrotask(press));
  finishLoading();
  await expect.poll(() => chosenDay().textContent, startup).toContain(day);
  expect(document.activeElement).toBe(chosenDay());
});

it("a month's button keeps the focus when it returns to a day that a key had chosen", async () => {
  await showMonth();
  await userEvent.keyboard("{PageDown}");
  await page.getByRole("button", { name: "Next month" }).click();
  const previous = page.getByRole("button", { name: "Previous month" });
  await previous.click();
  await expect.poll(() => chosenDay().textContent, startup).toContain("February 4");
  expect(document.activeElement).toBe(previous.element());
});
