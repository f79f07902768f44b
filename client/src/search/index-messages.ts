/** What the page and its search worker say to each other. They are always of one version. */
import type { IndexedText } from "./indexed-text.ts";
import type { TextQuery } from "./text-query.ts";

export type IndexOrder =
  | { readonly kind: "put"; readonly texts: readonly IndexedText[] }
  | { readonly kind: "remove"; readonly id: string }
  | { readonly kind: "clear" }
  | { readonly kind: "find"; readonly ask: number; readonly query: TextQuery }
  | { readonly kind: "notes naming"; readonly ask: number; readonly title: string };

/** An index begins with the first order that names it, and is gone when it is cleared. */
export type ToIndex = IndexOrder & { readonly index: number };

export interface FromIndex {
  readonly ask: number;
  readonly ids: readonly string[];
}
