/** Draws formulas. The service worker caches files with "katex" in their name on first use, not at install. */
import katex from "katex";
import "katex/contrib/mhchem";
import "katex/dist/katex.css";

// Load all fonts now, so that formulas written offline have theirs.
for (const font of document.fonts) if (font.family.includes("KaTeX")) font.load().catch(() => {});

/** Throws for invalid TeX. Commands that link, load or style are not trusted. */
export function drawFormula(element: HTMLElement, tex: string, displayMode: boolean): void {
  katex.render(tex, element, { displayMode, strict: "ignore", trust: false, maxSize: 50 });
}
