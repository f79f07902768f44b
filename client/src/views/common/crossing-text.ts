/** Words a suggestion that stands for an edit that could not be applied. */
import type { MemberId } from "@skein/shared/id/id.ts";
import type { Suggestion } from "@skein/shared/note/suggestions.ts";
import { t } from "../../language/t.ts";
import type { Roster } from "../../model/chat/roster.ts";

export const memberLabel = (roster: Roster, member: MemberId | undefined): string =>
  roster.get(member ?? "")?.label ?? t("Somebody");

export function crossingText({ by, crossing }: Suggestion, roster: Roster): string {
  const [author, other] = [by, crossing?.against].map((member) => roster.get(member ?? ""));
  if (crossing?.isRestore)
    return other?.isMe
      ? t("You restored a version that did not have this text.")
      : t("{other} restored a version that did not have this text.", {
          other: memberLabel(roster, crossing.against),
        });
  if (other === undefined || author?.id === other.id)
    return t("Another edit changed this text at the same time. Its version is in the note.");
  const name = memberLabel(roster, by);
  if (author?.isMe)
    return t("You changed this at the same time as {other}. {other}’s version is in the note.", {
      other: other.label,
    });
  if (other.isMe)
    return t("{author} changed this at the same time as you. Your version is in the note.", {
      author: name,
    });
  return t("{author} changed this at the same time as {other}. {other}’s version is in the note.", {
    author: name,
    other: other.label,
  });
}
