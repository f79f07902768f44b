/** Turns a note's open suggestions into news, without loading Yjs. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { suggestionPrefix } from "@skein/shared/note/suggestions.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { shownMs } from "../../engine/core/shown-ms.ts";
import { groupScope, type NoteNews } from "../../model/history/news-lines.ts";
import type { SeenNotes } from "./seen-notes.ts";
import type { ListedSuggestion } from "./stored-unread-notes.ts";

/** An update or snapshot spells out the key of each suggestion. A note's text can match too. */
export const mayHoldSuggestions = (bytes: Uint8Array): boolean =>
  new TextDecoder().decode(bytes).includes(suggestionPrefix);

/** What the user's settings store of a suggestion that they have marked as read. */
export const suggestionDigest = ({ device }: SpaceCore, name: string): string =>
  toHex(device.suite.hash("skein/seen-suggestion/1", new TextEncoder().encode(name)));

export function suggestionNews(
  core: SpaceCore,
  note: DocumentId,
  open: readonly ListedSuggestion[],
  { byScope }: SeenNotes,
): NoteNews[] {
  const unread = open.filter(
    ({ kind, name }) =>
      !byScope.get(groupScope(kind, note))?.heads.includes(suggestionDigest(core, name)),
  );
  return Array.from(
    Map.groupBy(unread, ({ kind }) => kind),
    ([kind, all]) => ({
      kind,
      note,
      by: [...new Set(all.flatMap(({ by }) => by))],
      atMs: shownMs(all.at(-1)?.atMs ?? 0),
      suggestions: all.map(({ name }) => name),
    }),
  );
}
