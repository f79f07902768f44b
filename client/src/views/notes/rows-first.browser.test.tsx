import { expect, it, vi } from "vitest";
import { page } from "vitest/browser";
import { afterFrames } from "../../ui/frames.ts";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { RowsFirst } from "./rows-first.tsx";

const startup = { timeout: 30_000 };

it("delays the editor only for rows that the note had at first, and shows it if they fail to load", async () => {
  const { space, show } = await openOfflineApp();
  const loading = Promise.withResolvers<never>();
  vi.spyOn(space, "lists").mockReturnValue(loading.promise);
  const [list, plain] = [
    await space.catalog.createNote("Beds"),
    await space.catalog.createNote("Shed"),
  ];
  await space.catalog.createNote("Leeks", { parent: list });
  show(
    [list, plain].map((note) => (
      <RowsFirst key={note} note={note} fallback={null}>
        <textarea aria-label={note} />
      </RowsFirst>
    )),
  );
  await expect.element(page.getByLabelText(plain), startup).toBeVisible();
  const editor = page.getByLabelText(plain).element();
  await space.catalog.createNote("Gate", { parent: plain });
  await afterFrames(2);
  expect(page.getByRole("textbox").elements()).toEqual([editor]);
  loading.reject(new Error("The database failed."));
  await expect.element(page.getByLabelText(list), startup).toBeVisible();
  expect(editor.isConnected).toBe(true);
});
