/** Prepares a removal that ends links (shared/space/link-endings.ts), and waits for its effect. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { lobbySetting } from "@skein/shared/space/asking.ts";
import { codeOfGiven, overlookedInvites } from "@skein/shared/space/link-endings.ts";
import { managesOwners } from "@skein/shared/space/membership.ts";
import { understandSetting } from "@skein/shared/space/setting.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { isWithdrawing } from "./invite-rows.ts";

/** A relay stores no more invites than this for one space. */
const sparedMax = 256;
const pollMs = 50;
/** New keys end the session, so the device is briefly offline on the way. */
const reconnectMs = { atStart: 500, later: 3_000 };
const withdrawnMsMax = 15_000;

/** The code hashes of the links that need approval, and of the invites that approvals have issued. */
export async function sparedCodes(core: SpaceCore): Promise<string[]> {
  const settings = await core.device.models.operations(core.tag, core.documents.settings);
  // Only a link's creator counts. Otherwise the removed member could have exempted an open link.
  const written = new Set(
    settings.map((operation) => {
      const setting = understandSetting(operation);
      return setting.kind === "known" && `${core.memberOf(operation.id.replica)} ${setting.op.key}`;
    }),
  );
  const links = core.membership
    .get()
    .invites.filter(
      ({ by, invite, revoked }) => !revoked && written.has(`${by} ${lobbySetting(invite)}`),
    );
  return [codeOfGiven, ...links.slice(-sparedMax).map(({ codeHash }) => codeHash)].map(toHex);
}

/** Whether this owner has yet to close a link that a removal missed, and rotate the keys again. */
const hasOverlooked = ({ record, membership, device, me }: SpaceCore): boolean =>
  record.get().seeds.role === "owner" &&
  overlookedInvites(membership.get().invites, device.env.clock.now()).some(
    ({ role }) => role !== "owner" || managesOwners(membership.get(), me),
  );

/** Waits for the relay, unless this device is offline, and at most 15 seconds. */
export async function untilWithdrawn(core: SpaceCore): Promise<void> {
  const isWithdrawn = (): boolean => !(isWithdrawing(core) || hasOverlooked(core));
  let patienceMs = reconnectMs.atStart;
  const isOver = (): boolean => {
    patienceMs = core.catchUp.isOnline ? reconnectMs.later : patienceMs - pollMs;
    return patienceMs <= 0 || isWithdrawn();
  };
  const { promise: withdrawn, resolve } = Promise.withResolvers<void>();
  const stop = core.record.subscribe(() => {
    if (isWithdrawn()) resolve();
  });
  // The poll counts the time offline, and notices links that end without a change of keys.
  await Promise.race([withdrawn, core.device.scheduler.poll(pollMs, isOver, withdrawnMsMax)]);
  stop();
}
