import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished, vi } from "vitest";
import { page } from "vitest/browser";
import { chosenVault } from "../../model/import/vault-file.ts";
import { ChatChoice } from "./chat-choice.tsx";
import { findChats } from "./import-chats.ts";

it("importing a chat with ambiguous dates such as 17/5/24 assumes the year comes last, and offers year first", async () => {
  const vault = chosenVault([new File(["17/5/24 14:05 - A: Hi"], "a.txt")]);
  const found = await findChats(vault, new AbortController().signal);
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => root.unmount());
  const onImport = vi.fn<(order: string) => void>();
  root.render(
    <ChatChoice
      found={found}
      offered={[]}
      suggested={new Map()}
      onImport={(order) => onImport(order)}
      onNotes={() => {}}
    />,
  );
  await expect
    .element(page.getByText("17/5/24 ends with the year", { exact: false }))
    .toBeVisible();
  for (const name of ["Import messages", "Import with the year first"])
    await page.getByRole("button", { name }).click();
  expect(onImport.mock.calls).toEqual([["day first"], ["year first"]]);
});
