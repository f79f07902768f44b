/** How a dialog is left besides by its button. */
import { createRoot, type Root } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { page } from "vitest/browser";
import { Dialog } from "./dialog.tsx";

let root: Root;
afterEach(() => {
  root.unmount();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

async function opened() {
  const onClose = vi.fn<() => void>();
  root = createRoot(document.body.appendChild(document.createElement("div")));
  root.render(
    <Dialog title="Thread" onClose={onClose}>
      Plums
    </Dialog>,
  );
  await expect.element(page.getByRole("dialog")).toBeVisible();
  return onClose;
}

it("does not stay over the page that somebody goes back to", async () => {
  history.pushState(null, "");
  const onClose = await opened();
  history.back();
  await expect.poll(() => onClose).toHaveBeenCalledOnce();
});

it("is what the Back of a phone closes first", async () => {
  const real = matchMedia.bind(globalThis);
  vi.spyOn(globalThis, "matchMedia").mockImplementation((query) =>
    real(query === "(pointer: coarse)" ? "all" : query),
  );
  const watchers: { requestClose(): void }[] = [];
  const Real = Reflect.get(globalThis, "CloseWatcher") as new (
    options: unknown,
  ) => (typeof watchers)[number];
  vi.stubGlobal(
    "CloseWatcher",
    class extends Real {
      constructor(options: unknown) {
        super(options);
        watchers.push(this);
      }
    },
  );
  const onClose = await opened();
  watchers.at(-1)?.requestClose();
  expect(onClose).toHaveBeenCalledOnce();
});
