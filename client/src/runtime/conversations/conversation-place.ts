/**
 * Where a conversation stands in somebody's list, as it stands among their settings: docs/protocol.md section
 * 4.2. The others in it have lists of their own.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface ConversationPlace {
  readonly pinned: boolean;
  readonly archived: boolean;
}

export const placeKey = (conversation: SpaceTag): string => `place/${conversation}`;

/** What this version does not know counts as not set. */
export function placeIn(value: string | undefined): ConversationPlace {
  const [form, ...words] = (value ?? "").split(" ");
  const has = (word: string) => form === "1" && words.includes(word);
  return { pinned: has("pinned"), archived: has("archived") };
}

export function placeValue({ pinned, archived }: ConversationPlace): string {
  const words = [pinned && "pinned", archived && "archived"].filter(Boolean);
  return words.length === 0 ? "" : ["1", ...words].join(" ");
}
