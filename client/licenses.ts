/**
 * Build plugins that write licenses.txt, the notices of every package in the built app. Vite's
 * `build.license` misses the service worker, copied files and a package's third-party notices.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plugin } from "vite";
import { noticeFiles } from "../scripts/package/notices.ts";
import { readManifest, root } from "../scripts/workspace.ts";

/** Plugins copy these packages' files without importing them. Vite adds code that loads chunks. */
const copied = ["@mermaid-js/tiny", "cldr-annotations-full", "emojibase-data", "vite"];

/** Notices outside a package's top folder. The LGPL must be accompanied by the GPL. */
const nestedNotices: Readonly<Record<string, readonly string[]>> = {
  "libheif-js": ["libheif-wasm/LICENSE"],
};

export interface LicensePlugins {
  /** Add this to each build: the page, the workers and the service worker. */
  readonly collect: Plugin;
  readonly write: Plugin;
}

export function licensePlugins(): LicensePlugins {
  const folders = new Set(copied.map((name) => join(root, "client/node_modules", name)));
  let outDir: string | undefined;
  return {
    collect: {
      name: "collect-licenses",
      renderChunk(_, { moduleIds }) {
        for (const id of moduleIds) {
          const [folder] = /^[^\0]*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id) ?? [];
          if (folder !== undefined) folders.add(folder);
        }
      },
    },
    write: {
      name: "write-licenses",
      writeBundle({ dir }) {
        outDir = dir;
      },
      // The service worker is built in an earlier `closeBundle`.
      closeBundle: {
        order: "post",
        handler() {
          if (outDir === undefined) return;
          const notices = new Set([noticeOf(root), ...[...folders].map(noticeOf).toSorted()]);
          writeFileSync(resolve(outDir, "licenses.txt"), [...notices].join("\n\n"));
        },
      },
    },
  };
}

function noticeOf(folder: string): string {
  const { name, version, license = "see below", repository } = readManifest(folder);
  const texts = [...noticeFiles(folder), ...(nestedNotices[name] ?? [])].map((file) =>
    readFileSync(join(folder, file), "utf8").trim(),
  );
  // The MPL and LGPL require directions to the source.
  const address = typeof repository === "object" ? repository.url : repository;
  const source = address === undefined ? [] : [`Source: ${address}`];
  return `${[`===== ${name} ${version} (${license}) =====`, ...texts, ...source].join("\n\n")}\n`;
}
