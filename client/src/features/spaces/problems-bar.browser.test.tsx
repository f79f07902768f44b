import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import { type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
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
