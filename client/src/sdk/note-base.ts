/**
 * Remembers the version of a note that a program last read or wrote: the base of its next write.
 * Only a digest of each line is stored, so the base holds no text that is later deleted. A line is
 * recovered from the note or from the new text. If neither has it, both sides have changed it.
 */
import { createHash } from "node:crypto";
import { stores } from "@skein/shared/device/stores.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { type Hunk, hunksOf } from "../model/content/hunks.ts";
import type { SpaceCore } from "../engine/core/space-core.ts";

export interface NoteBase {
  /** The digest of each line of the Markdown. */
  readonly lines: readonly string[];
  /** False if the program has only written the note. */
  readonly hasRead: boolean;
}

/** `file base` is the version that a command last wrote to a file. */
export type Slot = "base" | "file base";

interface Row {
  readonly form: number;
  readonly value: NoteBase;
}

const form = 1;

/** Beside the note's history, so that it is erased with the note and with the space. */
const keyOf = ({ tag }: SpaceCore, note: DocumentId, slot: Slot): string[] => [tag, note, slot];

const digestOf = (line: string): string =>
  line === "" ? "" : createHash("sha256").update(line).digest("base64").slice(0, 12);

export const digestsOf = (markdown: string): string[] => markdown.split("\n").map(digestOf);

export const isBaseOf = ({ lines }: NoteBase, markdown: string): boolean =>
  lines.join() === digestsOf(markdown).join();

export async function readBase(
  core: SpaceCore,
  note: DocumentId,
  slot: Slot = "base",
): Promise<NoteBase | undefined> {
  const row = (await core.device.kv.read([stores.versions], (tx) =>
    tx.get(stores.versions, keyOf(core, note, slot)),
  )) as Row | undefined;
  return row?.form === form ? row.value : undefined;
}

export function storeBase(
  core: SpaceCore,
  note: DocumentId,
  value: NoteBase,
  slot: Slot = "base",
): Promise<void> {
  return core.device.kv.write([stores.versions], "relaxed", async (tx) => {
    tx.put(stores.versions, keyOf(core, note, slot), { form, value } satisfies Row);
  });
}

/** Whether no other device has ever edited the note. Copies of a folder are one device. */
export async function isOnlyWriter(core: SpaceCore, note: DocumentId): Promise<boolean> {
  const { snapshot, updates } = await core.device.models.document(core.tag, note);
  const logs = [...(snapshot?.vector.keys() ?? []), ...updates.map(({ id }) => id.replica)];
  return logs.every((log) => core.signerOf(log) === core.replica);
}

/**
 * The base's Markdown, with the changes that both texts have made alike. Undefined if they have
 * changed one of its lines in different ways.
 */
export function recoverBase(base: NoteBase, given: string, current: string): string | undefined {
  const texts = new Map(
    `${given}\n${current}\n`.split("\n").map((line) => [digestOf(line), line] as const),
  );
  const [own, others] = [digestsOf(given), digestsOf(current)];
  const changesIn = (side: readonly string[]): readonly Hunk[] =>
    hunksOf(base.lines.map(comparable), side.map(comparable));
  const describe = (side: readonly string[], { from, to, at, until }: Hunk): string =>
    [from, to, ...side.slice(at, until)].join();
  const theirs = new Set(changesIn(others).map((hunk) => describe(others, hunk)));
  const lines = changesIn(own)
    .filter((hunk) => theirs.has(describe(own, hunk)))
    .reduceRight(
      (rest, { from, to, at, until }) => [
        ...rest.slice(0, from),
        ...own.slice(at, until),
        ...rest.slice(to),
      ],
      base.lines,
    )
    .map((digest) => texts.get(digest));
  return lines.includes(undefined) ? undefined : lines.join("\n");
}

const comparable = (key: string): { key: string; isBlank: boolean } => ({
  key,
  isBlank: key === "",
});
