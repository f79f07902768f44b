/** Writes the package's type declarations. */
import { execFileSync } from "node:child_process";
import { existsSync, globSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { root, toolPath } from "../workspace.ts";
import { dist, rewritePaths, write } from "./compile.ts";
import { compiledPath, specifierOf } from "./layout.ts";

/** The engine's types, each with the app's type that extends it. */
const appTypes = [
  { engine: "EngineCore", app: "SpaceCore", file: "client/src/runtime/app-core/space-core.ts" },
  { engine: "EngineDevice", app: "Device", file: "client/src/runtime/app-core/device.ts" },
  { engine: "EngineLink", app: "LeaderLink", file: "client/src/runtime/app-core/leader-link.ts" },
];

export function writeDeclarations(entries: readonly string[]): void {
  const compilerOptions = {
    noEmit: false,
    noCheck: true,
    declaration: true,
    emitDeclarationOnly: true,
    rootDir: "..",
    outDir: ".",
  };
  const files = entries.filter((file) => !file.startsWith("scripts/")).map((file) => `../${file}`);
  write(
    "tsconfig.json",
    JSON.stringify({ extends: "../tsconfig.json", compilerOptions, files, include: [] }),
  );
  execFileSync(process.execPath, [toolPath("tsc"), "-p", dist], { stdio: ["ignore", 2, 2] });
  rmSync(join(dist, "tsconfig.json"));
  for (const file of globSync("**/*.d.ts", { cwd: dist })) {
    const stem = file.replaceAll("\\", "/").replace(/\.d\.ts$/, "");
    const source = existsSync(join(root, `${stem}.ts`)) ? `${stem}.ts` : `${stem}.tsx`;
    const text = rewritePaths(source, readFileSync(join(dist, file), "utf8"));
    rmSync(join(dist, file));
    write(compiledPath(source).replace(/\.js$/, ".d.ts"), withAppTypes(source, text));
  }
}

/**
 * Imports the app's types in place of the engine's. The engine's source may not name them, but
 * released paths do, and the package offers no way to create the engine's objects alone.
 */
function withAppTypes(source: string, declarations: string): string {
  let text = declarations;
  for (const { engine, app, file } of appTypes) {
    const imported = new RegExp(`(?<=^import .*[{,] )(type )?${engine}\\b,?`, "m");
    if (source === file || !imported.test(text)) continue;
    text = text.replace(imported, "");
    text += `import type { ${app} as ${engine} } from "${specifierOf(file, source)}";\n`;
  }
  return text;
}
