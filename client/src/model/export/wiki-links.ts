/** `[[Note]]`, `[[folder/Note#Heading|words]]` and `![[picture.png]]`, as Obsidian and many others write them. */
import type { ParserInline } from "markdown-it";
import type { Environment } from "./surroundings.ts";

export interface WikiLink {
  /** As it stands there. */
  readonly written: string;
  readonly name: string;
  readonly heading: string;
  readonly words: string;
}

const form = /!?\[\[([^\][\n|#]*)(#[^\][\n|]*)?(?:\|([^\][\n]*))?\]\]/uy;

type Rule = Parameters<ParserInline["ruler"]["before"]>[2];

/** Only in texts that come with their surroundings: elsewhere they are words. */
export const readWikiLink: Rule = (state, silent) => {
  const { surroundings } = state.env as Environment;
  if (surroundings === undefined) return false;
  form.lastIndex = state.pos;
  const [written, name = "", heading = "", words = ""] = form.exec(state.src) ?? [];
  if (written === undefined) return false;
  if (!silent) {
    const link: WikiLink = {
      ...{ written, name: name.trim(), words: words.trim() },
      heading: heading.replace(/^#+/u, "").trim(),
    };
    Object.assign(state.push("wiki_link", "", 0), { content: written, meta: link });
  }
  state.pos += written.length;
  return true;
};
