import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { expect, it } from "vitest";
import { type FormDraft, useFormDraft } from "./form-draft.ts";

interface Channel {
  readonly name: string;
  readonly topic: string;
}

const empty: Channel = { name: "", topic: "" };

/** Opens a form, calls `edit`, and dismisses it. Returns the values that it opened with. */
function visit(key: string, initial: Channel, edit?: (draft: FormDraft<Channel>) => void): Channel {
  const drafts: FormDraft<Channel>[] = [];
  function Fields(): null {
    drafts.push(useFormDraft(key, initial));
    return null;
  }
  const root = createRoot(document.createElement("div"));
  flushSync(() => root.render(<Fields />));
  edit?.(drafts[0]!);
  root.unmount();
  return drafts[0]!.values;
}

it("a dismissed form keeps its edited fields, and shows the current value of the others", () => {
  visit("seeds", { name: "seeds", topic: "" }, ({ change }) => change({ topic: "Swaps" }));
  expect(visit("seeds", { name: "bulbs", topic: "" })).toEqual({ name: "bulbs", topic: "Swaps" });
  expect(visit("tools", empty)).toEqual(empty);
});

it("a saved form starts again from its initial values", () => {
  visit("saved", empty, ({ change, discard }) => {
    change({ name: "plans" });
    discard();
  });
  expect(visit("saved", empty)).toEqual(empty);
});

it("only the 50 most recently edited forms are kept", () => {
  for (let number = 0; number <= 50; number++)
    visit(`form ${number}`, empty, ({ change }) => change({ name: "typed" }));
  expect([visit("form 0", empty).name, visit("form 1", empty).name]).toEqual(["", "typed"]);
});
