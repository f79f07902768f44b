/** Decides what a device does with conversation keys that another member offers. */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { blockKey, withoutEarlier } from "../api/blocking.ts";
import type { Device } from "../core/device.ts";
import type { PersonalSettings } from "../core/settings.ts";
import { type SpaceRecord, SpaceRecords } from "../core/space-records.ts";
import { listedIn } from "./space-list.ts";

export interface Offer {
  readonly tag: SpaceTag;
  readonly entrance: Omit<SpaceRecord, "replica">;
  /** Identifies the operation that added the user again, after they left or were removed. */
  readonly readmission: string | undefined;
}

/**
 * Why an offer waits. `request`: the user must accept it. `leaving`: the previous copy of the
 * conversation is still being deleted. `later`: a setting or record has to change first.
 */
export type Deferral = "request" | "leaving" | "later";

/** Each conversation costs storage and a session, so others cannot add more than these unasked. */
const unaskedMax = { total: 256, perSender: 64 };

/**
 * Calls `enter` if the offer can be accepted now. Returns why it has to wait, or undefined if
 * nothing is left to do.
 */
export async function judgeOffer(
  { kv, store, privacy }: Device,
  personal: PersonalSettings,
  { tag, entrance, readmission }: Offer,
  enter: (entrance: Offer["entrance"]) => Promise<void>,
): Promise<Deferral | undefined> {
  await personal.ready;
  const records = new Map((await new SpaceRecords(kv).all()).map(({ key, value }) => [key, value]));
  const held = records.get(tag);
  const listed = listedIn(personal, tag);
  const hasLeft = listed !== "unknown" && listed?.state === "left";
  // An offer can outlive the membership while its author is offline, so each readmission is
  // accepted only once.
  const usedKey = readmission && `rejoined/${tag}/${readmission}`;
  if (usedKey === undefined) {
    if (hasLeft || held !== undefined) return undefined;
  } else if (personal.bytesOf(usedKey) !== undefined) return undefined;
  else if (held !== undefined) {
    if (held.within !== entrance.within) return undefined;
    if (!hasLeft && held.left !== "leaving" && held.left !== "gone") {
      // The user may have left on another device, whose settings have not arrived yet.
      if (held.removed === undefined) return "later";
      await personal.set(usedKey, "1");
      return undefined;
    }
    const isGone = held.left === "gone" && held.isLeftTold === true;
    if (!isGone || (await store.heads(tag)).length > 0) return "leaving";
  }
  if (needsConsent(records, tag, entrance)) {
    const { handedBy } = entrance;
    return handedBy !== undefined && privacy.blocks.get().has(handedBy) ? "later" : "request";
  }
  // Blocking a member does not hide the groups that the user already shared with them. Remove that
  // exemption for a group that the user has left since.
  for (const [member, value] of privacy.blocks.get()) {
    const narrowed = withoutEarlier(value, tag);
    if (usedKey !== undefined && narrowed !== value) await personal.set(blockKey(member), narrowed);
  }
  await enter(usedKey === undefined ? entrance : { ...entrance, isAnew: true });
  if (usedKey !== undefined) await personal.set(usedKey, "1");
  return undefined;
}

function needsConsent(
  records: ReadonlyMap<SpaceTag, SpaceRecord>,
  tag: SpaceTag,
  { within, handedBy }: Offer["entrance"],
): boolean {
  const requests = within && records.get(within)?.requests;
  if (requests?.some((request) => request.tag === tag && request.isAccepted)) return false;
  const received = [...records.values()].filter(
    (record) => record.handedBy !== undefined && record.left !== "gone",
  );
  const fromSender = received.filter((record) => record.handedBy === handedBy);
  return received.length >= unaskedMax.total || fromSender.length >= unaskedMax.perSender;
}
