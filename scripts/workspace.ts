/**
 * Helpers for the build scripts: finding the checkout's tools, and checking whether an output is up
 * to date.
 */
import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export const root = join(import.meta.dirname, "..");

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly repository?: string | { readonly url: string };
  readonly bin?: string | Record<string, string>;
  readonly exports?: Record<string, string>;
  readonly os?: readonly string[];
  readonly dependencies?: Record<string, string>;
  readonly optionalDependencies?: Record<string, string>;
  readonly peerDependencies?: Record<string, string>;
  readonly peerDependenciesMeta?: Record<string, { readonly optional?: boolean }>;
}

export function readManifest(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
}

/** The script of a development tool, to run with Node. On Windows, node_modules/.bin needs a shell. */
export function toolPath(name: string): string {
  const folder = join(root, "node_modules", name === "tsc" ? "typescript" : name);
  const { bin } = readManifest(folder);
  const script = typeof bin === "string" ? bin : bin?.[name];
  if (script === undefined) throw new Error(`${folder} has no command ${name}`);
  return join(folder, script);
}

/** Hashes the names and contents of the matching files, except tests. */
export function hashFiles(patterns: readonly string[]): string {
  const isTest = /\.(test|contract|laws)\.tsx?$/;
  const files = globSync(patterns, { cwd: root, withFileTypes: true })
    .filter((entry) => entry.isFile() && !isTest.test(entry.name))
    .map((entry) => join(entry.parentPath, entry.name))
    .toSorted();
  const hash = createHash("sha256");
  for (const file of files) {
    const bytes = readFileSync(file);
    hash.update(`${file.slice(root.length)}\0${bytes.length}\0`).update(bytes);
  }
  return hash.digest("hex");
}

/** The relay does not serve names that begin with a dot. */
const stampIn = (folder: string): string => join(folder, ".inputs");

export function isCurrent(folder: string, inputs: string): boolean {
  return existsSync(stampIn(folder)) && readFileSync(stampIn(folder), "utf8") === inputs;
}

export function writeStamp(folder: string, inputs: string): void {
  writeFileSync(stampIn(folder), inputs);
}
