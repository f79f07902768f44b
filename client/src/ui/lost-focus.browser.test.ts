/** Where the focus goes when the focused element is removed and no view handles that. */
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { afterFrames } from "./frames.ts";
import { watchLostFocus } from "./lost-focus.ts";

/** Each button calls `onPress` with its name. */
function drawn(onPress: (name: string, byId: (id: string) => HTMLElement) => void) {
  const place = document.body.appendChild(document.createElement("div"));
  place.innerHTML = `
    <nav data-region="sidebar" id="sidebar">
      <section id="notes"><button id="first">first</button><button id="second">second</button></section>
    </nav>
    <main data-region="content" id="content"><button id="back">back</button></main>
    <div role="menu" id="menu"><button id="trash">trash</button></div>`;
  const byId = (id: string) => place.querySelector<HTMLElement>(`#${id}`)!;
  place.addEventListener("click", ({ target }) => onPress((target as HTMLElement).id, byId));
  const undo = [watchLostFocus(), () => place.remove()];
  onTestFinished(() => undo.forEach((each) => each()));
  return byId;
}

const focused = () => document.activeElement?.id;
const press = async (element: HTMLElement) => {
  element.focus();
  await userEvent.keyboard("{Enter}");
};

it("the focus moves to the enclosing region when a menu removes its element, and Tab continues from there", async () => {
  const byId = drawn((_, byId) => [byId("menu"), byId("first")].forEach((each) => each.remove()));
  byId("first").focus();
  await press(byId("trash"));
  await expect.poll(focused).toBe("notes");
  await userEvent.tab();
  expect(focused()).toBe("second");
  expect(byId("notes").hasAttribute("tabindex")).toBe(false);
});

it("the focus moves to the open view if the enclosing regions are also removed", async () => {
  const byId = drawn((_, byId) => byId("sidebar").remove());
  await press(byId("second"));
  await expect.poll(focused).toBe("content");
});

it("the focus is left alone after a view sets it or a click clears it", async () => {
  const byId = drawn((name, byId) => {
    byId(name).remove();
    if (name === "first") requestAnimationFrame(() => byId("back").focus());
  });
  const settled = async () => {
    for (let turn = 0; turn < 3; turn++) await afterFrames(2);
  };
  await press(byId("first"));
  await settled();
  expect(focused()).toBe("back");
  await page.getByRole("button", { name: "second" }).click();
  await settled();
  expect(document.activeElement).toBe(document.body);
});

it("the focus does not return to an element that the user left and scrolled out of view", async () => {
  const byId = drawn(() => {});
  byId("back").focus();
  await afterFrames(2);
  byId("back").blur();
  await userEvent.keyboard("{Shift}");
  byId("content").style.translate = "0 -200vh";
  for (let turn = 0; turn < 3; turn++) await afterFrames(2);
  expect(document.activeElement).toBe(document.body);
});
