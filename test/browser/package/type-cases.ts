/** Programs that call a released type, and programs that implement one, must both keep compiling. */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect } from "@playwright/test";
import { parseSync } from "vite";
import { released } from "../../../scripts/package/layout.ts";
import { root, toolPath } from "../../../scripts/workspace.ts";
import { extractRelease, releaseCommits } from "../../upgrade/release.ts";
import { test } from "../harness/test.ts";
import type { Installed } from "./installed.ts";

const helpers = `
  type Assignable<From extends To, To> = From;
  type None<Names extends never> = Names;
  type RequiredKeys<T> = keyof { [Key in keyof T as {} extends Pick<T, Key> ? never : Key]: 0 };
  type Gained<Old, New> = Exclude<RequiredKeys<New>, RequiredKeys<Old>>;
  type Lost<Old, New> = Exclude<keyof Old, keyof New> | Gained<New, Old>;
  // TypeScript lets a method narrow its parameters, but not a property.
  type AsProperty<T> = T extends (...given: infer Given) => unknown ? (...given: Given) => unknown : T;
  type Strict<T> = { [Key in keyof T]: AsProperty<T[Key]> };`;

/** What programs must add to a release's types (docs/compatibility.md). Never extend this. */
const remedies: Readonly<Record<string, string>> = {
  "sdk-0.3.0": 'export interface MemberSpace { connect: import("skein").MemberSpace["connect"] }',
};

/** These gained required members up to 0.4.0, and may gain no more. */
const extendedSince = /^0\.[123]\.0 (App|MemberEvent|Space)$/;
const runtimePaths = /^client\/src\/runtime\/api\/|^server\/src\/store\/store\.ts$/;

export function typeCases(installed: Installed): void {
  /** Returns the compiler's errors, each after the line that causes it. */
  async function errorsIn(
    name: string,
    lines: readonly string[],
    ...flags: string[]
  ): Promise<string> {
    writeFileSync(join(installed.folder, name), [...lines, helpers].join("\n"));
    const options = [
      "--noEmit",
      "--strict",
      "--exactOptionalPropertyTypes",
      "--module",
      "nodenext",
    ];
    const tsc = installed.run(24, "node", toolPath("tsc"), ...options, ...flags, name);
    if ((await tsc.closed) === 0) return "";
    const places = new RegExp(`^${name}\\((\\d+),\\d+\\):`, "gm");
    const errors = tsc.stdout.replaceAll(
      places,
      (_, line: string) => `${lines[Number(line) - 1]}\n`,
    );
    return `tsc failed:\n${errors}${tsc.stderr}`;
  }

  test("code that calls or implements the SDK types of any release still compiles", async () => {
    const reports = globSync("{sdk,browser}-*.txt", { cwd: join(root, "test/upgrade") });
    expect(reports).toContain("browser-0.4.0.txt");
    const lines = reports.flatMap((file) => {
      const report = file.replace(".txt", "");
      const text = readFileSync(join(root, "test/upgrade", file), "utf8");
      writeFileSync(join(installed.folder, `${report}.d.ts`), text + (remedies[report] ?? ""));
      const entry = report.startsWith("sdk") ? "skein" : "skein/browser";
      return sdkChecks(text, `import("./${report}.js")`, `import("${entry}")`);
    });
    expect(await errorsIn("sdk-types.ts", lines.map(asStatement))).toBe("");
  });

  test("the runtime API and relay store interfaces lose no property and gain no required one", async () => {
    const lines: string[] = [];
    for (const [version, commit] of Object.entries(releaseCommits)) {
      const folder = join(installed.folder, version);
      const paths = await extractSources(commit, folder);
      const checks = paths
        .filter((path) => runtimePaths.test(path) && released.has(path))
        .flatMap((path) => memberChecks(version, path, readFileSync(join(folder, path), "utf8")));
      expect(checks.join()).toContain(".RelayStore");
      lines.push(...checks);
    }
    const flags = ["--skipLibCheck", "--allowImportingTsExtensions"];
    expect(await errorsIn("runtime-types.ts", lines.map(asStatement), ...flags)).toBe("");
  });
}

const asStatement = (type: string, index: number): string => `export type T${index} = ${type};`;

function sdkChecks(report: string, oldModule: string, newModule: string): string[] {
  const types = parseSync("report.d.ts", report)
    .module.staticExports.flatMap(({ entries }) => entries)
    .flatMap(({ exportName }) => exportName.name ?? [])
    .filter((name) => /^[A-Z]/.test(name));
  const checks = types.flatMap((name) => {
    const [old, current] = [`${oldModule}.${name}`, `${newModule}.${name}`];
    return [
      `Assignable<${current}, ${old}>`,
      `Assignable<${current}, Strict<${old}>>`,
      `Assignable<${old}, ${current}>`,
      `None<Lost<${old}, ${current}>>`,
    ];
  });
  return [`Assignable<typeof ${newModule}, typeof ${oldModule}>`, ...checks];
}

/** Compares only names, because two versions of a class or a branded id are never assignable. */
function memberChecks(version: string, path: string, source: string): string[] {
  return [...source.matchAll(/^export interface (\w+)\s/gm)].flatMap(([, name]) => {
    const pair = `import("./${version}/${path}").${name}, import("skein/${path}").${name}`;
    const kinds = extendedSince.test(`${version} ${name}`) ? ["Lost"] : ["Lost", "Gained"];
    return kinds.map((kind) => `None<${kind}<${pair}>>`);
  });
}

/** Makes a release's sources importable without its dependencies, and returns their paths. */
async function extractSources(commit: string, folder: string): Promise<string[]> {
  await extractRelease(root, commit, folder, ["client/src", "server/src", "shared/src"]);
  const paths = globSync("**/*.{ts,tsx}", { cwd: folder });
  for (const path of paths) {
    const source = readFileSync(join(folder, path), "utf8");
    const linked = source.replaceAll(/"@skein\/(\w+)/g, `"${relative(dirname(path), ".")}/$1/src`);
    writeFileSync(join(folder, path), `// @ts-nocheck\n${linked}`);
  }
  return paths;
}
