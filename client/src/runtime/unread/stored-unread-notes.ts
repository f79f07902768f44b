/** Caches which notes of a space have unseen edits, in one row that has no text and can be rebuilt. */
import { KvFailure } from "@skein/shared/device/kv.ts";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { ChangeSize } from "../../model/history/change-size.ts";
import type { TreeChange, TreeChanges } from "./tree-changes.ts";

/** Raise it when the row's content changes. The row is then rebuilt. */
const format = 2;

export interface UnseenEdits {
  /** The last edit of each log that has unseen ones. */
  readonly rows: readonly (readonly [ReplicaId, number])[];
  /** How far the user had seen those logs, summed. If it changes, the text is compared again. */
  readonly seenTo: number;
  readonly atMs: number;
  /** Those who changed the text. Empty if the edits left it as it was. */
  readonly by: readonly MemberId[];
  readonly size?: ChangeSize | undefined;
  /** The text has not been compared since the last edit. */
  readonly isRough?: boolean;
}

/** An open suggestion that concerns the user. */
export interface ListedSuggestion {
  readonly name: string;
  readonly kind: "suggested" | "crossed" | "restored";
  readonly by: readonly MemberId[];
  readonly atMs: number;
}

export type CheckedNote = readonly [
  lastUpdate: number,
  unseen?: UnseenEdits | null,
  suggestions?: readonly ListedSuggestion[],
];

export interface StoredUnreadNotes {
  readonly notes: Map<DocumentId, CheckedNote>;
  tree: TreeChanges | undefined;
}

type Listed<Value> = [DocumentId, Value][];

interface Row {
  readonly format: number;
  /** Whose edits were left out. */
  readonly blocked: string;
  /** JSON, which loads faster than thousands of cloned objects. */
  readonly json: string;
}

type Json = [
  notes: Listed<CheckedNote>,
  tree?: Pick<TreeChanges, "from" | "to"> & Record<"added" | "trashed", Listed<TreeChange>>,
];

export const blockedIn = ({ device }: SpaceCore): string =>
  [...device.privacy.blocks.get().keys()].sort().join();

export async function loadUnreadNotes(core: SpaceCore): Promise<StoredUnreadNotes> {
  const row = (await core.device.kv.read([stores.words], (tx) =>
    tx.get(stores.words, [core.tag, "unread notes"]),
  )) as Row | undefined;
  const isValid = row?.format === format && row.blocked === blockedIn(core);
  const [notes, tree] = isValid ? (JSON.parse(row.json) as Json) : [[], undefined];
  return {
    notes: new Map(notes),
    tree: tree && { ...tree, added: new Map(tree.added), trashed: new Map(tree.trashed) },
  };
}

export async function saveUnreadNotes(
  core: SpaceCore,
  { notes, tree }: StoredUnreadNotes,
): Promise<void> {
  const json: Json = tree
    ? [[...notes], { ...tree, added: [...tree.added], trashed: [...tree.trashed] }]
    : [[...notes]];
  const row: Row = { format, blocked: blockedIn(core), json: JSON.stringify(json) };
  try {
    await core.device.kv.write([stores.words], "relaxed", async (tx) => {
      tx.put(stores.words, [core.tag, "unread notes"], row);
    });
  } catch (error) {
    // The row is only a cache, so a full disk is no error.
    if (!(error instanceof KvFailure)) throw error;
  }
}
