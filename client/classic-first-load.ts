/**
 * Build plugin that converts the chunks needed for the first paint into classic scripts. Chromium
 * caches the compiled code of classic scripts that a service worker stores, but recompiles modules
 * after each browser start (https://v8.dev/blog/code-caching-for-devs#use-service-worker-caches).
 *
 * Lazily loaded chunks stay modules. Each converted script puts its exports in a global array, and
 * a stub module under the original file name gives them their names. An object would repeat the
 * names, which costs 2 KB.
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { analyze } from "eslint-scope";
import { parseSync, type Plugin, type Rolldown } from "vite";

type Chunk = Rolldown.OutputChunk;

const page = "index.html";
/** The expression that holds a chunk's exports, keyed by its file name. */
const exportsOf = (address: string): string =>
  `skeinChunks[${JSON.stringify(posix.basename(address))}]`;

/**
 * Rolldown stops merging small chunks if any module has a top-level `await`, to preserve the order of
 * execution. Ours ends up in a script that finishes before any module loads, so Rolldown sees a call instead.
 */
const hiddenAwait = "skeinAwait(";

export function classicFirstLoad(): Plugin {
  return {
    name: "classic-first-load",
    apply: "build",
    // Browsers cache files forever by name, and names are assigned before this plugin runs.
    augmentChunkHash: () => readFileSync(import.meta.filename, "utf8"),
    transform: {
      filter: { id: /\/language\/page-catalog\.ts$/ },
      handler: (code) => ({ code: code.replace(/\bawait (.*);/, `${hiddenAwait}$1);`), map: null }),
    },
    generateBundle: {
      // Run after Vite has written the page and the preload list of each `import()`.
      order: "post",
      handler(_, bundle) {
        const html = bundle[page];
        const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
        const entry = chunks.find(({ isEntry }) => isEntry);
        if (html?.type !== "asset" || entry === undefined)
          throw new Error("the build has no page or no entry chunk");
        if (entry.exports.length > 0)
          throw new Error("the entry chunk must not be imported by other chunks");
        const converted: Split[] = [];
        const scripts = inOrder(entry, chunks).map((chunk) => {
          // The shell waits for the user's language, and only the entry runs after it.
          const allowsAwait = chunk.isEntry || chunk.name === "shell";
          const code = chunk.code.replace(hiddenAwait, "await(");
          const split = splitModule(chunk.fileName, code, allowsAwait, converted);
          converted.push(split);
          const { script, module } = split;
          chunk.code = chunk.isEntry ? script : module;
          if (chunk.isEntry) return chunk.fileName;
          const name = `${chunk.name}.js`;
          return this.getFileName(this.emitFile({ type: "asset", name, source: script }));
        });
        const tags = scripts.map((file) => `<script defer src="/${file}"></script>`);
        html.source = String(html.source)
          .replaceAll(/^ *<link rel="modulepreload".*\n/gm, "")
          .replace(/<script type="module".*<\/script>/, tags.join("\n    "));
      },
    },
  };
}

/** Lists chunks in module execution order: each once, after its imports. */
function inOrder(chunk: Chunk, all: readonly Chunk[]): readonly Chunk[] {
  const imported = chunk.imports.flatMap((name) => all.filter(({ fileName }) => fileName === name));
  return [...new Set([...imported.flatMap((other) => inOrder(other, all)), chunk])];
}

export interface Split {
  readonly fileName: string;
  /** The names of the exports, in the order of the script's array. */
  readonly exported: readonly string[];
  /** The module's code as a classic script. The scripts of its imports must run first. */
  readonly script: string;
  /** A stub module with the original exports, valid once the script has run. */
  readonly module: string;
}

/**
 * Throws if the module uses a feature that a script cannot reproduce.
 * @param allowsAwait whether top-level `await` is allowed. Only other such scripts wait for its exports.
 * @param converted the modules that this one may import.
 */
export function splitModule(
  name: string,
  code: string,
  allowsAwait: boolean,
  converted: readonly Split[] = [],
): Split {
  const { program, module: syntax } = parseSync(name, code, { sourceType: "module", range: true });
  const edits = syntax.importMetas.map((span) => ({ ...span, text: "importMeta" }));
  for (const { start, end, moduleRequest, entries } of syntax.staticImports) {
    const source = converted.find(
      ({ fileName }) => fileName === posix.basename(moduleRequest.value),
    );
    const names = entries.map(({ importName, localName }) => {
      if (importName.name === null)
        throw new Error(`${name} must use a named import for ${localName.value}`);
      const position = source?.exported.indexOf(importName.name) ?? -1;
      if (position < 0) throw new Error(`${name} imports ${importName.name}, which no script has`);
      return `${position}:${localName.value}`;
    });
    edits.push({ start, end, text: `const{${names.join()}}=${exportsOf(moduleRequest.value)};` });
  }
  const localsByName = new Map<string, string>();
  for (const node of program.body) {
    if (!node.type.startsWith("Export")) continue;
    if (
      node.type !== "ExportNamedDeclaration" ||
      node.declaration !== null ||
      node.source !== null
    ) {
      throw new Error(`${name} must export only through a list of names`);
    }
    const text = ({ start, end }: { start: number; end: number }) => code.slice(start, end);
    for (const { exported, local } of node.specifiers)
      localsByName.set(text(exported), text(local));
    edits.push({ start: node.start, end: node.end, text: ";" });
  }
  const changing = changedLater(program);
  for (const local of localsByName.values()) {
    if (changing.has(local)) throw new Error(`${name} exports ${local}, which changes later`);
  }

  const body = edits
    .toSorted((a, b) => b.start - a.start)
    .reduce((text, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end), code);
  // A reserved word needs a local name. The others appear once in the stub, which saves 5 KB.
  const { plain = [], reserved = [] } = Object.groupBy(localsByName.keys(), (outer) =>
    /^(do|if|in|[a-z]{3,})$/.test(outer) ? "reserved" : "plain",
  );
  const exported = [...plain, ...reserved];
  const locals = exported.map((outer) => localsByName.get(outer));
  const opening = allowsAwait
    ? "skeinChunks.running=(async function(importMeta){await skeinChunks.running;"
    : "(function(importMeta){";
  const script =
    `"use strict";globalThis.skeinChunks??={};${opening}${body}\n` +
    `${exportsOf(name)}=[${locals.join()}]})({url:document.currentScript.src});`;
  const [error] = parseSync(name, script, { sourceType: "script" }).errors;
  if (error !== undefined)
    throw new Error(`${name} is not a valid classic script: ${error.message}`);

  const module =
    `export const[${plain.join()}]=${exportsOf(name)};` +
    `const[${reserved.map((outer) => `__${outer}`).join()}]=${exportsOf(name)}.slice(${plain.length});` +
    `export{${reserved.map((outer) => `__${outer} as ${outer}`).join()}};`;
  return { fileName: posix.basename(name), exported, script, module };
}

/** Module variables that functions reassign. Copying their values would break live bindings. */
function changedLater(program: object): ReadonlySet<string> {
  const tree = program as Parameters<typeof analyze>[0];
  const scope = analyze(tree, { ecmaVersion: 2025, sourceType: "module" }).acquire(tree, true);
  if (scope === null) throw new Error("the module's scope could not be analyzed");
  const changing = scope.variables.filter(({ references }) =>
    references.some((use) => use.isWrite() && use.from.variableScope !== scope),
  );
  return new Set(changing.map(({ name }) => name));
}
