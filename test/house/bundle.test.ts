/**
 * Checks the built client's size budgets, using the build manifest: the code loaded before the
 * first paint, and the editor loaded with the first note. Sizes are gzipped and exclude React. The
 * CRDT engines must not be in the first load. Each budget was set 10% above the measured size.
 */
import { spawnSync } from "node:child_process";
import { existsSync, globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { beforeAll, describe, expect, it } from "vitest";
import { isDeferred, packPrefix } from "../../client/src/worker/cached-files.ts";
import { staticGraph, type Manifest } from "./bundle.ts";

const root = join(import.meta.dirname, "../..");
const dist = join(root, "client/dist");

let manifest: Manifest;

beforeAll(() => {
  const { status, stderr } = spawnSync(process.execPath, [join(root, "scripts/build.ts")], {
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`the client could not be built:\n${stderr}`);
  manifest = JSON.parse(readFileSync(join(dist, ".vite/manifest.json"), "utf8")) as Manifest;
}, 120_000);

const page = "index.html";
const editor = "src/views/notes/editor/editor-view.tsx";

/** The manifest lists a chunk of a group in vite.config.ts by its file name. */
const groupNamed = (name: string): string =>
  Object.keys(manifest).find((key) => manifest[key]?.name === name) ?? name;

const gzipBytes = (files: Iterable<string>): number =>
  [...files].reduce(
    (sum, file) => sum + gzipSync(readFileSync(join(dist, file)), { level: 9 }).length,
    0,
  );

/** The files that the page references, and their module wrappers (client/classic-first-load.ts). */
function firstLoad(): Set<string> {
  const named = readFileSync(join(dist, page), "utf8").match(/assets\/[^"]+/g) ?? [];
  return new Set([...named, ...staticGraph(manifest, page)]);
}

function listedFiles(): string[] {
  const worker = readFileSync(join(dist, "service-worker.js"), "utf8");
  return [...worker.matchAll(/"url":"([^"]+)"/g)].map(([, url = ""]) => url);
}

function packedFiles(): Record<string, string> {
  const pack = listedFiles().find((url) => url.startsWith(packPrefix)) ?? "";
  return JSON.parse(readFileSync(join(dist, pack), "utf8")) as Record<string, string>;
}

const isReact = (file: string) => /(?:^|\/)react-[^/]*\.js$/.test(file);
const withoutReact = (files: Iterable<string>) => [...files].filter((file) => !isReact(file));

describe("before the first paint", () => {
  it("at most 300 KB are loaded, without React", () => {
    const shell = [...withoutReact(firstLoad()), page, "theme.js"];
    expect(gzipBytes(shell)).toBeLessThanOrEqual(300_000);
  });

  it("neither Yjs nor Automerge nor the editor is loaded", () => {
    const shell = [...firstLoad()].map((file) => readFileSync(join(dist, file), "utf8"));
    // Strings that appear only in those libraries.
    for (const trace of ["ProseMirror", "Yjs was already imported", "automerge_wasm"]) {
      expect(shell.filter((text) => text.includes(trace))).toEqual([]);
    }
    const everything = globSync("assets/*.{js,wasm}", { cwd: dist }).map((file) =>
      readFileSync(join(dist, file), "latin1"),
    );
    for (const trace of ["ProseMirror", "Yjs was already imported", "automerge_wasm"]) {
      expect(everything.some((text) => text.includes(trace))).toBe(true);
    }
  });

  it("no CRDT type that the app does not use is loaded", () => {
    const shell = [...firstLoad()];
    const traces = [
      ["lattice/causal-context.ts", "a dot that its own context has not seen"],
      ["op/list-codec.ts", "the first element without an id"],
    ] as const;
    for (const [source, trace] of traces) {
      const text = readFileSync(join(root, "shared/src/crdt", source), "utf8");
      expect(text).toContain(trace);
      const loading = shell.filter((file) =>
        readFileSync(join(dist, file), "utf8").includes(trace),
      );
      expect(loading).toEqual([]);
    }
  });

  it("neither the simulation lab nor its toy ciphers are loaded", () => {
    const shell = firstLoad();
    const lab = manifest["src/lab/lab-view.tsx"]?.file;
    expect(lab).toBeDefined();
    expect([...shell]).not.toContain(lab);
    const traces = [
      ["shared/src/simulated/toy-suite.ts", "two different things were encrypted under nonce"],
      ["client/src/lab/presets.ts", "train enters a tunnel"],
    ] as const;
    for (const [source, trace] of traces) {
      expect(readFileSync(join(root, source), "utf8")).toContain(trace);
      const loading = globSync("assets/*.js", { cwd: dist }).filter((file) =>
        readFileSync(join(dist, file), "utf8").includes(trace),
      );
      expect(loading).toEqual([lab]);
    }
  });

  it("code that only the leader tab needs is not loaded", () => {
    const trace = "speaks of more logs than a space may have";
    expect(readFileSync(join(root, "shared/src/sync/session.ts"), "utf8")).toContain(trace);
    const shell = [...firstLoad()];
    const loading = shell.filter((file) => readFileSync(join(dist, file), "utf8").includes(trace));
    expect(loading).toEqual([]);
  });

  it("no ES module is loaded, because browsers would recompile it after every restart", () => {
    const html = readFileSync(join(dist, page), "utf8");
    expect(html).toMatch(/<script defer src="\/assets\/shell-/);
    expect(html).not.toContain("module");
  });

  it("no script, style or data URL is inlined", () => {
    const html = readFileSync(join(dist, page), "utf8");
    expect(html).not.toMatch(/<style|style=|<script(?![^>]*\ssrc=)|\son\w+=|data:/);
    expect(html.match(/(?:src|href)="(?!\/)[^"]*"/g)).toBeNull();
  });
});

describe("before a newcomer's first message", () => {
  /** The join form, the leader tab and the avatars, with all that they import. */
  const joining = (): string[] => [
    ...new Set([
      ...firstLoad(),
      ...["first-minute", "leading", "news", "avatars"].flatMap((name) => [
        ...staticGraph(manifest, groupNamed(name)),
      ]),
    ]),
  ];

  it("at most 595 KB are loaded, as the relay serves them and with React", () => {
    const served = (file: string): string =>
      existsSync(join(dist, `${file}.br`)) ? `${file}.br` : file;
    const sizes = joining().map((file) => statSync(join(dist, served(file))).size);
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThanOrEqual(595_000);
  });

  it("no dialog, panel, editor or CRDT engine is loaded", () => {
    const unwanted = /\/(?:dialogs|panels|note-kit|note|yjs|catalog)-[\w-]{8}\.js$/;
    expect(joining().filter((file) => unwanted.test(file))).toEqual([]);
  });
});

describe("when the first note opens", () => {
  it("the editor adds at most 229 KB, its binding to Yjs included", () => {
    const shell = firstLoad();
    const added = [...staticGraph(manifest, editor)].filter((file) => !shell.has(file));
    expect(gzipBytes(withoutReact(added))).toBeLessThanOrEqual(229_000);
  });
});

describe("in the whole build", () => {
  it("index.html, theme.js and the stylesheets load no third-party URL", () => {
    const texts = globSync("{index.html,theme.js,assets/*.css}", { cwd: dist }).map((file) =>
      readFileSync(join(dist, file), "utf8"),
    );
    for (const text of texts) expect(text).not.toMatch(/(?:src|href|url\()\s*=?\s*["']?https?:/);
  });

  it("a lazily loaded module in a group has no file of its own, which a top-level await would cause", () => {
    expect(Object.keys(manifest)).not.toContain("src/app/dialogs.tsx");
  });

  it("the service worker caches the page, the shell and the editor", () => {
    const kept = [...listedFiles(), ...Object.keys(packedFiles())];
    const needed = [
      "index.html",
      "theme.js",
      ...firstLoad(),
      ...[editor, groupNamed("dialogs")].flatMap((name) => [...staticGraph(manifest, name)]),
    ];
    expect(needed.filter((file) => !kept.includes(file))).toEqual([]);
  });

  it("the service worker installs with at most 64 requests", () => {
    expect(listedFiles().filter((url) => !isDeferred({ url })).length).toBeLessThanOrEqual(64);
  });

  it("the pack has exact copies of files, and none that the page or a deferred part names", () => {
    const html = readFileSync(join(dist, page), "utf8");
    const packed = Object.entries(packedFiles());
    expect(packed.length).toBeGreaterThan(100);
    const wrong = packed.filter(
      ([url, text]) =>
        html.includes(url) ||
        isDeferred({ url }) ||
        !Buffer.from(text).equals(readFileSync(join(dist, url))),
    );
    expect(wrong.map(([url]) => url)).toEqual([]);
  });
});
