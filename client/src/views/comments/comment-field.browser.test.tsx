import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { CommentField, type CommentFieldProps } from "./comment-field.tsx";

it("Enter sends a comment, except on a touch screen, where it adds a line and Ctrl+Enter sends", async () => {
  const onSend = vi.fn<CommentFieldProps["onSend"]>(() => Promise.reject(new Error("it stays")));
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => {
    vi.restoreAllMocks();
    root.unmount();
    document.body.replaceChildren();
  });
  root.render(
    <CommentField label="Comment" action="Send" before="" onText={() => {}} onSend={onSend} />,
  );
  await page.getByRole("textbox").click();
  await userEvent.keyboard("a{Enter}");
  const always = matchMedia("all");
  vi.spyOn(globalThis, "matchMedia").mockReturnValue(always);
  await userEvent.keyboard("{Enter}b{Control>}{Enter}{/Control}");
  expect(onSend.mock.calls).toEqual([["a"], ["a\nb"]]);
});
