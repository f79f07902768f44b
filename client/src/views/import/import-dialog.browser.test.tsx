/** The import dialog while notes from another program are being imported. */
import { createRoot } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { page } from "vitest/browser";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { Engine } from "../../engine/engine.ts";
import type { Space } from "../../engine/space.ts";
import { Cell } from "../../platform/observable.ts";
import { SpaceContext, type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { ImportDialog } from "./import-dialog.tsx";
import type { Vault } from "../../model/import/vault-file.ts";
import type { ImportOptions, ImportReport } from "../../runtime/api/transfer.ts";

type Running = ImportOptions & {
  readonly vault: Vault;
  readonly end: (report: ImportReport) => void;
};

let running: Running | undefined;
let unmount: () => void;

beforeEach(async () => {
  document.body.innerHTML = '<div id="here"></div>';
  const root = createRoot(document.querySelector("#here") ?? document.body);
  unmount = () => root.unmount();
  const importNotes = (vault: Vault, options: ImportOptions) =>
    new Promise<ImportReport>((end, stop) => {
      running = { ...options, vault, end };
      options.signal.addEventListener("abort", () => stop(options.signal.reason as Error));
    });
  const app = { storage: new Cell({}), setting: () => new Cell(undefined) } as unknown as Engine;
  root.render(
    <AppNavigationContext value={{ app } as AppNavigation}>
      <SpaceContext
        value={
          {
            tag: "garden" as SpaceTag,
            name: new Cell("Garden"),
            members: new Cell([]),
            people: { authors: () => [] },
            importNotes,
          } as unknown as Space
        }
      >
        <ImportDialog onClose={() => {}} />
      </SpaceContext>
    </AppNavigationContext>,
  );
  // Simulates a choice in the browser's file picker.
  vi.spyOn(HTMLInputElement.prototype, "click").mockImplementation(function choose(
    this: HTMLInputElement,
  ) {
    const chosen = new DataTransfer();
    for (const name of ["Bees.md", "Wax.md"]) chosen.items.add(new File(["words"], name));
    this.files = chosen.files;
    this.dispatchEvent(new Event("change"));
  });
  await page.getByRole("button", { name: "Choose a zip or files" }).click();
});
afterEach(() => {
  vi.restoreAllMocks();
  unmount();
  running = undefined;
});

const bar = page.getByRole("progressbar", { name: "Notes and files read" });
const barNow = () => {
  const { value, max, position } = bar.element() as HTMLProgressElement;
  return { value, max, position };
};

it("shows an import's progress and current file", async () => {
  await expect.poll(() => running?.vault.files.length).toBe(2);
  await expect.element(bar).toBeVisible();
  // The bar is indeterminate until the total is known.
  expect(barNow().position).toBe(-1);
  for (const [done, name] of ["Bees.md", "Wax.md"].entries()) {
    running?.onProgress({ done, total: 2, name });
    await expect.element(page.getByText(`Reading ${name}`)).toBeVisible();
    expect(barNow()).toEqual({ value: done, max: 2, position: done / 2 });
  }
  running?.end({ top: undefined, notes: 2, files: 0, remarks: [], remarksNote: undefined });
  await expect.element(page.getByText("2 notes and 0 files came in.")).toBeVisible();
  expect(bar.query()).toBeNull();
});

it("an import can be stopped", async () => {
  await expect.poll(() => running?.vault.files.length).toBe(2);
  await page.getByRole("button", { name: "Stop" }).click();
  await expect.element(page.getByRole("button", { name: "Choose a zip or files" })).toBeVisible();
  expect(running?.signal.aborted).toBe(true);
  expect(bar.query()).toBeNull();
});
