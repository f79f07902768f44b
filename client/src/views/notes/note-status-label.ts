/** The sync status of the user's latest edit, as shown in the note's header. */
import type { MemberId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { NoteLevel } from "../../runtime/notes/api.ts";
import { formatNames } from "../../language/formatting.ts";
import type { SteadyRules } from "../common/steady.ts";
import type { Glyph } from "../../ui/shape.tsx";

export interface NoteStatusLabel {
  readonly glyph: Glyph;
  readonly words: string;
}

/**
 * Returns undefined if the user has not edited the note.
 * @param isLastCopy the note is private, and the user's other devices have left its space. The relay
 * still accepts its changes, but no device fetches them.
 */
export function noteStatusLabel(
  { level, seenBy }: NoteLevel,
  nameOf: (member: MemberId) => string | undefined,
  isLastCopy = false,
): NoteStatusLabel | undefined {
  if (isLastCopy && level !== "saving") return { glyph: "alert", words: t("Only on this device") };
  switch (level) {
    case "none":
      return undefined;
    case "saving":
      return { glyph: "saving", words: t("Saving") };
    case "waiting":
      return { glyph: "clock", words: t("Saved, waiting to send") };
    case "sent":
      return { glyph: "tick", words: t("Sent") };
    case "does not count":
      return {
        glyph: "alert",
        words: t("Others may not see your last changes: you now have read-only access"),
      };
    case "delivered":
      // Not "Delivered": the only recipient so far may be another of the user's own devices.
      return { glyph: "double tick", words: t("Synced") };
    case "read": {
      const names = seenBy.map((member) => nameOf(member) ?? t("a former member"));
      return { glyph: "read", words: t("Seen by {names}", { names: formatNames(names) }) };
    }
  }
}

/**
 * Debounces the status, so that it stays at "Saving" until the user pauses. Changing it with every
 * log entry would flicker, be announced by screen readers and repaint the note. Progress is never
 * shown early, and a step back is shown immediately.
 */
export const noteStatusRules: SteadyRules<NoteLevel> = {
  same: (a, b) => a.level === b.level,
  urgent: (_, shown) => shown.level !== "saving",
  holdMs: 300,
};
