/** The examples of the user docs of 0.6.0, which every later package must run unchanged. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/** @param names one for each code block of the page, in order. */
function examplesOf<const Name extends string>(
  page: string,
  names: readonly Name[],
): Record<Name, string> {
  const text = readFileSync(join(import.meta.dirname, "../../examples/docs-0.6.0", page), "utf8");
  const blocks = [...text.matchAll(/^```\w+\n(.*?)^```$/gms)].map(([, code = ""]) => code);
  if (blocks.length !== names.length) throw new Error(`${page} has ${blocks.length} examples`);
  return Object.fromEntries(names.map((name, at) => [name, blocks[at]])) as Record<Name, string>;
}

export const sdkExamples = examplesOf("sdk.md", [
  "bot",
  "lists",
  "events",
  "changes",
  "commands",
  "credential",
  "job",
]);

export const editorExamples = examplesOf("editors.md", [
  "install",
  "page",
  "main",
  "serve",
  "recovery",
  "revocation",
  "files",
  "directory",
  "authors",
  "migration",
  "tiptap",
  "lexical",
  "automerge",
]);
