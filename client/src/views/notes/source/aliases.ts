/** Finds notes by the aliases in their properties, through the search index. */
import { useEffect, useState } from "react";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Space } from "../../../engine/space.ts";

export interface Alias {
  readonly note: DocumentId;
  readonly alias: string;
}

/** The aliases of notes that contain the typed words. */
export async function findAliases(space: Space, typed: string): Promise<readonly Alias[]> {
  const found = await space.search({
    // Untranslated: a property name.
    words: `alias ${typed}`,
    in: space.catalog.notes.get().flatMap(({ id, trashed }) => (trashed ? [] : [id])),
    from: undefined,
    beforeMs: undefined,
    tags: undefined,
    hasLink: false,
    hasFile: false,
  });
  const notes = found?.texts.filter((text) => text.kind === "note") ?? [];
  if (notes.length === 0) return [];
  const { knownProperties, valuesIn } = await import("../../../model/note/properties.ts");
  return notes.flatMap(({ document: note, properties = "" }) =>
    knownProperties(valuesIn(properties)).aliases.map((alias) => ({ note, alias })),
  );
}

/** Keeps the last result until the next one arrives. */
export function useAliases(space: Space | undefined, typed: string): readonly Alias[] {
  const [aliases, setAliases] = useState<readonly Alias[]>([]);
  useEffect(() => {
    if (space === undefined || typed === "") return;
    let isCancelled = false;
    // Without the index, notes are still offered by title.
    findAliases(space, typed).then(
      (found) => isCancelled || setAliases(found),
      () => {},
    );
    return () => {
      isCancelled = true;
    };
  }, [space, typed]);
  return typed === "" ? [] : aliases;
}
