import { formatInviteLink, parseInviteLink } from "@skein/shared/space/invite-link.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { OwnLink, SpaceRecord } from "../core/space-records.ts";

/** The record of a space that syncs through `to` alone. A fallback to the old relay would split its members. */
export function movedRecord(record: SpaceRecord, to: RelayOrigin): SpaceRecord {
  const movedFrom = record.relays.filter((relay) => relay !== to);
  if (movedFrom.length === 0) return record;
  const links = record.links.map((link) => movedLink(link, to));
  return { ...record, relays: [to], movedFrom, links, isMoveUnlisted: true };
}

/** A restored space that names another relay, and has neither connected nor been moved on this device. */
export function awaitsAddress(record: SpaceRecord, own: RelayOrigin): boolean {
  const { kind, admission, entered, movedFrom, relays } = record;
  const isRestored = kind === "shared" && admission.kind === "named";
  return isRestored && entered === undefined && movedFrom === undefined && !relays.includes(own);
}

function movedLink(link: OwnLink, to: RelayOrigin): OwnLink {
  const token = parseInviteLink(link.url);
  if (token.kind === "refusal") return link;
  // Its sealed keys name the old address, so no version that a relay has is current.
  return { ...link, url: formatInviteLink(to, token), ...(link.asks !== true && { version: "" }) };
}
