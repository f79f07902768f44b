/**
 * Finds what others changed in a note's text after a position, from its history. Not every update
 * changes the text: a note also stores the anchors of comments, and a guest's copy its merge base.
 * Loads Yjs.
 */
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId, MemberId } from "@skein/shared/id/id.ts";
import { versionText } from "@skein/shared/read-models/version-rows.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { type Content, isSame } from "../../model/content/content.ts";
import { merge } from "../../model/content/merge.ts";
import { readNodes } from "../../model/export/space-file.ts";
import {
  type ChangeSize,
  changeSizeOf,
  isVeryLarge,
  readsTheSame,
} from "../../model/history/change-size.ts";
import { compare } from "../../model/history/compare.ts";
import { cameFromSnapshot, type PastVersion, readNoteHistory } from "../notes/past.ts";
import type { UnseenChanges } from "./api.ts";

export { suggestionsForUser } from "./open-suggestions.ts";

/** @param seen also covers the edits that are never news. Undefined if the text is as it was. */
export async function unseenChanges(
  core: SpaceCore,
  note: DocumentId,
  seen: VersionVector,
): Promise<UnseenChanges | undefined> {
  const { versions } = await readNoteHistory(core, note, seen);
  const contentAt = (at: number): Promise<Content | undefined> =>
    contentOf(core, note, versions[at]);
  const now = await contentAt(versions.length - 1);
  if (now === undefined) return undefined;
  const by: MemberId[] = [];
  let before: Content | undefined = now;
  // Each unseen version is undone separately, so that the user's own edits between them remain.
  for (const [at, past] of [...versions.entries()].toReversed()) {
    const authors = unseenAuthors(core, past, seen);
    if (authors.length === 0) continue;
    const isFirst = at === 0 && !cameFromSnapshot(past.version);
    const [from, to] = [isFirst ? [] : await contentAt(at - 1), await contentAt(at)];
    if (from !== undefined && to !== undefined && readsTheSame(from, to)) continue;
    by.unshift(...authors);
    if (before === undefined || from === undefined || to === undefined) before = undefined;
    else before = isSame(before, to) ? from : merge(to, before, from);
  }
  if (before !== undefined && readsTheSame(before, now)) return undefined;
  return { by: [...new Set(by)], before, now };
}

export const sizeOfChanges = ({ before, now }: UnseenChanges): ChangeSize | undefined =>
  before && ![before, now].some(isVeryLarge) ? changeSizeOf(compare(before, now)) : undefined;

function unseenAuthors(
  core: SpaceCore,
  { version: { by, vector }, isNew }: PastVersion,
  seen: VersionVector,
): MemberId[] {
  if (!isNew) return [];
  // A stored version's vector also has the edits of all earlier ones.
  const unseen = [...vector].filter(([log, seq]) => seq > seqOf(seen, log));
  const members = new Set(unseen.map(([log]) => core.memberOf(log)));
  return by.flatMap((log) => core.memberOf(log) ?? []).filter((member) => members.has(member));
}

async function contentOf(
  { device, tag }: SpaceCore,
  note: DocumentId,
  past: PastVersion | undefined,
): Promise<Content | undefined> {
  if (past?.number === undefined) return past?.text?.content;
  const stored = await versionText(device.kv, tag, note, past.number);
  return stored && readNodes(stored.content);
}
