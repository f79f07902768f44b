/**
 * Whom a cursor in a note is whispered to. It moves up to twenty times a second: where few are here all of
 * them get it, which costs one whisper and reaches tabs that nobody looks at; in a large space only those
 * who are in that note.
 */
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { PresenceFact } from "../core/status.ts";

const smallCrowd = 20;
/** For more than these one whisper to everybody is cheaper than sealing it for each. */
const singlyMax = 8;

/** Of other devices: those who see a cursor in the note. */
export function cursorReaders(
  note: DocumentId,
  presence: readonly PresenceFact[],
): ReadonlySet<ReplicaId> {
  const here = presence.filter((each) => each.presence !== "offline");
  const readers = here.length <= smallCrowd ? here : here.filter(({ where }) => where === note);
  return new Set(readers.map(({ replica }) => replica));
}

/** The whispers it takes: each to one of them, or one to everybody present. */
export function cursorAddresses(
  readers: ReadonlySet<ReplicaId>,
  presence: readonly PresenceFact[],
): readonly (ReplicaId | undefined)[] {
  const hereCount = presence.filter((each) => each.presence !== "offline").length;
  if (readers.size === 0) return [];
  return hereCount <= smallCrowd || readers.size > singlyMax ? [undefined] : [...readers];
}
