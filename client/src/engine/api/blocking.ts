/**
 * Encodes the settings that block members. A value lists the conversations that the user was in
 * before the block, which stay visible.
 */
import type { MemberId, SpaceTag } from "@skein/shared/id/id.ts";

const keyPrefix = "blocked/";
/** The most earlier conversations listed, so that the value fits in a setting. */
const earlierMax = 1_800;

/** Each blocked member's setting. */
export type Blocks = ReadonlyMap<MemberId, string>;

/** Set to `1`, this hides the open channel or note from everyone, as if all were blocked. */
export const hideLocationKey = "hide-location";

export const blockKey = (member: MemberId): string => keyPrefix + member;

const shortTag = (tag: SpaceTag): string => tag.slice(0, 8);

/** @param earlier the conversations that the user is in already. */
export const blockValue = (earlier: readonly SpaceTag[]): string =>
  ["1", ...earlier.slice(0, earlierMax).map(shortTag)].join(" ");

/** The same block, without its exception for one earlier conversation. */
export const withoutEarlier = (value: string, tag: SpaceTag): string =>
  value.replace(` ${shortTag(tag)}`, "");

export const blocksIn = (settings: ReadonlyMap<string, string> | undefined): Blocks =>
  new Map(
    [...(settings ?? [])]
      .filter(([key, value]) => key.startsWith(keyPrefix) && /^1( |$)/.test(value))
      .map(([key, value]) => [key.slice(keyPrefix.length) as MemberId, value]),
  );

interface Participation {
  readonly tag: SpaceTag;
  readonly isDirect: boolean;
  readonly others: readonly MemberId[];
  /** Who added the user. */
  readonly addedBy: MemberId | undefined;
}

/** Groups that the user was in before the block stay, since others write there too. */
export function isBlockedConversation(
  blocks: Blocks,
  { tag, isDirect, others, addedBy }: Participation,
): boolean {
  if (isDirect && others.length > 0 && others.every((member) => blocks.has(member))) return true;
  return addedBy !== undefined && blocks.get(addedBy)?.includes(shortTag(tag)) === false;
}
