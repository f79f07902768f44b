/** Says what a permanent deletion does to the originals of moved notes, and who can read those that remain. */
import { t } from "../../../language/t.ts";
import { formatNames } from "../../../language/formatting.ts";
import type { DeletionPlan, PlannedOriginal } from "../../../runtime/audiences/sharing-api.ts";
import { readersInWords, spaceTitle } from "../../../engine/api/space-text.ts";
import { shownTitle } from "../../../model/note/note-labels.ts";

export function describeOriginals({ originals, isComplete }: Omit<DeletionPlan, "run">): string[] {
  const groups = Map.groupBy(originals, ({ audience, fate }) => `${audience.space} ${fate}`);
  const sentences = [...groups.values()].flatMap((group) =>
    group[0] ? describeGroup(group[0], group) : [],
  );
  return isComplete
    ? sentences
    : [
        ...sentences,
        t(
          "An original from before a move may remain in a conversation that is not on this device. Its members can still read it.",
        ),
      ];
}

function describeGroup(
  { audience, fate }: PlannedOriginal,
  all: readonly PlannedOriginal[],
): string {
  const titles = formatNames(all.map(({ title }) => t("“{name}”", { name: shownTitle(title) })));
  const [space, readers, count] = [spaceTitle(audience), readersInWords(audience), all.length];
  switch (fate) {
    case "deleted":
      return t(
        "This also erases the {count, plural, =1 {original} other {originals}} {titles}, left in the trash of “{space}” by a move.",
        { count, titles, space },
      );
    case "restored":
      return t(
        "The restored {count, plural, =1 {original {titles} remains} other {originals {titles} remain}} in “{space}”, visible to {readers}.",
        { count, titles, space, readers },
      );
    case "not allowed":
      return t(
        "The {count, plural, =1 {original {titles} remains} other {originals {titles} remain}} in the trash of “{space}”, visible to {readers}. You cannot delete notes there.",
        { count, titles, space, readers },
      );
  }
}
