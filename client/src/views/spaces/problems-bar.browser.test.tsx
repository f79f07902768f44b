import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page } from "vitest/browser";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import { type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { BarLine } from "../common/bar-line.tsx";
import { ProblemList } from "./problems-bar.tsx";

/** The titles in the bar after removals from these spaces, oldest first. */
function titlesAfter(
  removals: ("club" | "committee")[],
  onScreen = ["club", "committee"],
): string[] {
  const app = {
    troubles: new Cell(
      removals.map((space, atMs) => ({ kind: "access ended", why: "removed", space, atMs })),
    ),
    storage: new Cell({ isPrivate: false }),
    unsaved: new Cell(false),
    spaces: new Cell([{ tag: "club", name: "Club" }]),
    space: (tag: string) => ({
      guestNote: new Cell(undefined),
      ...(tag !== "club" && { within: "club", kind: new Cell("conversation") }),
    }),
  };
  const host = document.createElement("div");
  const root = createRoot(host);
  onTestFinished(() => root.unmount());
  flushSync(() =>
    root.render(
      <AppNavigationContext value={{ app } as unknown as AppNavigation}>
        <ProblemList hasDetails onScreen={onScreen as SpaceTag[]} />
      </AppNavigationContext>,
    ),
  );
  return [...host.querySelectorAll("b")].map(({ textContent }) => textContent);
}

it("announces removal from a space, although its private channel's removal arrives later", () => {
  expect(titlesAfter(["club", "committee"])).toEqual(["An owner removed you from “Club”."]);
});

it("announces removal from only a private channel", () => {
  expect(titlesAfter(["committee"])).toEqual([
    "An owner removed you from a conversation in “Club”.",
  ]);
});

it("announces a removal only in the space or conversation that it concerns", () => {
  expect(titlesAfter(["committee"], ["club"])).toEqual([]);
  expect(titlesAfter(["club"], ["garden"])).toEqual([]);
});

/** Shows a phone's bar with these problems, oldest first, and returns what is visible in it. */
function showOnPhone(kinds: readonly string[]): () => string[] {
  const app = {
    troubles: new Cell(kinds.map((kind, atMs) => ({ kind, atMs, relay: "relay.test" }))),
    storage: new Cell({ isPrivate: false }),
    unsaved: new Cell(false),
    spaces: new Cell([]),
  };
  const line = (text: string) => (
    <BarLine>
      <b>{text}</b>
    </BarLine>
  );
  const host = document.body.appendChild(document.createElement("div"));
  host.className = "phone";
  const root = createRoot(host);
  onTestFinished(() => {
    root.unmount();
    host.remove();
  });
  flushSync(() =>
    root.render(
      <AppNavigationContext value={{ app } as unknown as AppNavigation}>
        <ProblemList hasDetails losses={line("Lost work")} hints={line("Hint")}>
          {line("Warning")}
        </ProblemList>
      </AppNavigationContext>,
    ),
  );
  return () =>
    [...host.querySelectorAll("b")]
      .filter((title) => title.checkVisibility())
      .map(({ textContent }) => textContent);
}

it("on a phone, shows only a warning about lost data, although other problems are newer", () => {
  expect(showOnPhone(["left out", "token needed", "signed out"])()).toEqual([
    "A change was too large to save.",
  ]);
});

it("on a phone, shows lost work first, and the other notices in order on request", async () => {
  const visible = showOnPhone(["token needed", "signed out"]);
  expect(visible()).toEqual(["Lost work"]);
  await page.getByRole("button", { name: "More notices" }).click();
  expect(visible()).toEqual([
    "Lost work",
    expect.stringContaining("requires a token"),
    "Warning",
    expect.stringContaining("signed out"),
    "Hint",
  ]);
  await page.getByRole("button", { name: "Fewer notices" }).click();
  expect(visible()).toEqual(["Lost work"]);
});
