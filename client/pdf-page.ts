/**
 * Builds the PDF reader's frame as one page, with pdf.js, its worker and its data, because a sandboxed frame gets no
 * further files from the service worker. The relay sends it with a sandbox policy (server/src/http/http.ts).
 */
import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build, type Plugin, type Rolldown } from "vite";
import { inlineScript } from "./renderers.ts";

const library = join(import.meta.dirname, "node_modules/pdfjs-dist");
const frame = join(import.meta.dirname, "src/views/files/pdf/frame");

/** The system supplies the other standard fonts. The engine for a PDF's scripts is left out on purpose. */
const dataFiles = [
  "cmaps/*.bcmap",
  "standard_fonts/Foxit{Symbol,Dingbats}.pfb",
  "wasm/{jbig2,openjpeg}.wasm",
];

async function buildPage(): Promise<string> {
  const [{ output }] = (await build({
    configFile: false,
    logLevel: "error",
    root: import.meta.dirname,
    publicDir: false,
    build: { write: false, lib: { entry: `${frame}.ts`, formats: ["iife"], name: "frame" } },
  })) as [Rolldown.RolldownOutput];
  const styles = [join(library, "legacy/web/pdf_viewer.css"), `${frame}.css`]
    .map((path) => readFileSync(path, "utf8"))
    .join("")
    // These are the icons of editing tools.
    .replaceAll(/url\("?images\/[^)]+\)/g, "none");
  const data = globSync(dataFiles, { cwd: library }).map((path) => {
    const bytes = readFileSync(join(library, path), "base64");
    return `<script type="text/plain" id="${basename(path)}">${bytes}</script>`;
  });
  const { policy, element } = inlineScript(output[0].code, " 'wasm-unsafe-eval'; worker-src blob:");
  const head = `<meta charset="utf-8">${policy}<style>${styles}</style>`;
  return `<!doctype html>${head}<body>${data.join("")}${element}`;
}

export function pdfPage(): Plugin {
  const inputs = [import.meta.filename, `${library}/package.json`, `${frame}.ts`, `${frame}.css`];
  const digest = hash("sha256", inputs.map((path) => readFileSync(path, "utf8")).join(""));
  const fileName = `assets/pdf-reader-${digest.slice(0, 8)}.html`;
  return {
    name: "pdf-page",
    config: () => ({ define: { "import.meta.env.PDF_PAGE": JSON.stringify(`/${fileName}`) } }),
    async generateBundle() {
      this.emitFile({ type: "asset", fileName, source: await buildPage() });
    },
    configureServer({ middlewares }) {
      let page: Promise<string> | undefined;
      middlewares.use(`/${fileName}`, (_, response, fail) => {
        response.setHeader("Content-Security-Policy", "sandbox allow-scripts");
        response.setHeader("Content-Type", "text/html");
        (page ??= buildPage()).then((source) => response.end(source), fail);
      });
    },
  };
}
