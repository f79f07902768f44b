/** The BroadcastChannel messages between the lab and the real tabs that it opens. */

/** The tabs' device, which has its own database and identity in this browser (`?replica=lab`). */
export const labDevice = "lab";
export const talkName = "skein-lab-tabs";

export type TabDeed = "write" | "say" | "reload" | "go offline" | "come online" | "close";

/** A tab's report of its current state. */
export interface TabWord {
  readonly kind: "shows";
  readonly tab: number;
  readonly hash: string;
  /** The end of the note. */
  readonly text: string;
  readonly leads: boolean;
  readonly isOffline: boolean;
}

export type TabTalk =
  | TabWord
  | { readonly kind: "do"; readonly tab: number; readonly deed: TabDeed; readonly word: string };
