/** The outbox after a removal from a conversation. Conformance tests cover the state behind it. */
import { expect, it } from "vitest";
import { page } from "vitest/browser";
import { Cell } from "../../platform/observable.ts";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { Outbox } from "./outbox.tsx";

it("the outbox promises to send changes only while some of them can still be sent", async () => {
  const { space, show } = await openOfflineApp();
  await expect.poll(() => space.outbox.items.get(), { timeout: 30_000 }).not.toHaveLength(0);
  const sync = new Cell({ ...space.sync.get(), network: { kind: "off" }, waiting: 1 });
  Object.assign(space, { sync });
  show(<Outbox />);
  const promise = page.getByText(/Will be sent/);
  const warning = page.getByText(/just before you were removed/);
  await expect.element(promise).toBeVisible();
  expect(warning.query()).toBeNull();

  sync.set({ ...sync.get(), hasStrandedChanges: true });
  await expect.element(warning).toBeVisible();
  await expect.element(promise).toBeVisible();

  sync.set({ ...sync.get(), waiting: 0 });
  await expect.element(promise).not.toBeInTheDocument();
  await expect.element(warning).toBeVisible();
}, 60_000);
