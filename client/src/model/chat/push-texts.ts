/** Builds the translations that the page stores for the service worker (push-titles.ts). */
import { formatList } from "../../language/format.ts";
import { locale, t } from "../../language/t.ts";
import type { PushTexts } from "../../platform/push-port.ts";
import { assignmentText } from "./assignment.ts";
import { translateCallMessage } from "./call-messages.ts";
import { noticePhrases } from "./notice-phrases.ts";
import { notificationText, type Notified, pushText } from "./notification-text.ts";
import { pushedCalls } from "./pushed-call.ts";
import { taskNoteTitle } from "../note/note-labels.ts";

type Place = Partial<Notified>;

const fixedLength = (template: string): number => template.replaceAll(/\{\w+\}/g, "").length;

export function pushTexts(): PushTexts {
  const group = { isDirect: true, isGroup: true };
  const places: (readonly [sent: Place, shown?: Place])[] = [
    [{}],
    [{ channel: undefined }],
    [{ isDirect: true }],
    [group],
    [{ ...group, channel: "{name} and {last}" }, { channel: formatList(["{name}", "{last}"]) }],
    [{ note: "{name}" }],
    [{ note: "" }],
    [{ note: taskNoteTitle }],
  ];
  const kinds = [
    { text: "", namesMe: false },
    { text: "", namesMe: true },
    { text: assignmentText([], "task"), namesMe: true },
  ];
  // One example for each plural form. Arabic's last form starts at 100.
  const rules = new Intl.PluralRules(locale);
  const examples = new Map(
    Array.from({ length: 99 }, (_, at) => [rules.select(100 - at), 100 - at]),
  );
  const titles = new Map<string, PushTexts["titles"][number]>();
  for (const [plural, count] of [[undefined, 1] as const, ...examples]) {
    const template = ({ title }: { title: string }): string =>
      plural ? title.replace(String(count), "{count}") : title;
    for (const kind of kinds) {
      const messages = Array.from({ length: count }, () => ({ ...kind, author: "{author}" }));
      const about = {
        channel: "{name}",
        space: undefined,
        messages,
        count,
        isMore: false,
        showsText: false,
      };
      for (const [sent, shown] of places) {
        const english = template(pushText({ ...about, ...sent }));
        const translated = template(notificationText({ ...about, ...sent, ...shown }));
        titles.set(`${plural} ${english}`, { english, translated, plural });
      }
    }
  }
  return {
    locale,
    newMessage: t("New message"),
    reminder: t("Reminder"),
    events: noticePhrases(),
    nothingNew: t("Checked for new messages."),
    bodies: pushedCalls.map((english) => ({ english, translated: translateCallMessage(english) })),
    titles: [...titles.values()].sort((a, b) => fixedLength(b.english) - fixedLength(a.english)),
  };
}
