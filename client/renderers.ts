/** Build steps for the formula and diagram renderers, which load on demand. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { Plugin } from "vite";

/** Keeps one font format, and sets styles through the CSSOM: the page's policy refuses `style` attributes. */
export function katexWithinPolicy(): Plugin {
  return {
    name: "katex-within-policy",
    enforce: "pre",
    transform: {
      filter: { id: /katex\.(?:css|mjs)$/ },
      handler(code, id) {
        const changed = id.endsWith(".css")
          ? code.replaceAll(/,\s*url\([^)]+\.(?:woff|ttf)\) format\("\w+"\)/g, "")
          : code.replaceAll(
              /node\.setAttribute\(attr, (this\.attributes\[attr\]|value)\);/g,
              'if (attr === "style") node.style.cssText = $1; else $&',
            );
        if (changed === code) throw new Error(`${id} no longer matches this plugin`);
        return changed;
      },
    },
  };
}

/** Runs in the frame. It replies to a diagram's source with standalone SVG. */
const frameScript = `
mermaid.initialize({ startOnLoad: false, securityLevel: "strict", suppressErrorRendering: true });
let count = 0;
addEventListener("message", async ({ data, source, ports: [port] }) => {
  if (source !== parent) return;
  try {
    const { svg } = await mermaid.render("diagram" + count++, data);
    const root = new DOMParser().parseFromString(svg, "text/html").querySelector("svg");
    const box = root.viewBox.baseVal;
    for (const side of ["width", "height"]) if (box?.[side]) root.setAttribute(side, box[side]);
    port.postMessage({ svg: new XMLSerializer().serializeToString(root) });
  } catch (error) {
    const isUnknown = error?.name === "UnknownDiagramError";
    port.postMessage({ error: isUnknown ? "Skein cannot draw this type of diagram." : String(error?.message) });
  }
});`;

/** A script element for a sandboxed page, and the `meta` element that allows only this script. */
export function inlineScript(
  code: string,
  restOfPolicy = "",
): { readonly element: string; readonly policy: string; readonly hash: Buffer } {
  const script = code
    .replaceAll(/<(?=!--|\/?script)/gi, "\\x3C")
    // The HTML parser changes these characters, and with them the hash.
    .replaceAll(/\r\n?/g, "\n")
    .replaceAll("\0", "\\x00");
  const hash = createHash("sha256").update(script).digest();
  const sources = `'sha256-${hash.toString("base64")}'${restOfPolicy}`;
  const policy = `<meta http-equiv="Content-Security-Policy" content="script-src ${sources}">`;
  return { element: `<script>${script}</script>`, policy, hash };
}

/**
 * Emits Mermaid's prebuilt file inside one page, because a sandboxed frame gets no further files from the service
 * worker. The relay sends the page with a sandbox policy (server/src/http/http.ts).
 */
export function mermaidPage(): Plugin {
  const path = createRequire(import.meta.url).resolve("@mermaid-js/tiny/dist/mermaid.tiny.js");
  const { element, policy, hash } = inlineScript(`${readFileSync(path, "utf8")};${frameScript}`);
  const source = `<!doctype html><meta charset="utf-8">${policy}<body>${element}`;
  const fileName = `assets/mermaid-${hash.toString("hex", 0, 4)}.html`;
  return {
    name: "mermaid-page",
    config: () => ({ define: { "import.meta.env.MERMAID_PAGE": JSON.stringify(`/${fileName}`) } }),
    generateBundle() {
      this.emitFile({ type: "asset", fileName, source });
    },
    configureServer({ middlewares }) {
      middlewares.use(`/${fileName}`, (_, response) => {
        response.setHeader("Content-Security-Policy", "sandbox allow-scripts");
        response.setHeader("Content-Type", "text/html").end(source);
      });
    },
  };
}
