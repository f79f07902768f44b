/** Moving notes and folders in the rendered list, with the keyboard and the mouse. */
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page, server, userEvent } from "vitest/browser";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CatalogNote } from "@skein/shared/catalog/catalog-view.ts";
import type { Place } from "@skein/shared/catalog/catalog.ts";
import { NoteTree } from "@skein/shared/catalog/note-tree.ts";
import type { Engine } from "../../../engine/engine.ts";
import type { Space } from "../../../engine/space.ts";
import { Cell } from "../../../platform/observable.ts";
import { Announcer } from "../../../ui/announce.tsx";
import {
  SpaceContext,
  type AppNavigation,
  AppNavigationContext,
} from "../../common/app-context.ts";
import { NotesList } from "./notes-list.tsx";

const noteOf = (title: string, kind: CatalogNote["kind"] = "page"): CatalogNote => ({
  ...{ id: title as DocumentId, kind, title, icon: undefined, parent: undefined, order: "" },
  ...{ createdMs: 0, createdBy: undefined, archived: false, trashed: false, template: false },
  ...{ tags: [], published: undefined },
});

/** A fake space that only lists and moves notes. */
function spaceWith(notes: readonly CatalogNote[]): Space {
  const tree = new Cell(new NoteTree(notes));
  const moveNote = async (id: DocumentId, parent: DocumentId | undefined, place: Place) => {
    const { notes: before } = tree.get();
    const moved = before.find((note) => note.id === id);
    if (moved === undefined) throw new Error(`no note ${id}`);
    const others = before.filter((note) => note !== moved);
    const above = typeof place === "object" ? place.after : undefined;
    const at = others.findIndex((note) => note.id === above) + 1;
    tree.set(
      new NoteTree(
        others.toSpliced(place === "last" ? others.length : at, 0, { ...moved, parent }),
      ),
    );
  };
  const renameNote = async (id: DocumentId, title: string) =>
    tree.set(new NoteTree(tree.get().notes.map((at) => (at.id === id ? { ...at, title } : at))));
  return {
    ...{ tag: "garden" as SpaceTag, myRole: new Cell("editor") },
    catalog: { tree, notes: new Cell([]), isLoading: new Cell(false), moveNote },
    ...{ guestLinks: new Cell([]), guestNote: new Cell(undefined), audiences: new Cell([]) },
    allAudiences: new Cell([]),
    kind: new Cell("workspace"),
    unreadNotes: async () => ({ muted: new Cell(new Set()) }),
    notes: { favourites: new Cell([]), sort: new Cell("hand"), rename: renameNote },
  } as unknown as Space;
}

/** Renders the list, and returns a function that reads its rows. */
function show(notes: readonly CatalogNote[]): () => readonly (string | undefined)[] {
  document.body.innerHTML = '<div id="here"></div>';
  const root = createRoot(document.querySelector("#here") ?? document.body);
  onTestFinished(() => root.unmount());
  const space = spaceWith(notes);
  const app = {
    shown: Promise.resolve(),
    firstVisit: new Cell(undefined),
    isRevoked: new Cell(false),
  } as unknown as Engine;
  root.render(
    <AppNavigationContext value={{ app } as AppNavigation}>
      <SpaceContext value={space}>
        <NotesList place={{ kind: "space", space: space.tag, list: "notes" }} />
        <Announcer />
      </SpaceContext>
    </AppNavigationContext>,
  );
  return () =>
    [...document.querySelectorAll<HTMLElement>("[data-note]")].map((item) => {
      const inside = item.parentElement?.closest<HTMLElement>("[data-note]")?.dataset["note"];
      return inside === undefined ? item.dataset["note"] : `${inside}/${item.dataset["note"]}`;
    });
}

it("Ctrl+Shift+arrow keys reorder a note, move it into and out of a folder, and announce its position", async () => {
  const rows = show([noteOf("Beds", "folder"), noteOf("Bees"), noteOf("Wax")]);
  const wax = page.getByRole("link", { name: "Wax" });
  await expect.element(wax).toBeVisible();
  const said = () => document.querySelector("[data-announcer]")?.textContent;
  const press = async (arrow: string) => {
    await expect.poll(() => document.activeElement?.textContent).toBe("Wax");
    await userEvent.keyboard(`{Control>}{Shift>}{${arrow}}{/Shift}{/Control}`);
  };
  (wax.element() as HTMLElement).focus();
  // The code that moves notes loads after the first paint.
  await expect
    .poll(async () => {
      if (rows()[1] === "Bees") await press("ArrowUp");
      return rows();
    })
    .toEqual(["Beds", "Wax", "Bees"]);
  await expect.poll(said).toBe("“Wax” is now in the list, after “Beds”.");
  await press("ArrowRight");
  await expect.poll(rows).toEqual(["Beds", "Beds/Wax", "Bees"]);
  await press("ArrowUp");
  await expect.poll(said).toBe("The note cannot move further in that direction.");
  await press("ArrowLeft");
  await expect.poll(rows).toEqual(["Beds", "Wax", "Bees"]);
  await press("ArrowDown");
  await expect.poll(rows).toEqual(["Beds", "Bees", "Wax"]);
});

// WebDriver cannot start a drag in Firefox.
it.skipIf(server.browser === "firefox")(
  "dragging moves a note into a folder or reorders it",
  async () => {
    const rows = show([noteOf("Hives", "folder"), noteOf("Honey"), noteOf("Combs")]);
    const row = (name: string) => page.getByRole("link", { name });
    const folder = page.getByRole("button", { name: "Hives", exact: true });
    await expect.element(folder).toBeVisible();
    // The code that moves notes loads after the first paint.
    await expect
      .poll(
        async () => {
          if (rows()[1] === "Honey") await userEvent.dragAndDrop(row("Honey"), folder);
          return rows();
        },
        { timeout: 10_000 },
      )
      .toEqual(["Hives", "Hives/Honey", "Combs"]);
    await userEvent.dragAndDrop(row("Combs"), folder, { targetPosition: { x: 20, y: 2 } });
    await expect.poll(rows).toEqual(["Combs", "Hives", "Hives/Honey"]);
    expect(document.querySelector("[data-drop]")).toBeNull();
  },
);

it("Rename in a row's menu focuses the name field, and Enter or Escape returns to the row", async () => {
  show([noteOf("Bees")]);
  const rename = async (keys: string) => {
    await page.getByRole("button", { name: "Options for Bees" }).click();
    await page.getByRole("menuitem", { name: "Rename" }).click();
    await expect.element(page.getByRole("textbox", { name: "Note name" })).toHaveFocus();
    await userEvent.keyboard(keys);
  };
  await rename("Wasps{Escape}");
  await expect.element(page.getByRole("link", { name: "Bees" })).toHaveFocus();
  await rename("Wax{Enter}");
  await expect.element(page.getByRole("link", { name: "Wax" })).toHaveFocus();
});
