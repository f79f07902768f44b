/** Opens a note and its copy in another space for a three-way merge. Loads Yjs. */
import * as Y from "yjs";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import { LiveContent } from "../../model/content/live-content.ts";
import { SharingRefused } from "./sharing-api.ts";
import type { NoteRef } from "./note-ref.ts";
import { untilReadable } from "./records.ts";

/** Keeps merges out of the editor's undo history. */
export const copyOrigin = "copies between audiences";

export interface PairedNote {
  readonly doc: Y.Doc;
  readonly text: LiveContent;
  /** The merge base: the content that the note last had in common with that copy. */
  base(copy: DocumentId): LiveContent | undefined;
  createBase(copy: DocumentId): LiveContent;
  /** Resolves once its edits are committed on this device. */
  commit(): Promise<void>;
}

export const basesOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap("bases");

/** One task per source note runs at a time, across tabs. */
export function withPair<T>(
  source: NoteRef,
  copy: NoteRef,
  task: (source: PairedNote, copy: PairedNote) => Promise<T>,
): Promise<T> {
  const { platform, name } = source.space.core.device;
  return platform.locks.request(`${name}/copying/${source.note}`, () =>
    withNote(source, (from) => withNote(copy, (to) => task(from, to))),
  );
}

export async function withNote<T>(
  { space, note }: NoteRef,
  task: (note: PairedNote) => Promise<T> | T,
): Promise<T> {
  // What is merged between the copies was written before a lock reached its author.
  const open = await space.notes.loaded.carry(note, { despiteLock: true });
  const { doc } = open;
  const views: LiveContent[] = [];
  const view = (fragment: Y.XmlFragment): LiveContent => {
    const live = new LiveContent(fragment);
    views.push(live);
    return live;
  };
  try {
    if (open.readOnly.get())
      throw new SharingRefused(
        t("A newer version of Skein edited this note. Update this app first."),
      );
    return await task({
      doc,
      text: view(doc.getXmlFragment(open.fragment)),
      base(copy) {
        const stored = basesOf(doc).get(copy);
        return stored instanceof Y.XmlFragment ? view(stored) : undefined;
      },
      createBase: (copy) => view(basesOf(doc).set(copy, new Y.XmlFragment())),
      commit: () => open.commit?.() ?? open.untilSafe(),
    });
  } finally {
    for (const live of views) live.close();
    await open.close();
    await untilReadable(space.core);
  }
}
