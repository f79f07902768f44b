import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page } from "vitest/browser";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../engine/space.ts";
import { Cell } from "../../platform/observable.ts";
import { SpaceContext, type AppNavigation, AppNavigationContext } from "../common/app-context.ts";
import { CommentsPanel } from "./comments-panel.tsx";

const note = "00" as DocumentId;

const resolved = (text: string) => ({
  name: text,
  mark: { isResolved: true },
  messages: [{ key: text, text, authorName: "Ben", atMs: 0, earlier: [] }],
});

it("a resolved comment is shown if it is unread, and does not vanish when it becomes read", async () => {
  const news = new Cell([{ note, first: "Twice?", mentions: [{ message: "Once, @Ana" }] }]);
  const comments = {
    note,
    threads: new Cell(["Long ago", "Twice?", "Once, @Ana"].map(resolved)),
    channel: {
      messages: new Cell([]),
      hasOlder: new Cell(false),
      nameOf: (key: string) => key,
      markRead: () => {},
    },
    drafts: { of: () => "" },
    close: () => {},
  };
  const space = {
    ...{ chat: { news }, members: new Cell([]), myRole: new Cell("reader") },
    ...{ notes: { rewinds: new Cell(0) }, guestNote: new Cell(undefined) },
    people: { authors: () => [], blocked: new Cell(new Map()) },
    comments: { open: () => Promise.resolve(comments) },
  };
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => {
    root.unmount();
    document.body.replaceChildren();
  });
  root.render(
    <AppNavigationContext value={{} as AppNavigation}>
      <SpaceContext value={space as unknown as Space}>
        <CommentsPanel note={note} />
      </SpaceContext>
    </AppNavigationContext>,
  );
  const shown = () => document.querySelectorAll(".comment-thread").length;
  await expect.poll(shown).toBe(2);
  news.set([]);
  await expect.element(page.getByText("Once, @Ana")).toBeVisible();
  await page.getByRole("button", { name: "3 comments resolved" }).click();
  await expect.poll(shown).toBe(3);
  await page.getByRole("button", { name: "Hide resolved" }).click();
  await expect.poll(shown).toBe(0);
});
