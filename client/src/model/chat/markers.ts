/** Translates the English markers in a message's text for display. The stored text never changes. */
import { t, language } from "../../language/t.ts";
import { shownSummary } from "../text/date-text.ts";
import { translateCallMessage } from "./call-messages.ts";
import { translateEventMessage } from "./event-messages.ts";
import { translateSuggestionMessage } from "./suggestion-message.ts";

// Untranslated: stored messages have these texts.
const restrictionNotices = {
  on: "This channel is now announcement-only. Only owners’ messages are shown.",
  off: "Everyone can post in this channel again.",
} as const;

export function translateMarkers(stored: string): string {
  // English dates also depend on the region.
  const text = translateCallMessage(translateEventMessage(stored)).replace(
    /^(\*Assigned a task to\* .+\n)(.+)/u,
    (_, header: string, task: string) => header + shownSummary(task),
  );
  if (language === "en") return text;
  if (text === restrictionNotices.on)
    return t("This channel is now announcement-only. Only owners’ messages are shown.");
  if (text === restrictionNotices.off) return t("Everyone can post in this channel again.");
  return translateSuggestionMessage(text)
    .replace(
      /^\*Forwarded(?: from ([^*\n]+))?\*(?=\n|$)/u,
      (_, name?: string) =>
        `*${name === undefined ? t("Forwarded") : t("Forwarded from {name}", { name })}*`,
    )
    .replace(
      /^(\*\*[^*\n]+\*\*) \((?:imported from (\w+)|via guest link)\)(?=\n|$)/u,
      (_, author: string, app?: string) =>
        `${author} (${app === undefined ? t("via guest link") : t("imported from {app}", { app })})`,
    )
    .replace(
      /^(\*\*[^*\n]+\*\*) \(before the note moved\)(?=\n|$)/u,
      (_, author: string) => `${author} (${t("before the note moved")})`,
    )
    .replace(/^\*Assigned a task to\* (.+)(?=\n)/u, (_, names: string) =>
      // The spaces end the mentions in languages that write none.
      t("Assigned a task to {names}", { names: ` ${names} ` })
        .replaceAll(/ {2,}/g, " ")
        .trim(),
    );
}
