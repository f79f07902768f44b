/** Input methods and right-to-left text. */
import { expect } from "@playwright/test";
import { pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test("a composition survives a pause and a remote edit, and chat lines have their own direction", async ({
  browser,
  relay,
}) => {
  test.slow();
  const { ana, ben } = await pairUp(browser, relay);
  const { page } = ben.tab;
  await ana.tab.newNote("Agenda");
  await ana.tab.type("First\nSecond:");
  await ben.tab.openNote("Agenda");
  await expect.poll(() => ben.tab.lines()).toEqual(["First", "Second:"]);
  await ben.tab.caretAtEndOf(1);
  const session = await ben.context.newCDPSession(page);
  const compose = (text: string) =>
    session.send("Input.imeSetComposition", {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    });
  await compose("かいぎ");
  // The pause is the input under test.
  const pause = page.waitForTimeout(7_000);
  await ana.tab.caretAtEndOf(0);
  await ana.tab.page.keyboard.type("\nBetween");
  await pause;
  await compose("会議");
  await page.keyboard.insertText("会議");
  for (const { tab } of [ana, ben])
    await expect.poll(() => tab.lines()).toEqual(["First", "Between", "Second:会議"]);

  await page.keyboard.press("Control+f");
  const find = page.locator("input:focus");
  await expect(find).toBeVisible();
  await compose("き");
  await session.send("Input.dispatchKeyEvent", {
    type: "rawKeyDown",
    key: "Escape",
    windowsVirtualKeyCode: 229,
  });
  await compose("");
  await page.keyboard.type("F");
  await expect(find).toHaveValue("F");
  await page.keyboard.press("Escape");
  await expect(find).toBeHidden();

  await ben.tab.openChannel();
  await ben.tab.say("Hello\nשלום לכולם!");
  const [letter = 0, mark = 0] = await page.locator(".message-text p").evaluate(({ lastChild }) =>
    [2, 1].map((fromEnd) => {
      const range = new Range();
      const at = (lastChild as Text).length - fromEnd;
      range.setStart(lastChild as Text, at);
      range.setEnd(lastChild as Text, at + 1);
      return range.getBoundingClientRect().left;
    }),
  );
  expect(mark).toBeLessThan(letter);
});
