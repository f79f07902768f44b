import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { Dialog } from "../../ui/dialog.tsx";
import { TypedAhead } from "./typed-ahead.tsx";

const nothing = () => {};

it("opening search over a dialog moves the focus to the search placeholder field once, without a focus loop", async () => {
  const place = document.body.appendChild(document.createElement("div"));
  const root = createRoot(place);
  const draw = (isFinding: boolean) =>
    flushSync(() =>
      root.render(
        <>
          <Dialog title="A picture" onClose={nothing}>
            words
          </Dialog>
          {isFinding && <TypedAhead typed="" onTyped={nothing} onClose={nothing} />}
        </>,
      ),
    );
  draw(false);
  await expect.poll(() => document.activeElement?.closest('[role="dialog"]')).toBeTruthy();
  // Simulates a browser without `inert`, or a dialog that has not yet made its siblings inert.
  place.inert = false;
  let turns = 0;
  const count = ({ target }: FocusEvent) => {
    if (target instanceof HTMLInputElement && ++turns > 100) target.disabled = true;
  };
  addEventListener("focus", count, { capture: true });
  onTestFinished(() => {
    removeEventListener("focus", count, { capture: true });
    root.unmount();
    place.remove();
  });
  draw(true);
  await new Promise((resolve) => setTimeout(resolve));
  expect(turns).toBe(1);
});
