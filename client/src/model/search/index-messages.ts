/** What the page and its search worker say to each other. They are always of one version. */
import type { TextIndex } from "./text-index.ts";

export type Verb = keyof TextIndex;

/** A method of an index, called. It is answered if it has a number. */
export interface Call<Called extends Verb = Verb> {
  readonly verb: Called;
  readonly given: Parameters<TextIndex[Called]>;
  readonly ask?: number;
}

/** An index begins with the first call that names it, and is gone when it is cleared. */
export type ToIndex = (Call | { readonly verb: "clear" }) & { readonly index: number };

export interface FromIndex {
  readonly ask: number;
  readonly answer: unknown;
}

export const carryOut = (index: TextIndex, { verb, given }: Call): unknown =>
  Reflect.apply(index[verb], index, given);
