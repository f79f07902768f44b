/**
 * Build plugins that write licenses.txt, the notices of every package in the built app. Vite's
 * `build.license` misses the service worker, copied files and a package's third-party notices.
 */
import { writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plugin } from "vite";
import { noticesOf, packagesOf } from "../scripts/package/notices.ts";
import { root } from "../scripts/workspace.ts";

/** Plugins copy these packages' files without importing them. Vite adds code that loads chunks. */
const copied = [
  "@mermaid-js/tiny",
  "cldr-annotations-full",
  "emojibase-data",
  "pdfjs-dist",
  "vite",
];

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
        for (const folder of packagesOf(moduleIds)) folders.add(folder);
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
          writeFileSync(resolve(outDir, "licenses.txt"), noticesOf(folders));
        },
      },
    },
  };
}
