/** Deletes the drafts that edit messages. */
import type { DecryptedEntry } from "@skein/shared/device/delivery.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { besideDatabase } from "../../engine/core/beside-database.ts";
import { decodeChanges, decodeParts, type DraftChange, encodeParts } from "./draft-form.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import { isNameIn } from "./draft.ts";

/** Discards drafted edits of these entries. Call it before erasing them: a draft has their text. */
export async function forgetEdits(
  core: SpaceCore,
  entries: readonly DecryptedEntry[],
): Promise<void> {
  for (const [channel, erasing] of Map.groupBy(entries, ({ plain }) => plain?.document)) {
    if (channel !== undefined) await forgetEditsIn(core, channel, erasing);
  }
}

export async function forgetEditsIn(
  core: SpaceCore,
  channel: DocumentId,
  erasing: readonly Pick<DecryptedEntry, "replica" | "seq">[],
): Promise<void> {
  const { device, tag } = core;
  const isOver = ({ field, about }: DraftChange): boolean =>
    field === "edit" && erasing.some((entry) => isNameIn(core, about ?? "", entry));
  const without = (stored: string, decode: (stored: string) => DraftChange[]): string => {
    const parts = decode(stored);
    return parts.some(isOver) ? encodeParts(parts.filter((part) => !isOver(part))) : stored;
  };
  besideDatabase(core, channel, (marks, key) => {
    const left = marks.getItem(key);
    const rest = left === null ? left : without(left, decodeChanges);
    if (rest === "" && left !== "") marks.removeItem(key);
    else if (rest !== null) marks.setItem(key, rest);
  });
  await device.queries.changeDraft(tag, channel, (stored) => without(stored, decodeParts));
}
