/** Reads the list of spaces and keys that a user's devices share. own-spaces.ts maintains it. */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { InviteKeys } from "@skein/shared/space/invite-bundle.ts";
import {
  decodeOwnSpace,
  isAhead,
  type OwnSpace,
  ownSpaceKey,
} from "@skein/shared/space/own-space.ts";
import { relayOrigin } from "../../transport/address.ts";
import type { Device } from "../core/device.ts";
import { copySeeds } from "../invites/invites.ts";
import { addressesToHand, keysToHand, shownKeys } from "../core/key-record.ts";
import type { PersonalSettings } from "../core/settings.ts";
import type { SpaceRecord } from "../core/space-records.ts";

/**
 * The keys that open a space, as far as the relay knows them. Excludes the replica's secret and the
 * invite links.
 */
export function keysOf(record: SpaceRecord): InviteKeys {
  const shown = shownKeys(record);
  return {
    seeds: shown.seeds,
    ...keysToHand({ ...record, ...shown }),
    addresses: addressesToHand(record.relays),
    // The receiving device belongs to an existing member, so it needs no invite.
    inviteSeed: new Uint8Array(32),
  };
}

/** Returns a space's entry in the user's list, or `unknown` if a newer version wrote it. */
export function listedIn(
  personal: PersonalSettings,
  tag: SpaceTag,
): OwnSpace | "unknown" | undefined {
  const bytes = personal.bytesOf(ownSpaceKey(tag));
  const space = bytes && decodeOwnSpace(bytes);
  return isMalformed(space) ? "unknown" : space;
}

/**
 * Whether the list has all of the record's keys, so that the space can be reopened without the
 * record. `isAnew` marks a join that is not listed yet.
 */
export function isListed(
  personal: PersonalSettings | undefined,
  tag: SpaceTag,
  record: SpaceRecord,
): boolean {
  const listing = personal && listedIn(personal, tag);
  if (listing === "unknown") return true;
  return (
    listing?.state === "in" && record.isAnew !== true && !isAhead(keysOf(record), listing.keys)
  );
}

/** Builds the record with which this device joins a space from the user's list. */
export function recordOf(
  device: Device,
  { kind, name, sinceMs, within, keys }: Extract<OwnSpace, { state: "in" }>,
): Omit<SpaceRecord, "replica"> {
  return {
    kind,
    name,
    sinceMs,
    ...openedBy(device, keys),
    // The user is already a member, so the device only has to introduce itself.
    admission: { kind: "named" },
    links: [],
    ...(within !== undefined && { within }),
  };
}

/**
 * Copies the keys for a record, because they are views into the buffer that they were decoded from.
 */
export function openedBy(
  { relay }: Device,
  { seeds, certificates, contentKeys, addresses }: InviteKeys,
): Pick<SpaceRecord, "seeds" | "certificates" | "contentKeys" | "relays"> {
  const relays = addresses.flatMap((address) => relayOrigin(address) ?? []);
  return {
    seeds: copySeeds(seeds),
    certificates: certificates.map((bytes) => bytes.slice()),
    contentKeys: contentKeys.map((bytes) => bytes.slice()),
    relays: relays.length === 0 ? [relay] : relays,
  };
}
