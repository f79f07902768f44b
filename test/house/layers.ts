/** The layers and the engine's boundary (docs/architecture.md). Type imports count. */
import { importsOf, resolve, sharedApp, type Sources, testFile } from "./imports.ts";

const within = (parent: string, folders: string): string[] =>
  folders.split(/\s+/).map((folder) => `${parent}/${folder}`);

/** A folder imports only from those listed before it, which also rules out cycles. */
const order: readonly string[] = [
  ...within("client/src", "language platform storage transport"),
  ...within(
    "client/src/engine",
    "api crypto core invites relays devices members peers blobs receipts keys spaces",
  ),
  "client/src/engine",
  ...within(
    "client/src/model",
    "text places settings metadata files note chat content search mentions tasks lists events reminders calls history suggestions crossings export import backup",
  ),
  ...within(
    "client/src/runtime",
    `api rules messages search catalog backfill people outbox files bridge comments notes history comparison mentions tasks
     unread notifications push chat moderation erasure conversations lock backup export import lists events reminders calls audiences
     departure profiles documents`,
  ),
  "client/src/runtime",
  ...within("client/src", "node sdk ui"),
  ...within(
    "client/src/views",
    `common calls reminders unread channels files safety events lists chat invites notes comments history mentions tasks agenda devices
     presence lock import export sync settings spaces find`,
  ),
  ...within("client/src", "lab worker headless app main.tsx"),
  ...within(
    "server/src",
    "base limits net blobs store bus sync yjs push http https admin backups service serve.ts main.ts",
  ),
];

/** Imports that the order alone would allow. */
const boundaries: readonly (readonly [from: RegExp, to: RegExp, reason: string])[] = [
  [/^client\/src\/model\//, /^(react|lucide)/, "the model does not use React"],
  [/^client\/src\/model\//, /^client\/src\/engine\/(?!api\/)/, "the model has no state"],
  [
    /^client\/src\/ui\//,
    /^client\/src\/(engine|runtime|storage|transport)\//,
    "ui knows no spaces",
  ],
  [
    /^client\/src\/views\//,
    /^client\/src\/((engine|runtime)\/(?!api\/|.*api\.ts$|(engine|space)\.ts$)|storage\/|transport\/)/,
    "views reach the engine and its features through their APIs",
  ],
  [
    /^server\/src\/(sync\/|yjs\/|http\/|serve\.ts)/,
    /^server\/src\/(store\/(sqlite|postgres)|bus\/redis)/,
    "adapters are passed in by an entry point",
  ],
];

/** A feature's API lies below the services of all features, and its entry files lie above them. */
const layerOf = (path: string): string =>
  path
    .replace(/^(client\/src\/runtime)\/\w+\/([\w-]+-)?api\.ts$/, "$1/api")
    .replace(/^(client\/src\/runtime)\/\w+\/(feature|leader)\.ts$/, "$1");

const rankOf = (path: string): number =>
  order.findIndex((layer) => `${layerOf(path)}/`.startsWith(`${layer}/`));

/** The engine's folder, the layers below it, and its part of `shared`. */
const isEngine = (path: string): boolean =>
  path.startsWith("shared/")
    ? !sharedApp.test(path)
    : rankOf(path) <= order.indexOf("client/src/engine");

/** One line for each file outside the layers and each import against their direction. */
export function layerViolations(sources: Sources): string[] {
  return [...sources].flatMap(([path, text]) => {
    if (testFile.test(path)) return [];
    // imports.ts checks the order of the folders in shared/.
    if (rankOf(path) < 0 && !path.startsWith("shared/")) return [`${path} is in no layer`];
    return importsOf(text).flatMap(({ specifier, typeOnly }) => {
      const reason = reasonAgainst(path, specifier);
      const what = typeOnly ? `type ${specifier}` : specifier;
      return reason === undefined ? [] : [`${path} imports ${what}: ${reason}`];
    });
  });
}

function reasonAgainst(path: string, specifier: string): string | undefined {
  // The bundler replaces this with a URL string. No code or type is imported.
  if (specifier.endsWith("?worker&url")) return undefined;
  const target = resolve(path, specifier) ?? specifier;
  // Imports between packages are checked in imports.ts.
  const isSamePackage = target.split("/")[0] === path.split("/")[0];
  if (isSamePackage && rankOf(target) > rankOf(path)) return "it is in a higher layer";
  if (isEngine(path) && (sharedApp.test(target) || /^(react|@tiptap\/)/.test(target)))
    return "the engine does not know chat or notes";
  return boundaries.find(([from, to]) => from.test(path) && to.test(target))?.[2];
}
