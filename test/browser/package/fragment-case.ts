/** Runs the fragments of docs/editors.md in one page, which supplies the variables that they assume. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "@playwright/test";
import { test } from "../harness/test.ts";
import { editorExamples as examples } from "./doc-examples.ts";
import { ExampleSite } from "./example-site.ts";

/** This fragment shows two devices. */
const [showWords, recover] = examples.recovery.split("\n\n");

const program = `
import wasmUrl from "@automerge/automerge/automerge.wasm?url";
import { initializeWasm, Repo } from "@automerge/automerge-repo/slim";
import { Editor } from "@tiptap/core";
import Collaboration from "@tiptap/extension-collaboration";
import CollaborationCaret from "@tiptap/extension-collaboration-caret";
import StarterKit from "@tiptap/starter-kit";
import { openSkein } from "skein/browser";
import { IndexeddbPersistence } from "y-indexeddb";
import * as Y from "yjs";

const relay = import.meta.env.VITE_RELAY;
const name = "Ana";
const skein = await openSkein({ data: "ana", name, relay });
const space = await skein.createSpace("Studio");
const ben = await openSkein({ data: "ben", name: "Ben" });
const his = await ben.join(await space.invite());
const doc = new Y.Doc();
let provider;

async function readAsBen(name, shared = new Y.Doc()) {
  await space.sync();
  await his.sync();
  const provider = his.connect(name, shared);
  await provider.whenSynced;
  return provider;
}

globalThis.fragments = {
  async migration() {
    const stored = new Y.Doc();
    stored.getText("source").insert(0, "Kitchen");
    await (await new IndexeddbPersistence("floor plan", stored).whenSynced).destroy();
    provider = await (async () => {
      ${examples.migration}
      return provider;
    })();
    return (await readAsBen("floor plan")).doc.getText("source").toString();
  },
  async files() {
    const input = { files: [new File(["Cover"], "cover.txt")] };
    ${examples.files}
    return [file.name, await file.text()];
  },
  async authors() {
    const other = await readAsBen("floor plan");
    const text = doc.getText("source");
    const logged = [];
    const console = { log: (name) => logged.push(name) };
    ${examples.authors}
    logged.length = 0;
    other.doc.getText("source").insert(0, "Big ");
    await new Promise((resolve) => text.observe(resolve));
    return logged;
  },
  async tiptap() {
    ${examples.tiptap}
    new Editor({ element: document.createElement("div"), extensions }).commands.setContent("Paint");
    return (await readAsBen("floor plan")).doc.getXmlFragment("default").toString();
  },
  async lexical() {
    ${examples.lexical}
    const docs = new Map();
    const provider = providerFactory("minutes", docs);
    docs.get("minutes").getText().insert(0, "Agreed");
    provider.connect();
    await provider.waitFor("sent");
    return (await readAsBen("minutes")).doc.getText().toString();
  },
  async automerge() {
    await initializeWasm(wasmUrl);
    ${examples.automerge}
    return JSON.stringify((await readAsBen("tasks", new Repo().create())).doc.doc());
  },
  async directory() {
    provider.on("deleted", () => {});
    await ben.close();
    const showList = () => {};
    ${examples.directory}
    stop();
    return [all, await space.documents()].map((list) => list.map(({ name }) => name));
  },
  async recoveryAndRevocation() {
    ${showWords}
    const recovered = await (async () => {
      ${recover}
      await spaces[0].sync();
      const names = spaces.map(({ name }) => name);
      await skein.close();
      return names;
    })();
    await space.sync();
    ${examples.revocation}
    return [recovered, pendingSpaces, (await skein.devices()).map(({ state }) => state)];
  },
};
document.body.append(document.createElement("hr"));
`;

const results = {
  migration: "Kitchen",
  files: ["cover.txt", "Cover"],
  authors: ["Ben"],
  tiptap: "<paragraph>Paint</paragraph>",
  lexical: "Agreed",
  automerge: '{"tasks":[]}',
  directory: [
    ["floor plan", "minutes", "tasks"],
    ["minutes", "tasks"],
  ],
  recoveryAndRevocation: [["Studio"], [], ["online", "revoked"]],
};

/** @param project returns the folder of test/examples/bindings, with the package installed. */
export function fragmentCase(project: () => string): void {
  test("the fragments in docs/editors.md of 0.6.0 run unchanged", async ({ browser }) => {
    const folder = join(project(), "fragments");
    mkdirSync(folder);
    writeFileSync(
      join(folder, "index.html"),
      '<body><script type="module" src="./main.js"></script>',
    );
    writeFileSync(join(folder, "main.js"), program);
    await using site = await ExampleSite.start(project());
    site.ready = "hr";
    await site.serve("build", "fragments");
    const page = await site.visit(browser, "Ana");
    for (const [name, result] of Object.entries(results))
      await test.step(name, async () =>
        expect(await page.evaluate(`fragments.${name}()`)).toEqual(result),
      );
    expect(site.problems).toEqual([]);
  });
}
