/** Passes the owner keys on when no current owner has them. */
import type { Answer, RelayRequest } from "@skein/shared/device/link.ts";
import { staying } from "@skein/shared/space/epochs.ts";
import {
  contentKeyOf,
  newKeys,
  encryptGrants,
  encryptRotation,
} from "@skein/shared/space/rotation.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { recentlyGone } from "./recently-gone.ts";

/**
 * For a device that has owner keys but is no longer an owner: rotates the keys at the relay for the
 * remaining members, since its log entries would be ignored. An owner's device finds no record of
 * that rotation in the log, and makes its own.
 */
export async function handBack(
  { device, tag, record, membership }: SpaceCore,
  request: (request: RelayRequest) => Promise<Answer>,
): Promise<void> {
  const { suite, env } = device;
  const { certificates, seeds, contentKeys } = record.get();
  const certificate = certificates.at(-1);
  const before = certificate && contentKeyOf(suite, certificate, contentKeys);
  if (seeds.role !== "owner" || certificate === undefined || before === undefined) return;
  const keys = await newKeys(suite, env.random, { certificate, admin: seeds.admin }, true);
  const handed = {
    grants: await encryptGrants(suite, tag, keys, staying(membership.get())),
    gone: recentlyGone(membership.get()),
    older: [],
  };
  const by = { certificates: keys.certificates, admin: keys.seeds.admin };
  for (const command of await encryptRotation(suite, env.random, tag, before, by, handed)) {
    if ((await request({ type: "command", command })).kind === "refused") return;
  }
}
