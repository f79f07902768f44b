/** The views that show or create events and tasks, in an app without a relay. */
import { type ReactNode, useLayoutEffect, useState } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { eventMessageOf } from "../../model/chat/event-messages.ts";
import { clock } from "../../platform/clock.ts";
import { Cell } from "../../platform/observable.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { MonthGrid } from "../agenda/month-grid.tsx";
import { NoteLink } from "../chat/note-link.tsx";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { FindDialog } from "../find/find-dialog.tsx";
import { AddTaskDialog } from "../tasks/task-form.tsx";
import { EventCard } from "./event-card.tsx";
import { EventForm } from "./event-form.tsx";
import { NewEventDialog } from "./new-event-dialog.tsx";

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

it("only a link to an event has the event's icon", async () => {
  const { space, show } = await openOfflineApp();
  const notes = [
    await (await space.events()).create(choir),
    await space.catalog.createNote("Songs"),
  ];
  show(notes.map((note) => <NoteLink key={note} note={note} text="" />));
  const icons = () =>
    [...document.querySelectorAll(".note-link svg")].map((icon) => icon.classList[1]);
  await expect.poll(icons, startup).toEqual(["lucide-calendar-days", "lucide-file-text"]);
});

it("a card says that its event is loading until the note has arrived, and deleted only if it is", async () => {
  const { app, space, show } = await openOfflineApp();
  const events = await space.events();
  const note = await events.create({ ...choir, when: { start: "2127-03-02", days: 1 } });
  const channel = await space.chat.open(space.chat.channels.get()[0].id);
  await events.invite(note, "2127-03-02", channel.id);
  const [message] = channel.messages.get();
  // A newcomer has the chat before the list of notes and their contents.
  const { notes } = space.catalog;
  Object.assign(space.catalog, { notes: new Cell([]) });
  const { models } = space.core.device;
  const read = models.document.bind(models);
  const loading = vi
    .spyOn(models, "document")
    .mockImplementation(
      async (...names) => ({ ...(await read(...names)), pending: true }) as never,
    );
  const card = (key: string) => (
    <EventCard
      key={key}
      id="card"
      channel={channel}
      message={message}
      card={eventMessageOf(message.text)}
      isStop
    />
  );
  show(card("early"));
  await expect.poll(() => loading.mock.calls, startup).toContainEqual([space.tag, note]);
  await expect.element(page.getByText("This event is still loading.")).toBeVisible();

  loading.mockRestore();
  show(card("unlisted"));
  await expect.element(page.getByText("Choir loft"), startup).toBeVisible();
  Object.assign(app.space(space.tag).catalog, { notes });
  await space.catalog.trashNote(note, true);
  show(card("trashed"));
  await expect.element(page.getByText(/This event was deleted/), startup).toBeVisible();
  channel.close();
});

it("a new event's form suggests a reminder that will come", async () => {
  const { space, show } = await openOfflineApp();
  const now = vi.spyOn(clock, "now").mockReturnValue(new Date(2127, 2, 2, 14, 20).getTime());
  onTestFinished(() => now.mockRestore());
  show(<NewEventDialog targets={[{ value: "", label: "", space: space.tag }]} onClose={ignore} />);
  await expect.element(page.getByLabelText("Start time"), startup).toHaveValue("15:00");
  await expect
    .element(page.getByRole("combobox", { name: "Reminder" }))
    .toHaveDisplayValue("10 minutes before");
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
