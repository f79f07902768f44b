/** Destructive dialogs draw no conclusion from a member list that has not loaded. */
import type { ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { expect, it, onTestFinished } from "vitest";
import { page } from "vitest/browser";
import { MemoryDisk } from "@skein/shared/device/memory-kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import type { MemberId } from "@skein/shared/id/id.ts";
import { Cell } from "../../platform/observable.ts";
import type { MemberRow } from "../../runtime/api/members.ts";
import { openApp } from "../../runtime/compose/app.ts";
import { browserPlatform } from "../../runtime/compose/platform.ts";
import type { LiveSpace } from "../../runtime/compose/space.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { pendingMembersWarning } from "../channels/pending-members-text.ts";
import { LeaveDialog } from "../channels/conversation-dialogs.tsx";
import { SpaceContext, AppNavigationContext } from "../common/app-context.ts";
import { NewKeysDialog } from "../devices/new-keys-dialog.tsx";
import { LeaveSpaceDialog } from "./leave-space.tsx";

const startup = { timeout: 30_000 };
const ignore = (): void => {};
const leave = page.getByRole("button", { name: "Leave", exact: true });
const onlyMember = page.getByText(/only member|no other member/);

async function alone() {
  const kv = new MemoryDisk(deviceStores).open();
  const app = await openApp({
    platform: {
      ...browserPlatform(),
      replica: crypto.randomUUID().slice(0, 8),
      openKv: () => Promise.resolve({ kind: "open", kv }),
      loadNotifications: undefined,
    },
  });
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  onTestFinished(() => {
    root.unmount();
    app.close();
  });
  await app.setOffline(true);
  await app.introduce("Ben");
  const space = app.space(await app.createSpace("Garden"))!;
  const ways = { app, go: ignore, show: ignore, side: undefined, setSide: ignore };
  const render = (dialog: ReactNode): void =>
    root.render(
      <AppNavigationContext value={ways}>
        <SpaceContext value={space}>{dialog}</SpaceContext>
      </AppNavigationContext>,
    );
  return { app, space, render };
}

/** Makes the space look as it does at its first paint. Returns a function that loads it. */
async function unload(space: LiveSpace): Promise<() => void> {
  await expect.poll(() => space.isLoaded.get() && space.members.get().length, startup).toBe(1);
  const rows = space.members.get();
  const members = new Cell<readonly MemberRow[]>([]);
  Object.assign(space, { members });
  space.isLoaded.set(false);
  return () => {
    members.set(rows);
    space.isLoaded.set(true);
  };
}

it("the Leave button of a space is disabled until local data has loaded, but does not wait for a first sync", async () => {
  const { space, render } = await alone();
  const load = await unload(space);
  render(<LeaveSpaceDialog onClose={ignore} />);
  await expect.element(leave).toBeDisabled();
  expect(onlyMember.query()).toBeNull();
  space.isLoaded.set(true);
  await expect.element(leave).toBeEnabled();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
});

it("leaving a private channel waits for its member list to load", async () => {
  const { app, space, render } = await alone();
  const tag = await app.converse(space.tag, { kind: "private", name: "seeds", others: [] });
  await expect.poll(() => space.conversations.get(), startup).toHaveLength(1);
  const load = await unload(app.space(tag)!);
  render(<LeaveDialog conversation={tag} onClose={ignore} />);
  await expect.element(leave).toBeDisabled();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
  await expect.element(leave).toBeEnabled();
});

it("the identity reset dialog says that the user is the only member only after the member list has loaded", async () => {
  const { space, render } = await alone();
  const load = await unload(space);
  render(<NewKeysDialog onClose={ignore} />);
  await expect.element(page.getByText(/members have not loaded/)).toBeVisible();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
});

it("the warning that messages have not reached a member shows before the member list loads, but not if the list lacks that member", () => {
  const [ana, ben] = ["ana" as MemberId, "ben" as MemberId];
  const conversations = [{ others: [{ id: ana, name: "Ana" }], awaited: [ana] }];
  expect(pendingMembersWarning(conversations, [])).toContain("not reached Ana");
  expect(pendingMembersWarning(conversations, [{ id: ben }])).toBeUndefined();
});
