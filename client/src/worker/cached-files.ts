/** When the service worker caches each file of the app. The build reads this too. */

const languageOfFile = (url: string): string | undefined =>
  /assets\/languages-\w+\/([\w-]+)\//.exec(url)?.[1];

/** Names a file's language, or the PDF reader. A device that has used one keeps it across updates. */
export const keptPartOf = (url: string): string | undefined =>
  languageOfFile(url) ?? /\/pdf-reader-/.exec(url)?.[0];

/** Those, the formula and diagram renderers and the HEIC decoder are cached when first needed. */
export const isOnDemand = (url: string): boolean =>
  /katex|mermaid|heic-worker|libheif/i.test(url) || keptPartOf(url) !== undefined;

export const isDeferred = ({ url }: { readonly url: string }): boolean =>
  isOnDemand(url) ||
  /automerge|\/containers-|\/detect-encoding-|\/(?:read|write)-word-|\.wasm$/.test(url);

/** The pack is a JSON object with the text of each small script and style, by its path. */
export const packPrefix = "assets/offline-pack-";

export const isScriptOrStyle = (url: string): boolean => /^assets\/.+\.(?:js|css)$/.test(url);
