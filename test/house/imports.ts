/**
 * Checks imports against the rules in docs/architecture.md. `shared` imports no other package.
 * `client` and `server` import `shared` but not each other. The relay cannot reach code that
 * decrypts entries. Within `shared`, a folder imports only from lower layers.
 *
 * Imports are parsed as text, because tools that use the compiler API find no modules under
 * TypeScript 7 and report "no violations".
 */
import { globSync, readFileSync } from "node:fs";
import { isBuiltin } from "node:module";
import { dirname, join, normalize, sep } from "node:path";

/** Source text by path from the root, with forward slashes. */
export type Sources = ReadonlyMap<string, string>;

export interface Import {
  readonly specifier: string;
  /** Erased before it runs: `import type`, `export type`. */
  readonly typeOnly: boolean;
}

/** The layers of `shared/src`, lowest first. */
const sharedOrder = [
  "env",
  "forward-clock",
  "bytes",
  "id",
  "clock",
  "crdt",
  "log",
  "crypto",
  "protocol",
  "sync",
  "gossip",
  "space",
  "receipt",
  "presence",
  "device",
  "replica",
  "catalog",
  "note",
  "chat",
  "read-models",
  "simulated",
];

/** The code of chat and notes in `shared/src`, with Automerge. All the rest is the engine. */
export const sharedApp =
  /^(shared\/src\/((catalog|note|chat|read-models|simulated)\/|crdt\/(engine\/automerge-|op\/(amendment|channel|erasure|expiry)\.))|@automerge\/)/;

/** Code for plaintext, which the relay must not import even indirectly. */
const encrypted = ["shared/src/crypto/", "shared/src/crdt/"];

/** The app's runtime in Node. */
const headless = /^client\/src\/(node|sdk|headless)\//;

/** In-process simulations, whose ciphers are insecure. */
const simulated = "shared/src/simulated/";
const lab = "client/src/lab/";
/** A relay without sockets and disk, which runs in a page. */
const pureRelay = /^server\/src\/(sync\/relay|store\/memory|bus\/(?:bus|memory))\.ts$/;

/** Tests and contracts are not shipped, so they may import vitest and other layers. */
export const testFile = /\.(test|contract|laws)\.tsx?$/;

export function readSources(root: string): Map<string, string> {
  const sources = new Map<string, string>();
  const pattern = "{client,server,shared}/src/**/*.{ts,tsx}";
  for (const path of globSync(pattern, { cwd: root })) {
    sources.set(path.split(sep).join("/"), readFileSync(join(root, path), "utf8"));
  }
  return sources;
}

/** Returns one line for each import that breaks a rule. */
export function violations(sources: Sources): string[] {
  const found: string[] = [];
  for (const [path, text] of sources) {
    if (path.endsWith(".d.ts")) continue;
    for (const { specifier, typeOnly } of importsOf(text)) {
      const reason = wrongWith(path, specifier, typeOnly, sources);
      if (reason !== undefined) found.push(`${path} imports ${specifier}: ${reason}`);
    }
    const unfit = wrongPlace(path);
    if (unfit !== undefined) found.push(`${path}: ${unfit}`);
  }
  return found;
}

const statement =
  /^[ \t]*(?:import|export)\s+(type\s+)?(?:[\w$*\s{},]+?\s+from\s+)?["']([^"'\n]+)["']/gm;
const call = /^(?![ \t]*(?:\*|\/\/)).*?\bimport\(\s*(["'`]?)([^"'`)\n]*)/gm;
const comment = /^[ \t]*(?:\/\*(?:[^*]|\*(?!\/))*\*\/|\/\/.*)/gm;

/** Every import of a module, static, dynamic and of types. A computed one has the specifier `(…)`. */
export function importsOf(text: string): Import[] {
  const code = text.replace(comment, "");
  const statements = [...code.matchAll(statement)].map((match) => ({
    specifier: match[2] ?? "",
    typeOnly: match[1] !== undefined,
  }));
  const calls = [...code.matchAll(call)].map((match) => ({
    specifier: match[1] === '"' || match[1] === "'" ? (match[2] ?? "") : `(${match[2] ?? ""})`,
    typeOnly: false,
  }));
  return [...statements, ...calls];
}

function wrongWith(
  path: string,
  specifier: string,
  typeOnly: boolean,
  sources: Sources,
): string | undefined {
  const from = path.slice(0, path.indexOf("/"));
  const target = resolve(path, specifier);
  const isTest = testFile.test(path);
  if (specifier.startsWith("(")) return "a computed import cannot be checked";

  if (target === undefined) {
    const hasNode = isTest || from === "server" || headless.test(path);
    return !isNode(specifier) || hasNode ? undefined : `${from} runs without Node`;
  }
  const to = target.slice(0, target.indexOf("/"));
  const isLabsRelay = path.startsWith(lab) && pureRelay.test(target);
  if (to !== from && to !== "shared" && !isLabsRelay) return `${from} does not know ${to}`;
  if (isTest) return undefined;
  if (testFile.test(target)) return "it is part of a test";
  if (headless.test(target) && !headless.test(path)) return "a page has no Node";
  const isSimulated = path.startsWith(lab) || path.startsWith(simulated);
  if (target.startsWith(simulated) && !isSimulated) return "its ciphers keep nothing secret";
  if (from === "shared") return orderWrong(path, target);
  if (from === "server" && to === "shared") return seesEncrypted(target, typeOnly, sources);
  return undefined;
}

/** The path from the root, or undefined for a package from outside. */
export function resolve(path: string, specifier: string): string | undefined {
  if (specifier.startsWith(".")) {
    const target = normalize(join(dirname(path), specifier))
      .split(sep)
      .join("/");
    // A query (`?url`, `?worker`) belongs to the bundler.
    return target.replace(/\?.*$/, "");
  }
  const own = /^@skein\/([^/]+)\/(.*)$/.exec(specifier);
  return own === null ? undefined : `${own[1]}/src/${own[2]}`;
}

function isNode(specifier: string): boolean {
  return isBuiltin(specifier);
}

function sharedFolder(path: string): string {
  return path.replace(/^shared\/src\//, "").replace(/(\/.*|\.tsx?)$/, "");
}

function orderWrong(path: string, target: string): string | undefined {
  const here = sharedFolder(path);
  const there = sharedFolder(target);
  if (sharedOrder.indexOf(there) <= sharedOrder.indexOf(here)) return undefined;
  return `${here} stands below ${there}`;
}

/** Follows runtime imports transitively. Type imports give the relay no access. */
function seesEncrypted(target: string, typeOnly: boolean, sources: Sources): string | undefined {
  if (encrypted.some((folder) => target.startsWith(folder))) return "the relay is blind";
  if (typeOnly) return undefined;
  const seen = new Set([target]);
  for (const module of seen) {
    for (const next of importsOf(sources.get(module) ?? "")) {
      const path = next.typeOnly ? undefined : resolve(module, next.specifier);
      if (path === undefined) continue;
      if (encrypted.some((folder) => path.startsWith(folder))) {
        return `the relay is blind, and ${module} imports ${path}`;
      }
      seen.add(path);
    }
  }
  return undefined;
}

function wrongPlace(path: string): string | undefined {
  if (!path.startsWith("shared/src/") || testFile.test(path)) return undefined;
  const folder = sharedFolder(path);
  return sharedOrder.includes(folder) ? undefined : `the house has no place "${folder}" in shared`;
}
