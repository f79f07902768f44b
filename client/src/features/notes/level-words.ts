/** How far my newest change in a note has come, for the note's header. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { NoteLevel } from "../../runtime/api/notes.ts";
import { counted, namesInWords } from "../../model/text/list-words.ts";
import type { SteadyRules } from "../common/steady.ts";
import type { Glyph } from "../../ui/shape.tsx";

export interface LevelWords {
  readonly glyph: Glyph;
  readonly words: string;
}

/** Undefined while nothing of mine is in the note. */
export function levelWords(
  { level, otherDevices, seenBy }: NoteLevel,
  nameOf: (member: MemberId) => string | undefined,
): LevelWords | undefined {
  switch (level) {
    case "none":
      return undefined;
    case "saving":
      return { glyph: "saving", words: "Saving on this device" };
    case "waiting":
      return { glyph: "clock", words: "Saved on this device" };
    case "sent":
      return { glyph: "tick", words: "Sent: safe to close" };
    case "does not count":
      return {
        glyph: "alert",
        words: "Others may not see your last changes: you now have read-only access",
      };
    case "delivered":
      return { glyph: "double tick", words: `On ${counted(otherDevices, "other device")}` };
    case "read": {
      const names = seenBy.map((member) => nameOf(member) ?? "a former member");
      return { glyph: "read", words: `Seen by ${namesInWords(names)}` };
    }
  }
}

/**
 * Whoever types on reads "Saving" until they pause: three other levels with every entry would flicker, be read out,
 * and have the browser draw the whole note each time. Nothing is said early, and any step back at once.
 */
export const levelRules: SteadyRules<NoteLevel> = {
  same: (a, b) => a.level === b.level,
  urgent: (_, shown) => shown.level !== "saving",
  holdMs: 300,
};
