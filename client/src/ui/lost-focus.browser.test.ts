/** Where the focus goes when what had it is gone, and no view has seen to it. */
import { expect, it, onTestFinished } from "vitest";
import { page, userEvent } from "vitest/browser";
import { afterFrames } from "./frames.ts";
import { watchLostFocus } from "./lost-focus.ts";

/** Each button does what `onPress` says, by its name. */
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

it("goes to the part around what a menu has done away with, and on from there by Tab", async () => {
  const byId = drawn((_, byId) => [byId("menu"), byId("first")].forEach((each) => each.remove()));
  byId("first").focus();
  await press(byId("trash"));
  await expect.poll(focused).toBe("notes");
  await userEvent.tab();
  expect(focused()).toBe("second");
  expect(byId("notes").hasAttribute("tabindex")).toBe(false);
});

it("goes to what is open if all around it is gone", async () => {
  const byId = drawn((_, byId) => byId("sidebar").remove());
  await press(byId("second"));
  await expect.poll(focused).toBe("content");
});

it("stays where a view has put it, and with nobody after a click", async () => {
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

it("does not go back to what somebody has left and scrolls out of sight", async () => {
  const byId = drawn(() => {});
  byId("back").focus();
  await afterFrames(2);
  byId("back").blur();
  await userEvent.keyboard("{Shift}");
  byId("content").style.translate = "0 -200vh";
  for (let turn = 0; turn < 3; turn++) await afterFrames(2);
  expect(document.activeElement).toBe(document.body);
});
