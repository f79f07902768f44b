/** Revoking a device, and a client that holds its keys and ignores the revocation. */
import { expect, vi } from "vitest";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import type { DeviceId } from "@skein/shared/id/id.ts";
import { eventually, type Person } from "./app-people.ts";
import type { Tab } from "./app-world.ts";

export const deviceOf = ({ space }: Person): DeviceId => space.core.identity().deviceId;

/** Makes the tab treat revocations as forged and keep requesting the keys of these spaces. */
export function ignoreRevocations({ space }: Person, ...more: readonly SpaceCore[]): void {
  const { suite } = space.core.device;
  const verify = suite.verify.bind(suite);
  suite.verify = async (key, label, ...rest) =>
    !label.includes("revoke-device") && verify(key, label, ...rest);
  for (const core of [space.core, ...more]) {
    const changeRecord = core.changeRecord.bind(core);
    core.changeRecord = (change) =>
      changeRecord((held) => ({ ...change(held), removed: undefined }));
  }
}

export async function revoke({ app }: Tab, lost: Person, words?: string): Promise<void> {
  const manager = await app.devices.manager();
  expect(await manager.revoke(deviceOf(lost), words)).toBe("revoked");
}

/** @param expected Maps each space's name to its state and whom it awaits, as in `owner Ana`. */
export async function untilProgress(
  { app }: Tab,
  lost: Person,
  expected: Readonly<Record<string, string>>,
): Promise<void> {
  const progress = (await app.devices.revocations()).progress(deviceOf(lost));
  await vi.waitFor(() => {
    const rows = progress
      .get()
      .map(({ name, state, waitsFor }) => [
        name,
        [state, ...waitsFor.map((each) => each.name)].join(" "),
      ]);
    expect(Object.fromEntries(rows)).toEqual(expected);
  }, eventually);
}
