import type { ComponentType, ReactNode } from "react";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { later, Meanwhile, useLater } from "./later.tsx";

function draw(children: ReactNode): HTMLElement {
  const place = document.createElement("div");
  const root = createRoot(place);
  onTestFinished(() => root.unmount());
  flushSync(() => root.render(<Meanwhile fallback="coming">{children}</Meanwhile>));
  return place;
}

/** No timer has had its turn by then. */
async function withinThisTask(): Promise<void> {
  for (let turn = 0; turn < 20; turn++) await Promise.resolve();
}

it("a part is shown in the task in which it has come", async () => {
  const loaded = Promise.withResolvers<ComponentType>();
  const Part = later(() => loaded.promise);
  const place = draw(<Part />);
  expect(place.textContent).toBe("coming");
  loaded.resolve(() => "here");
  await withinThisTask();
  expect(place.textContent).toBe("here");
});

it("so is what a view has waited for", async () => {
  const words = Promise.withResolvers<string>();
  const View = () => useLater(words.promise);
  const place = draw(<View />);
  expect(place.textContent).toBe("coming");
  words.resolve("here");
  await withinThisTask();
  expect(place.textContent).toBe("here");
});
