import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { NoticeLines } from "./reminder-lines.tsx";

function shown(...texts: string[]): string {
  const notices = texts.map((text) => ({ id: text, text, path: "/" }));
  return renderToStaticMarkup(
    <NoticeLines notices={notices} onOpen={() => {}} onDismiss={() => {}} />,
  );
}

it("counts the due reminders that it has no room for", () => {
  expect(shown("A", "B", "C", "D", "E")).toMatch(/Reminder: D.*Reminder: E.*Show more \(3\)/u);
  expect(shown("A", "B")).not.toContain("Show more");
});
