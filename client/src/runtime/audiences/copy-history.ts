/** Copies a note's automatic and named versions to the note that it was moved to. */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { encodeNamedVersion, namedVersionsIn } from "@skein/shared/note/named-version.ts";
import {
  encodeMovedHistory,
  type MovedHistory,
  movedHistoriesIn,
} from "@skein/shared/read-models/moved-history.ts";
import { nodesOf, readNodes } from "../../model/export/space-file.ts";
import { newestVersions } from "../history/shared-versions.ts";
import { readNoteHistory } from "../notes/past.ts";
import { copyFiles } from "./copy-files.ts";
import type { NoteRef } from "./note-ref.ts";
import { untilReadable } from "./records.ts";
import type { Redact } from "./redaction.ts";

/**
 * Idempotent: a repeated call writes only what is missing.
 * @param redaction is slow, so it is called only if something is missing.
 */
export async function copyHistory(
  from: NoteRef,
  to: NoteRef,
  redaction: () => Promise<Redact>,
): Promise<void> {
  const { core } = to.space;
  const [theirs, ours] = [await operationsOf(from), await operationsOf(to)];
  let redact: Redact | undefined;
  const redacted = async (json: string): Promise<string[]> => {
    redact ??= await redaction();
    return nodesOf(redact(readNodes(json) ?? [])).map((node) => JSON.stringify(node));
  };
  const copied = new Set(movedHistoriesIn(ours).map(({ original }) => original));
  const missing: RawOperation[] = [];
  const own = copied.has(from.note) ? [] : [await historyOf(from)];
  for (const history of [...movedHistoriesIn(theirs), ...own]) {
    if (copied.has(history.original) || history.versions.length === 0) continue;
    const versions = [];
    for (const version of history.versions)
      versions.push({ ...version, blocks: await redacted(`[${version.blocks.join()}]`) });
    missing.push(...encodeMovedHistory({ ...history, versions }));
  }
  // The chunks of a version start with its series, also after its name was removed.
  const series = new Set(ours.map(({ payload }) => toHex(payload.subarray(0, 8))));
  for (const version of namedVersionsIn(theirs)) {
    if (series.has(toHex(version.series))) continue;
    const content = `[${(await redacted(version.content)).join()}]`;
    missing.push(...(encodeNamedVersion({ ...version, content }, version.series) ?? []));
  }
  for (const operation of missing) await core.append(to.note, () => [operation]);
  await untilReadable(core);
}

/** Copies the files that only the copied versions have, as far as they can be downloaded. */
export async function copyHistoryFiles(from: NoteRef, to: NoteRef): Promise<void> {
  const operations = await operationsOf(to);
  const blocks = movedHistoriesIn(operations).flatMap(({ versions }) =>
    versions.flatMap((version) => version.blocks),
  );
  const contents = [
    ...Array.from(new Set(blocks), (block) => `[${block}]`),
    ...namedVersionsIn(operations).map(({ content }) => content),
  ];
  await copyFiles(
    from,
    to,
    contents.flatMap((json) => readNodes(json) ?? []),
  );
}

const operationsOf = ({ space, note }: NoteRef) =>
  space.core.device.models.operations(space.tag, note);

async function historyOf({ space: { core }, note }: NoteRef): Promise<MovedHistory> {
  const past = await readNoteHistory(core, note, undefined);
  const versions = await newestVersions(core, note, past.versions);
  const replicas = new Set(
    versions.flatMap(({ by, letters }) => [
      ...by,
      ...letters.flatMap(([, author]) => author ?? []),
    ]),
  );
  const authors = [...replicas].flatMap((replica) => {
    const id = core.memberOf(replica);
    return id === undefined ? [] : [[replica, { id, name: core.nameOf(id) }] as const];
  });
  return {
    original: note,
    authors: new Map(authors),
    versions: versions.map((version) => ({ ...version, vector: new Map(), from: undefined })),
  };
}
