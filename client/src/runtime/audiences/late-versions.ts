/** Reads this device's late edits of a note that it is about to erase, and names their private note. */
import { seqOf, type VersionVector } from "@skein/shared/clock/version-vector.ts";
import { versionText } from "@skein/shared/read-models/version-rows.ts";
import { t, withoutIsolates } from "../../language/t.ts";
import type { Content } from "../../model/content/content.ts";
import { readNodes } from "../../model/export/space-file.ts";
import { shownTitle } from "../../model/note/note-labels.ts";
import { readCatalog } from "../catalog/catalog-engine.ts";
import { type NotesHolder, type PastVersion, readNoteHistory } from "../notes/past.ts";
import type { Labels } from "./move-note.ts";
import type { NoteRef } from "./note-ref.ts";

interface LateVersions {
  /** The text before this device's first late edit. */
  readonly before: Content;
  /** The text after its last one. */
  readonly own: Content;
  /** The latest text. */
  readonly after: Content;
}

/**
 * Reads the history, which still has the text after a snapshot without the note was installed.
 * Undefined if this device has no edit beyond `seen`.
 */
export async function lateVersions(
  { space: { core }, note }: NoteRef,
  seen: VersionVector,
): Promise<LateVersions | undefined> {
  const { tag, device, log } = core;
  // Without own replicas, a version also ends at this device's position in `seen`.
  const holder: NotesHolder = {
    tag,
    device,
    ownReplicas: () => new Set(),
    memberOf: (replica) => core.memberOf(replica),
    signerOf: (replica) => core.signerOf(replica),
  };
  const { versions } = await readNoteHistory(holder, note, seen);
  const positions = versions.map(({ version }) => seqOf(version.vector, log));
  // A suggestion or settlement moves the position of a version that has none of its author's text.
  const first = versions.findIndex(
    ({ version: { by, vector }, isNew }) =>
      isNew &&
      seqOf(vector, log) > seqOf(seen, log) &&
      by.some((each) => core.memberOf(each) === core.memberOf(log)),
  );
  if (first < 0) return undefined;
  const contentOf = async (past: PastVersion | undefined): Promise<Content> => {
    if (past?.number === undefined) return past?.text?.content ?? [];
    const stored = await versionText(device.kv, tag, note, past.number);
    return (stored && readNodes(stored.content)) ?? [];
  };
  return {
    before: await contentOf(versions[first - 1]),
    own: await contentOf(versions[positions.indexOf(Math.max(...positions))]),
    after: await contentOf(versions.at(-1)),
  };
}

/** The note is no longer listed. */
export async function lastLabels({ space, note }: NoteRef): Promise<Labels | undefined> {
  const { catalog } = await readCatalog(space.core);
  const [last] = catalog.lastStatesOf(new Set([note]));
  catalog.close();
  return last && [last.title, last.icon ?? "", last.tags.join(" ")];
}

export const lateTitle = (title: string | undefined): string =>
  withoutIsolates(t("{title} (late edits)", { title: shownTitle(title) }));
