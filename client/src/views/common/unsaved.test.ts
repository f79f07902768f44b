import { expect, it } from "vitest";
import { Cell } from "../../platform/observable.ts";
import { guardUnsaved } from "./unsaved.ts";

it("asks for confirmation before closing a tab while changes are unsaved", () => {
  const unsaved = new Cell(false);
  const page = new EventTarget();
  guardUnsaved(unsaved, page);
  const asks = () => !page.dispatchEvent(new Event("beforeunload", { cancelable: true }));
  expect(asks()).toBe(false);
  unsaved.set(true);
  expect(asks()).toBe(true);
  unsaved.set(false);
  expect(asks()).toBe(false);
});
