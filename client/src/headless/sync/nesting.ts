/** Rejects a file that `skein sync` cannot store as a note because of its nesting. */
import type { Content } from "../../model/content/content.ts";
import { documentOf } from "../../model/export/note-markdown.ts";
import { nodesOf } from "../../model/export/space-file.ts";
import { depthMax, finishedNodes, headOf } from "../../model/import/foreign-text.ts";
import { SkeinError } from "../../sdk/errors.ts";

/** The innermost paragraph and its text take two levels. A list and its item also take two. */
const quotesMax = depthMax - 2;
const listsMax = Math.floor(quotesMax / 2);

export function checkNesting(content: Content): void {
  if (finishedNodes(documentOf(nodesOf(content)), headOf("", ""), { find: () => undefined }))
    return;
  throw new SkeinError(
    "invalid-input",
    `It is nested too deeply for a note, which can have ${listsMax} levels of lists or ${quotesMax} of quotes.`,
  );
}
