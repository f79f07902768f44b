/** Interface text for the lines about notes in *Unread*. */
import { t } from "../../language/t.ts";
import type { ChangeSize } from "../../model/history/change-size.ts";
import type { NoteNews } from "../../model/history/news-lines.ts";

export function actionText(kind: NoteNews["kind"], names: string): string {
  switch (kind) {
    case "added":
    case "imported":
      return t("Added by {names}", { names });
    case "changed":
      return t("Changed by {names}", { names });
    case "edited in trash":
      return t("In the trash, with changes that {names} made meanwhile", { names });
    case "trashed":
      return t("Moved to the trash by {names}", { names });
    case "suggested":
      return t("Suggested by {names}", { names: names || t("somebody") });
    case "crossed":
      return names === ""
        ? t("Your edit and another changed the same text")
        : t("You and {names} changed the same text", { names });
    case "restored":
      return t("Text was removed by restoring a version");
  }
}

/** Empty for a change without words, such as a tick. */
export function sizeTexts({ added, removed }: ChangeSize = { added: 0, removed: 0 }): string[] {
  return [
    ...(added > 0
      ? [t("{count, plural, one {# word} other {# words}} added", { count: added })]
      : []),
    ...(removed > 0
      ? [t("{count, plural, one {# word} other {# words}} removed", { count: removed })]
      : []),
  ];
}

export const notesText = (count: number): string =>
  t("{count, plural, one {# note} other {# notes}}", { count });

export const suggestionsText = (count: number): string =>
  t("{count, plural, one {# open suggestion} other {# open suggestions}}", { count });

export const rowsText = (count: number): string =>
  t("{count, plural, one {# row} other {# rows}}", { count });

export const wordsText = (all: number): string =>
  t("{all, plural, one {# word} other {# words}}", { all });
