/** Finds the licence notices that must accompany every copy of a package. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { readManifest, root } from "../workspace.ts";

/** Notices outside a package's top folder. The LGPL must be accompanied by the GPL. */
const nestedNotices: Readonly<Record<string, readonly string[]>> = {
  "libheif-js": ["libheif-wasm/LICENSE"],
  "pdfjs-dist": [
    "cmaps/LICENSE",
    "standard_fonts/LICENSE_FOXIT",
    "wasm/LICENSE_JBIG2",
    "wasm/LICENSE_PDFJS_JBIG2",
    "wasm/LICENSE_OPENJPEG",
    "wasm/LICENSE_PDFJS_OPENJPEG",
  ],
};

/** The folders of the packages that a bundle's modules come from. */
export const packagesOf = (moduleIds: readonly string[]): string[] =>
  moduleIds.flatMap(
    (id) => /^[^\0]*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(id)?.[0] ?? [],
  );

/** Skein's notice, and those of the packages in `folders`. */
export const noticesOf = (folders: Iterable<string>): string =>
  [...new Set([noticeOf(root), ...[...folders].map(noticeOf).toSorted()])].join("\n\n");

/** The names of the files in `folder` with its notices. Some packages have them only in the README. */
function noticeFiles(folder: string): string[] {
  const names = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => name);
  const notices = names.filter((name) => /licen[cs]e|copying|notice/i.test(name));
  if (notices.length > 0) return notices;
  return names
    .filter((name) => /^readme/i.test(name))
    .filter((name) => /licen[cs]e|copyright/i.test(readFileSync(join(folder, name), "utf8")));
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
