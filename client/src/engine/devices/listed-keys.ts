/** Checks and converts the keys in the list of spaces that a user's devices share. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { verifyCertificateChain } from "@skein/shared/protocol/access.ts";
import type { InviteKeys } from "@skein/shared/space/invite-bundle.ts";
import type { OwnSpace } from "@skein/shared/space/own-space.ts";
import type { Device } from "../core/device.ts";
import { copySeeds, fits } from "../invites/invites.ts";
import { type IncomingKeys, withKeysOfRelay } from "../core/key-record.ts";
import type { SpaceRecord } from "../core/space-records.ts";
import { guestCopyName } from "../core/space-kind.ts";
import { keysOf } from "./space-list.ts";

export async function opensSpace(
  device: Device,
  keys: InviteKeys,
  tag: SpaceTag,
): Promise<boolean> {
  const chain = await verifyCertificateChain(device.suite, keys.certificates);
  return chain.kind !== "refused" && chain.space === tag && fits(device, keys, chain.newest);
}

export function withOwnKeys(record: SpaceRecord, keys: IncomingKeys): SpaceRecord {
  const { seeds, certificates, contentKeys } = keys;
  const isThere = (certificate: Uint8Array) =>
    certificates.some((each) => equalBytes(each, certificate));
  const at = record.certificates.findLastIndex(isThere);
  const common = record.certificates[at];
  const from = certificates.findIndex((each) => common !== undefined && equalBytes(each, common));
  return withKeysOfRelay(record, at, {
    seeds: copySeeds(seeds),
    certificates: certificates.slice(from + 1).map((each) => each.slice()),
    contentKeys: contentKeys.map((each) => each.slice()),
  });
}

export function ownSpaceOf(record: SpaceRecord): Extract<OwnSpace, { state: "in" }> | undefined {
  const { kind, sinceMs, within } = record;
  if (kind === "personal") return undefined;
  const name = kind === "shared" && within !== undefined ? guestCopyName : record.name;
  return { state: "in", kind, name, sinceMs, within, keys: keysOf(record) };
}
