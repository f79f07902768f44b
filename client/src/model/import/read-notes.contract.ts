/** Imports and exports notes without a space. */
import { Roster } from "../chat/roster.ts";
import { noteFileText } from "../export/note-head.ts";
import { contentOf } from "../export/space-file.ts";
import { memoryFile } from "./note-source.ts";
import { VaultReader } from "./vault-reader.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";

export async function readNotes(given: Readonly<Record<string, string | Uint8Array<ArrayBuffer>>>) {
  let count = 0;
  const reader = new VaultReader(
    () => String(++count).padStart(16, "0") as DocumentId,
    new AbortController().signal,
    true,
  );
  const files = Object.entries(given).map(([path, input]) => memoryFile(path, new Blob([input])));
  await reader.open({ name: "", files, leftOut: [] }, { roster: new Roster([]) });
  for (const file of reader.files.values()) await reader.readHead(file);
  const titles = new Map<string, string>(
    Array.from(reader.notes.values(), ({ id, head }) => [id, head.title]),
  );
  const notes = [];
  for (const note of reader.notes.values()) {
    const { nodes, tags } = await reader.readBody(note);
    const { title, front } = note.head;
    const text = noteFileText(
      { ...front, title, tags, createdMs: front.createdMs ?? 1 },
      contentOf(nodes),
      {
        self: note.id,
        note: (id) => encodeURI(`${titles.get(id)}.md`),
        wikiName: (id) => titles.get(id),
        file: encodeURI,
      },
    );
    notes.push({
      title,
      tags,
      nodes,
      text,
      body: text.replace(/^---\n.*?\n---\n\n# [^\n]*\n\n?/su, "").trimEnd(),
    });
  }
  return { notes, first: notes[0], remarks: reader.remarks.map(({ words }) => words) };
}
