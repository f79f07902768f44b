/** Which channels and conversations stand under *Archived* and not in a person's list. */
import type { ChannelRow, ConversationRow } from "../../runtime/api/chat.ts";

type Row = Pick<ConversationRow, "archived"> & Partial<Pick<ChannelRow, "notify">>;

/** Archived, by whoever, or left by this person. */
export const isAway = ({ archived, notify }: Row): boolean => archived || notify === "left";
