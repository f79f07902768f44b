/** What the page and its search worker say to each other. They are always of one version. */
import type { IndexedText } from "./indexed-text.ts";
import type { TextQuery } from "./text-query.ts";

export type ToIndex =
  | { readonly kind: "put"; readonly texts: readonly IndexedText[] }
  | { readonly kind: "remove"; readonly id: string }
  | { readonly kind: "clear" }
  | { readonly kind: "find"; readonly ask: number; readonly query: TextQuery }
  | { readonly kind: "notes naming"; readonly ask: number; readonly title: string };

export interface FromIndex {
  readonly ask: number;
  readonly ids: readonly string[];
}
