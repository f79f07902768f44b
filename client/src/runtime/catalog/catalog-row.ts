/**
 * The database row from which the catalog (a space's list of notes and channels) is rendered
 * without loading Automerge. `form` is its schema version.
 */
import type { CatalogModel } from "@skein/shared/read-models/read-models.ts";
import type { CatalogView } from "@skein/shared/catalog/catalog-view.ts";

export interface CatalogRow {
  readonly form: 5;
  readonly view: CatalogView;
}

/**
 * Returns undefined if the row is missing or has another schema version. The row is then rebuilt.
 */
export function viewInRow(row: CatalogModel | undefined): CatalogView | undefined {
  const stored = row?.model as CatalogRow | undefined;
  return stored?.form === 5 ? stored.view : undefined;
}
