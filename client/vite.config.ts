/**
 * The client's build. All assets are content-hashed and served by the relay. Nothing is inlined as
 * a `data:` URL or script, which the content security policy would block.
 */
import { hash } from "node:crypto";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import react from "@vitejs/plugin-react";
import { defineConfig, type Plugin } from "vite";
import { type ManifestOptions, VitePWA } from "vite-plugin-pwa";
import { classicFirstLoad } from "./classic-first-load.ts";
import { invitedPage, invitedPageName } from "./invited-page.ts";
import { licensePlugins } from "./licenses.ts";
import manifest from "./package.json" with { type: "json" };
import { packSmallFiles } from "./offline-pack.ts";
import { pdfPage } from "./pdf-page.ts";
import { katexWithinPolicy, mermaidPage } from "./renderers.ts";
import { membersText } from "./translation/members-text.ts";
import { translation } from "./translation/plugin.ts";
import { reactAriaLanguage } from "./translation/react-aria.ts";

const icon = (size: number, purpose: "any" | "maskable" = "any") => ({
  src: `/icon-${purpose === "maskable" ? "maskable-" : ""}${size}.png`,
  sizes: `${size}x${size}`,
  type: "image/png",
  purpose,
});

const webManifest: Partial<ManifestOptions> = {
  id: "/",
  name: "Skein",
  short_name: "Skein",
  description: "Notes and group chat that live on your devices",
  start_url: "/",
  scope: "/",
  display: "standalone",
  theme_color: "#00605c",
  background_color: "#f4f7f7",
  share_target: {
    action: "/share",
    method: "POST",
    enctype: "multipart/form-data",
    params: {
      title: "title",
      text: "text",
      url: "url",
      files: [{ name: "files", accept: ["*/*"] }],
    },
  },
  icons: [
    icon(192),
    icon(512),
    icon(512, "maskable"),
    { src: "/icon.svg", sizes: "any", type: "image/svg+xml" },
  ],
};

/** The emoji picker's names and groups, in the folders where frimousse looks for them. */
function emojiData(): Plugin {
  const require = createRequire(import.meta.url);
  const files = {
    "emoji/en/data.json": require.resolve("emojibase-data/en/data.json"),
    "emoji/en/messages.json": require.resolve("emojibase-data/en/messages.json"),
  };
  return {
    name: "emoji-data",
    generateBundle() {
      for (const [fileName, path] of Object.entries(files)) {
        this.emitFile({ type: "asset", fileName, source: readFileSync(path) });
      }
    },
    configureServer({ middlewares }) {
      for (const [fileName, path] of Object.entries(files)) {
        middlewares.use(`/${fileName}`, (_, response) => {
          response.setHeader("Content-Type", "application/json").end(readFileSync(path));
        });
      }
    },
  };
}

const licenses = licensePlugins();

let outDir = "";

/** During a rolling upgrade another relay may answer with another version's page. The worker must not cache that. */
function withIntegrity<Entry extends { readonly url: string }>(entry: Entry): Entry {
  if (entry.url !== "index.html" && entry.url !== invitedPageName) return entry;
  const page = readFileSync(resolve(outDir, entry.url));
  return { ...entry, integrity: `sha256-${hash("sha256", page, "base64")}` };
}

export default defineConfig({
  root: import.meta.dirname,
  define: { "import.meta.env.SKEIN_VERSION": JSON.stringify(manifest.version) },
  build: {
    // The first versions with `light-dark()`. Native Ed25519 followed soon after.
    target: ["chrome123", "firefox128", "safari17.5"],
    assetsInlineLimit: 0,
    modulePreload: {
      polyfill: false,
      // `import()` fetches the chunk itself. Naming every chunk twice would add 2 KB to the first load.
      resolveDependencies: (file, dependencies) => dependencies.filter((each) => each !== file),
    },
    // For test/house/bundle.test.ts, which checks the size of the first load.
    manifest: true,
    // The engines and the encoding detector are larger than Vite's default and are loaded lazily.
    chunkSizeWarningLimit: 1_500,
    rolldownOptions: {
      // Otherwise the editor would import its parent view, and all dialogs, for the code they share.
      experimental: { chunkOptimization: { avoidRedundantChunkLoads: false } },
      output: {
        codeSplitting: {
          groups: [
            // A separate chunk, so that it stays cached when the app changes.
            { name: "react", test: /node_modules[\\/](?:react|react-dom|scheduler)[\\/]/ },
            // The rest of the first load is one file, which loads and runs faster than forty small
            // ones. The entry stays separate, because the page refers to it.
            { name: "shell", tags: ["$initial"], test: /^(?!.*(?:index\.html|main\.tsx))/ },
            // An icon that two chunks share would get its own file, or make one load the other.
            { name: "icons", test: /node_modules[\\/]lucide-react[\\/]/ },
            // Yjs, with the modules that define a note's text structure.
            {
              name: "yjs",
              test: /node_modules[\\/](?:yjs|lib0|y-protocols)[\\/]|content[\\/]plain-text\.ts$|note[\\/](?:lines|comment-places)\.ts$/,
            },
            // Their own chunks, so that dialogs do not load the editor, nor avatars all dialogs.
            {
              name: "note-parts",
              test: /ui[\\/]pick-files\.ts$|note[\\/](?:link|mention)-address\.ts$|catalog[\\/]note-view\.ts$/,
            },
            { name: "avatars", test: /profiles[\\/](?:profiles|picture-key)\.ts$/ },
            // The note schema, with the editor engine that it needs.
            {
              name: "note-kit",
              test: /(?:model[\\/]note|notes[\\/]editor)[\\/](?:attributes|emphasis|paste-slices|links|note-kit|quiet-binding|undo-selection|use-editor-state|choose-files|normalize-html|undo-selection|place)\.ts$/,
            },
            // Loaded with the first menu, dialog or tooltip, and shared by all of them.
            {
              name: "aria",
              test: /node_modules[\\/](?:react-aria|react-stately|@internationalized)|client[\\/]src[\\/]ui[\\/](?:dialog|field|popovers|tips)\.tsx$/,
            },
            // Code that a first session needs within seconds, in one file per task. The overhead of
            // a hundred small files would exceed the cost of their code.
            { name: "first-minute", test: /app[\\/]onboarding\.tsx$/ },
            { name: "news", test: /unread[\\/]channel-news\.ts$/ },
            {
              name: "catalog",
              test: /catalog[\\/](?:catalog-engine|automerge-wasm)\.ts$|shared[\\/]src[\\/]catalog[\\/]catalog\.ts$/,
            },
            { name: "note", test: /runtime[\\/]notes[\\/]note\.ts$|spaces[\\/]welcome-note\.ts$/ },
            {
              name: "leading",
              test: /(?:engine|runtime)[\\/](?:\w+[\\/])?(?:leader|notifier|browser-notifications|member-actions|outbox)\.ts$/,
            },
            // These appear before any panel or dialog, and would load those for the code they share.
            { name: "lock-screen", test: /lock[\\/]lock-screen\.tsx$/ },
            { name: "home", test: /spaces[\\/]home\.tsx$/ },
            { name: "message-files", test: /files[\\/]message-files\.tsx$/ },
            { name: "chat-parts", test: /chat[\\/](?:composer-parts\.ts|message-gestures\.tsx)$/ },
            { name: "problem-lines", test: /spaces[\\/]problem-lines\.ts$/ },
            {
              name: "panels",
              test: /app[\\/]side-content\.tsx$|spaces-popover\.tsx$/,
            },
            // The chat list shares this with the palette, and must not wait for all dialogs.
            { name: "space-filter", test: /unread[\\/]space-filter\.tsx$/ },
            { name: "dialogs", test: /app[\\/]dialogs\.tsx$/ },
          ],
        },
      },
    },
  },
  worker: {
    format: "es",
    plugins: () => [licenses.collect],
    // libheif requires these only when it runs in Node.
    rolldownOptions: { external: ["crypto", "fs", "path"] },
  },
  plugins: [
    translation(),
    membersText(),
    reactAriaLanguage(),
    emojiData(),
    katexWithinPolicy(),
    mermaidPage(),
    pdfPage(),
    react(),
    classicFirstLoad(),
    invitedPage(webManifest),
    licenses.collect,
    licenses.write,
    VitePWA({
      // A custom service worker, into which the list of files to cache is injected.
      strategies: "injectManifest",
      srcDir: "src/worker",
      filename: "service-worker.ts",
      // The app registers it (src/views/common/updates.ts), through its Trusted Types policy.
      injectRegister: false,
      manifest: webManifest,
      includeManifestIcons: false,
      injectManifest: {
        rollupFormat: "iife",
        buildPlugins: { vite: [licenses.collect] },
        manifestTransforms: [
          (entries) => ({ manifest: packSmallFiles(outDir, entries.map(withIntegrity)) }),
        ],
        globPatterns: ["**/*.{html,js,css,svg,png,wasm,woff2}", "{emoji,assets}/**/*.json"],
        // The WebAssembly is over a megabyte. The service worker caches it when the page is idle.
        maximumFileSizeToCacheInBytes: 8_000_000,
      },
      integration: {
        configureOptions({ root, build }) {
          outDir = resolve(root, build.outDir);
        },
        configureCustomSWViteBuild(config) {
          config.logLevel = "warn";
        },
      },
    }),
  ],
});
