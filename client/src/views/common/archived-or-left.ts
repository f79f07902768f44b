/** Decides which channels and conversations are listed under *Archived*, not in the sidebar. */
import type { ChannelRow, ConversationRow } from "../../runtime/chat/api.ts";

type Row = Pick<ConversationRow, "archived"> & Partial<Pick<ChannelRow, "notify">>;

/** True if anyone archived it or the user left it. */
export const isArchivedOrLeft = ({ archived, notify }: Row): boolean =>
  archived || notify === "left";
