/** Finds the text that was deleted because two devices had accepted one suggestion while apart. */
import { recordsOf } from "@skein/shared/note/settlements.ts";
import { acceptedKey } from "@skein/shared/note/suggestions.ts";
import type { CharId } from "../history/cuts.ts";
import { areApart, type Edit } from "./edits.ts";
import type { Replay } from "./replay.ts";

/** The returned function gives the acceptance whose text stands in place of a character. */
export function standingAcceptances(replay: Replay): (char: CharId) => Edit | undefined {
  const records = [...recordsOf(replay.doc)._map].flatMap(([key, item]) => {
    const accepted = acceptedKey(key);
    const edit = accepted?.client === item.id.client ? replay.inserterOf(item.id) : undefined;
    if (accepted === undefined || edit === undefined) return [];
    const { from, to } = Object(item.content.getContent().at(-1)) as Record<string, unknown>;
    if (typeof from !== "number" || typeof to !== "number") return [];
    return { ...accepted, edit, isRepeat: item.deleted, from, to };
  });
  const repeats = [...Map.groupBy(records, ({ name }) => name).values()].flatMap((rivals) => {
    const standing = rivals.find(({ isRepeat }) => !isRepeat);
    if (standing === undefined) return [];
    return rivals
      .filter(({ isRepeat, edit }) => isRepeat && areApart(edit, standing.edit))
      .map((repeat) => ({ ...repeat, standing: standing.edit }));
  });
  return ({ client, clock }) =>
    repeats.find((each) => each.client === client && each.from <= clock && clock < each.to)
      ?.standing;
}
