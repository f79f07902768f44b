/**
 * Whether a user has pinned or archived a conversation, encoded as a personal setting
 * (docs/protocol.md section 4.2). Other members have their own settings.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";

export interface ConversationPlace {
  readonly pinned: boolean;
  readonly archived: boolean;
}

export const placeKey = (conversation: SpaceTag): string => `place/${conversation}`;

/** Unknown versions and flags are ignored. */
export function placeIn(value: string | undefined): ConversationPlace {
  const [version, ...flags] = (value ?? "").split(" ");
  const has = (flag: string) => version === "1" && flags.includes(flag);
  return { pinned: has("pinned"), archived: has("archived") };
}

export function placeValue({ pinned, archived }: ConversationPlace): string {
  const flags = [pinned && "pinned", archived && "archived"].filter(Boolean);
  return flags.length === 0 ? "" : ["1", ...flags].join(" ");
}
