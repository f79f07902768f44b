/** The Markdown of each example in the CommonMark specification, which shows a tab as an arrow. */
import * as spec from "commonmark-spec";

const { tests } = spec as unknown as { readonly tests: readonly { readonly markdown: string }[] };

export const examples: readonly string[] = tests.map(({ markdown }) =>
  markdown.replaceAll("→", "\t"),
);
