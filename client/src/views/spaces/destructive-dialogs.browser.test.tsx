/** Destructive dialogs claim only what is known about members and unsent changes. */
import { expect, it } from "vitest";
import { page } from "vitest/browser";
import { Cell } from "../../platform/observable.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import type { Space } from "../../engine/space.ts";
import "../../ui/theme.css";
import "../../ui/base.css";
import { LeaveDialog } from "../channels/conversation-dialogs.tsx";
import { openOfflineApp } from "../common/offline-app.contract.ts";
import { NewKeysDialog } from "../devices/new-keys-dialog.tsx";
import { LeaveSpaceDialog } from "./leave-space.tsx";

const startup = { timeout: 30_000 };
const ignore = (): void => {};
const leave = page.getByRole("button", { name: "Leave", exact: true });
const onlyMember = page.getByText(/only member|no other member/);

/** Makes the space look as it does at its first paint. Returns a function that loads it. */
async function unload(space: Space): Promise<() => void> {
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
  const { space, show } = await openOfflineApp();
  const load = await unload(space);
  show(<LeaveSpaceDialog onClose={ignore} />);
  await expect.element(leave).toBeDisabled();
  expect(onlyMember.query()).toBeNull();
  space.isLoaded.set(true);
  await expect.element(leave).toBeEnabled();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
});

it("leaving a private channel waits for its member list to load", async () => {
  const { app, space, show } = await openOfflineApp();
  const tag = await app.conversations.start(space.tag, {
    kind: "private",
    name: "seeds",
    others: [],
  });
  await expect.poll(() => space.conversations.rows.get(), startup).toHaveLength(1);
  const load = await unload(app.space(tag)!);
  show(<LeaveDialog conversation={tag} onClose={ignore} />);
  await expect.element(leave).toBeDisabled();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
  await expect.element(leave).toBeEnabled();
});

it("the identity reset dialog says that the user is the only member only after the member list has loaded", async () => {
  const { space, show } = await openOfflineApp();
  const load = await unload(space);
  show(<NewKeysDialog onClose={ignore} />);
  await expect.element(page.getByText(/members have not loaded/)).toBeVisible();
  expect(onlyMember.query()).toBeNull();
  load();
  await expect.element(onlyMember).toBeVisible();
});

it.each([
  ["a conversation", false, { hasStrandedChanges: true, waiting: 0 }],
  ["the space", true, { waiting: 1 }],
])(
  "deleting a space warns of unsent changes after a removal from %s",
  async (_, isRemoved, state) => {
    const promise = page.getByText(/Unsent changes are sent before/);
    const warning = page.getByText(/can no longer be sent, and will be lost/);
    const { space, show } = await openOfflineApp();
    const sync = new Cell({ ...space.sync.get(), waiting: 0 });
    Object.assign(space, { sync, isRemoved: new Cell(isRemoved) });
    show(<LeaveSpaceDialog onClose={() => {}} />);
    await expect.element(promise).toBeVisible();
    expect(warning.query()).toBeNull();
    sync.set({ ...sync.get(), ...state });
    await expect.element(warning).toBeVisible();
    expect(promise.query()).toBeNull();
  },
);
