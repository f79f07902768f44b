/**
 * Names a guest copy after its note. The name is stored only in the space's record, which is
 * deleted with the space.
 */
import { guestNoteId } from "../../model/note/derived-ids.ts";
import { derived, nested, type Observable } from "../../platform/observable.ts";
import type { SpaceCore } from "../../engine/core/space-core.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import { kindOf } from "../../engine/core/space-kind.ts";

const nameCharactersMax = 60;

export const nameForTitle = (title: string): string =>
  // Untranslated: stored as a name.
  Array.from(title.trim()).slice(0, nameCharactersMax).join("") || "Untitled";

/** Undefined for other spaces, and while the copy is not listed. */
export function guestNameOf(
  core: SpaceCore,
  { tree }: SpaceCatalog,
): Observable<string | undefined> {
  const name = derived([tree], (notes) => {
    const copy = notes.get(guestNoteId(core.tag));
    return copy && nameForTitle(copy.title);
  });
  // Other spaces must not rebuild their tree with every change.
  const kind = derived([core.membership, core.record], () => kindOf(core));
  return nested(kind, (now) => (now === "guest copy" ? name : undefined));
}
