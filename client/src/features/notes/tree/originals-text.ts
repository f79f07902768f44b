/** Says what a permanent deletion does to the originals of moved notes, and who can read those that remain. */
import { formatNames } from "../../../model/text/list-words.ts";
import type { DeletionPlan, PlannedOriginal } from "../../../runtime/api/note-sharing.ts";
import { readersInWords, spaceTitle } from "../../../runtime/api/space-text.ts";

export function describeOriginals({ originals, isComplete }: Omit<DeletionPlan, "run">): string[] {
  const groups = Map.groupBy(originals, ({ audience, fate }) => `${audience.space} ${fate}`);
  const sentences = [...groups.values()].flatMap((group) =>
    group[0] ? describeGroup(group[0], group) : [],
  );
  return isComplete
    ? sentences
    : [
        ...sentences,
        "An original from before a move may remain in a conversation that is not on this device. Its members can still read it.",
      ];
}

function describeGroup(
  { audience, fate }: PlannedOriginal,
  all: readonly PlannedOriginal[],
): string {
  const titles = formatNames(all.map(({ title }) => `“${title.trim() || "Untitled"}”`));
  const [noun, remain] = all.length === 1 ? ["original", "remains"] : ["originals", "remain"];
  const [where, readers] = [spaceTitle(audience), readersInWords(audience)];
  switch (fate) {
    case "deleted":
      return `This also erases the ${noun} ${titles}, left in the trash of “${where}” by a move.`;
    case "restored":
      return `The restored ${noun} ${titles} ${remain} in “${where}”, visible to ${readers}.`;
    case "not allowed":
      return `The ${noun} ${titles} ${remain} in the trash of “${where}”, visible to ${readers}. You cannot delete notes there.`;
  }
}
