/** Finds tags written in text, such as `#garden/beds`, as opposed to those in a note's metadata. */
import { tagOf } from "@skein/shared/catalog/note-view.ts";

export interface WrittenTag {
  readonly tag: string;
  /** The offset of the `#`. */
  readonly from: number;
  readonly to: number;
}

const form = /(?<![\p{L}\p{M}\p{N}_/&#])#([\p{L}\p{M}\p{N}\p{Extended_Pictographic}_/-]{1,64})/gu;

/** "#1" is a number, and "#ff8800" a colour. */
const other = /^(?:[\p{N}_/-]+|(?=[a-f]*\d)[\da-f]{6})$/u;

export function* writtenTags(text: string): Generator<WrittenTag> {
  for (const { index, 0: whole, 1: name = "" } of text.matchAll(form)) {
    const tag = tagOf(name);
    if (tag === undefined || other.test(tag)) continue;
    yield { tag, from: index, to: index + whole.length };
  }
}
