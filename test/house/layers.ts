/** The layers and the engine's boundary (docs/architecture.md). Type imports count. */
import { importsOf, resolve, sharedApp, type Sources, testFile } from "./imports.ts";

const within = (parent: string, folders: string): string[] =>
  folders.split(/\s+/).map((folder) => `${parent}/${folder}`);

/** A folder imports only from those listed before it, which also rules out cycles. */
const order: readonly string[] = [
  ...within("client/src", "language platform storage transport"),
  ...within(
    "client/src/model",
    "text places settings metadata files note chat content search mentions tasks events reminders calls history crossings export import backup",
  ),
  ...within(
    "client/src/runtime",
    `api crypto core app-core messages search catalog backfill invites relays devices members outbox peers blobs files receipts
     bridge notes comments history comparison mentions tasks unread push chat moderation erasure conversations keys lock backup export
     import events reminders calls audiences departure profiles spaces documents leader compose`,
  ),
  ...within("client/src", "node sdk ui"),
  ...within(
    "client/src/features",
    `common calls reminders unread channels files safety events chat invites notes comments history mentions tasks agenda devices
     presence lock import export sync settings spaces find`,
  ),
  ...within("client/src", "lab worker headless app main.tsx"),
  ...within(
    "server/src",
    "base limits net blobs store bus sync yjs push http admin serve.ts main.ts",
  ),
];

/** Imports that the order alone would allow. */
const boundaries: readonly (readonly [from: RegExp, to: RegExp, reason: string])[] = [
  [/^client\/src\/model\//, /^(react|lucide)/, "the model does not use React"],
  [/^client\/src\/ui\//, /^client\/src\/(runtime|storage|transport)\//, "ui knows no spaces"],
  [
    /^client\/src\/features\//,
    /^client\/src\/(runtime\/(?!api\/)|storage\/|transport\/)/,
    "views reach the runtime through runtime/api",
  ],
  [
    /^server\/src\/(sync\/|yjs\/|http\/|serve\.ts)/,
    /^server\/src\/(store\/(sqlite|postgres)|bus\/redis)/,
    "adapters are passed in by an entry point",
  ],
];

/** The engine's folders in the runtime, and all that they load in the client. */
const clientEngine: readonly string[] = [
  ...within("client/src", "language/ platform/ storage/ transport/"),
  ...within(
    "client/src/model",
    `backup/ metadata/ settings/blocking.ts settings/notify-settings.ts settings/push-preferences.ts
     settings/decode-push-preferences.ts text/formatting.ts`,
  ),
  ...within(
    "client/src/runtime",
    `crypto/ core/ invites/ relays/ devices/ members/ peers/ blobs/ receipts/ keys/ lock/ spaces/ documents/ leader/
     api/devices.ts api/members.ts api/space-text.ts`,
  ),
];

/** A file of `engine` that is not itself in `app` imports nothing of `app`. */
const engine: readonly RegExp[] = [/^(shared|client)\/src\//];
const app: readonly RegExp[] = [
  sharedApp,
  new RegExp(`^(?!${clientEngine.join("|")})client/src/`),
  /^(react|@tiptap\/)/,
];

/** The engine may name the public types, wherever they are declared in this folder. */
const publicTypes = "client/src/runtime/api/";

const isIn = (patterns: readonly RegExp[], path: string): boolean =>
  patterns.some((pattern) => pattern.test(path));

const rankOf = (path: string): number =>
  order.findIndex((layer) => path === layer || path.startsWith(`${layer}/`));

/** One line for each file outside the layers and each import against their direction. */
export function layerViolations(sources: Sources): string[] {
  return [...sources].flatMap(([path, text]) => {
    if (testFile.test(path)) return [];
    // imports.ts checks the order of the folders in shared/.
    if (rankOf(path) < 0 && !path.startsWith("shared/")) return [`${path} is in no layer`];
    return importsOf(text).flatMap(({ specifier, typeOnly }) => {
      const reason = reasonAgainst(path, specifier, typeOnly);
      const what = typeOnly ? `type ${specifier}` : specifier;
      return reason === undefined ? [] : [`${path} imports ${what}: ${reason}`];
    });
  });
}

function reasonAgainst(path: string, specifier: string, typeOnly: boolean): string | undefined {
  // The bundler replaces this with a URL string. No code or type is imported.
  if (specifier.endsWith("?worker&url")) return undefined;
  const target = resolve(path, specifier) ?? specifier;
  // Imports between packages are checked in imports.ts.
  const isSamePackage = target.split("/")[0] === path.split("/")[0];
  if (isSamePackage && rankOf(target) > rankOf(path)) return "it is in a higher layer";
  const isPublicType = typeOnly && target.startsWith(publicTypes);
  if (isIn(engine, path) && !isIn(app, path) && isIn(app, target) && !isPublicType)
    return "the engine does not know chat or notes";
  return boundaries.find(([from, to]) => from.test(path) && to.test(target))?.[2];
}
