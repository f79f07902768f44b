/** Updates a space's local record when the space moves to another relay. */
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

/**
 * Whether a shared space came from another of the user's devices (`named`), does not name the relay
 * `own`, and has neither connected (`entered`) nor been moved on this device.
 */
export function awaitsAddress(record: SpaceRecord, own: RelayOrigin): boolean {
  const { kind, admission, entered, movedFrom, relays } = record;
  const isRestored = kind === "shared" && admission.kind === "named";
  return isRestored && entered === undefined && movedFrom === undefined && !relays.includes(own);
}

function movedLink(link: OwnLink, to: RelayOrigin): OwnLink {
  const token = parseInviteLink(link.url);
  if (token.kind === "refusal") return link;
  // The invite's encrypted keys name the old address. An empty `version` matches no relay's copy,
  // so it is uploaded again. Links for join requests (`asks`) keep their version.
  return { ...link, url: formatInviteLink(to, token), ...(link.asks !== true && { version: "" }) };
}
