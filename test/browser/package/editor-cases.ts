/** The projects of test/examples, with the installed package and their own editors from npm. */
import { existsSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, type Locator, type Page } from "@playwright/test";
import { readManifest, toolPath } from "../../../scripts/workspace.ts";
import { UserCommand } from "../../support/command.ts";
import { test } from "../harness/test.ts";
import { editorExamples } from "./doc-examples.ts";
import { fragmentCase } from "./fragment-case.ts";
import { connectionsOf, ExampleSite } from "./example-site.ts";

/** Copies an example out of the checkout, installs the package in it and returns its folder. */
type InstallExample = (name: string) => Promise<string>;

const editorIn = (page: Page, parent = "#editor"): Locator =>
  page.locator(`${parent} [contenteditable=true]`);

async function append(editor: Locator, text: string): Promise<void> {
  await editor.click();
  await editor.press("ControlOrMeta+End");
  await editor.pressSequentially(text);
}

/** Ignores the names on other members' cursors. */
async function expectLines(editor: Locator, ...lines: string[]): Promise<void> {
  const read = (element: Element): string[] => {
    const copy = element.cloneNode(true) as Element;
    for (const cursor of copy.querySelectorAll("[contenteditable=false]")) cursor.remove();
    return [...copy.children].map((line) => line.textContent);
  };
  await expect.poll(() => editor.evaluate(read)).toEqual(lines);
}

const expectStatus = (page: Page, text: string | RegExp): Promise<void> =>
  expect(page.locator("#status")).toHaveText(text);

export function codeMirrorCases(install: InstallExample): void {
  let project = "";
  test.beforeAll(async () => {
    project = await install("codemirror");
  });

  test("under `vite dev`, an example of under 60 lines lets two browsers edit with shared cursors", async ({
    browser,
  }) => {
    const files = ["main.js", "index.html"].map((file) =>
      readFileSync(join(project, file), "utf8"),
    );
    // If the example changes, that of 0.6.0 needs a run of its own.
    expect(files).toEqual([editorExamples.main, editorExamples.page]);
    const { dependencies } = readManifest(project);
    const named = /\.tgz (.*)/.exec(editorExamples.install)?.[1]?.split(" ") ?? [];
    expect(
      Object.keys(dependencies ?? {})
        .concat("vite")
        .toSorted(),
    ).toEqual(named.concat("skein").toSorted());
    expect(files.join("").split("\n").length).toBeLessThan(60);
    await using site = await ExampleSite.start(project);
    await site.serve("dev");
    const ana = await site.visit(browser, "Anastasia");
    await append(editorIn(ana), "Kitchen");
    await expectStatus(ana, "connected, changes: sent");

    const ben = await site.visit(browser, "Benedict", await site.invite(ana));
    await expectLines(editorIn(ben), "Kitchen");
    await expect(ben.locator(".cm-ySelectionInfo")).toHaveText("Anastasia");
    await append(editorIn(ben), "\n");
    await ben.keyboard.insertText("Conservatory");
    await expectLines(editorIn(ana), "Kitchen", "Conservatory");
    await expect(ana.locator(".cm-ySelectionInfo")).toHaveText("Benedict");
    await expectStatus(ben, "connected, changes: delivered");
    await ben.goto("about:blank");
    await expect(ana.locator(".cm-ySelectionInfo")).toHaveCount(0);

    const stored = await site.relay.everything();
    const secrets = ["Conservatory", "floor plan", "Studio", "Anastasia", "Benedict"];
    expect(secrets.filter((text) => stored.includes(text))).toEqual([]);
    expect(site.problems).toEqual([]);

    await test.step("leaving the page asks for confirmation only if unsaved edits do not fit in the backup", async () => {
      const dialogs: string[] = [];
      ana.on("dialog", (dialog) => dialogs.push(dialog.type()));
      await ana.route("**/main.js", async (route) => {
        const response = await route.fetch();
        const body = `${await response.text()}\nglobalThis.provider = provider;`;
        await route.fulfill({ response, body });
      });
      await ana.reload();
      for (const [length, expected] of [
        [10, []],
        [6_000_000, ["beforeunload"]],
      ] as const) {
        await editorIn(ana).click();
        await ana.evaluate("provider.disconnect()");
        await ana.evaluate(`provider.doc.getText("other").insert(0, "x".repeat(${length}))`);
        await ana.reload();
        expect(dialogs).toEqual(expected);
      }
    });

    const unlisted = await site.visit(browser, "Cy", site.origin.replace("127.0.0.1", "localhost"));
    await unlisted.getByRole("button", { name: "Invite" }).click();
    await expect(unlisted.getByRole("alert")).toContainText("SKEIN_APP_ORIGINS");
  });

  test("a build without Automerge shares a socket between tabs and works without the relay", async ({
    browser,
  }) => {
    await using site = await ExampleSite.start(project);
    await site.serve("build");
    expect(existsSync(join(project, "node_modules/@automerge"))).toBe(false);
    // A copy of Automerge would add megabytes.
    const sizeOf = (pattern: string): number =>
      Buffer.concat(globSync(join(project, pattern)).map((file) => readFileSync(file))).length;
    // This code loads only when a video is attached.
    const video = sizeOf("dist/assets/video-*");
    expect(video).toBeLessThan(450_000);
    expect(sizeOf("dist/assets/*") - video).toBeLessThan(1_500_000);
    const firstTab = await site.visit(browser, "Ana");
    const ben = await site.visit(browser, "Ben", await site.invite(firstTab));
    const requests: string[] = [];
    firstTab.context().on("request", (request) => requests.push(request.url()));
    const ana = await site.openTab(firstTab.context());

    await test.step("a second tab uses the first one's socket, then takes over", async () => {
      await append(editorIn(ana), "one");
      for (const page of [firstTab, ben]) await expectLines(editorIn(page), "one");
      await expectStatus(ana, "connected, changes: delivered");
      await expect(ben.locator(".cm-ySelectionInfo")).toHaveText("Ana");
      expect(await connectionsOf(firstTab)).toMatchObject({ sockets: 1 });
      expect(await connectionsOf(ana)).toEqual({ sockets: 0, peers: 0 });
      await append(editorIn(firstTab), " tw");
      await firstTab.close();
      await expectLines(editorIn(ana), "one tw");
      await append(editorIn(ana), "o");
      await expectLines(editorIn(ben), "one two");
      await expect.poll(() => connectionsOf(ana)).toEqual({ sockets: 1, peers: 1 });
    });

    await test.step("the browsers continue peer to peer", async () => {
      await site.relay.down();
      await append(editorIn(ben), " three");
      await expectLines(editorIn(ana), "one two three");
    });

    await test.step("edits survive a reload without any connection", async () => {
      for (const page of [ana, ben]) await page.reload();
      await expectLines(editorIn(ben), "one two three");
      await append(editorIn(ben), " four");
      await expectStatus(ben, /^(connecting|disconnected), changes: waiting$/);
      await ben.reload();
      await expectLines(editorIn(ben), "one two three four");
      await expectStatus(ben, /changes: waiting$/);
    });

    await test.step("a keystroke just before a reload is not lost", async () => {
      await append(editorIn(ben), " five");
      await ben.evaluate(() => addEventListener("input", () => location.reload()));
      await Promise.all([ben.waitForEvent("load"), ben.keyboard.insertText("!")]);
      await expectLines(editorIn(ben), "one two three four five!");
      await expectLines(editorIn(ana), "one two three");
    });

    await site.relay.up();
    await expectLines(editorIn(ana), "one two three four five!");
    await expectStatus(ben, "connected, changes: delivered");
    expect(requests.filter((url) => /automerge|\.wasm/.test(url))).toEqual([]);
    expect(site.problems).toEqual([]);
  });
}

export function bindingCases(install: InstallExample): void {
  let project = "";
  test.beforeAll(async () => {
    project = await install("bindings");
  });

  // StrictMode repeats effects only in development, and the two modes load WebAssembly differently.
  for (const mode of ["dev", "build"] as const) {
    test(`under \`vite ${mode}\`, two browsers and a Node program share documents`, async ({
      browser,
    }) => {
      await using site = await ExampleSite.start(project);
      await site.serve(mode);
      const ana = await site.visit(browser, "Ana");
      await expectBoard(ana, "", "0 votes for nothing");
      const link = await site.invite(ana);
      const ben = await site.visit(browser, "Ben", link);

      for (const parent of ["#tiptap", "#lexical"]) {
        const [hers, his] = [editorIn(ana, parent), editorIn(ben, parent)];
        await expectLines(hers, "");
        await append(hers, "Paint");
        await expectLines(his, "Paint");
        await expect(ben.locator(parent).getByText("Ana", { exact: true })).toBeVisible();
        await append(his, " it ");
        await his.press("ControlOrMeta+b");
        await his.pressSequentially("blue");
        await expectLines(hers, "Paint it blue");
        await expect(hers.locator("strong")).toContainText("blue");
        await expect(ana.locator(parent).getByText("Ben", { exact: true })).toBeVisible();
      }

      await ana.getByLabel("Title").fill("Hall");
      await expectBoard(ben, "Hall", "0 votes for nothing");
      await ben.getByLabel("Task").fill("sand");
      await ben.getByRole("button", { name: "Add" }).click();
      await Promise.all(
        [ana, ben].map((page) => page.getByRole("button", { name: "Vote" }).click()),
      );
      for (const page of [ana, ben]) await expectBoard(page, "Hall", "2 votes for sand");

      rmSync(join(project, "bot"), { recursive: true, force: true });
      // The throttle in automerge-repo sets negative timeouts.
      const bot = site.node("--disable-warning=TimeoutNegativeWarning", "bot.js", link);
      expect(JSON.parse(await bot.output())).toEqual({
        brief: "<paragraph>Paint it <bold>blue</bold></paragraph>",
        board: { title: "Hall", tasks: ["sand"], votes: 2 },
      });
      expect(bot.stderr).toBe("");

      const expectDocuments = async (): Promise<void> => {
        await expectLines(editorIn(ana, "#tiptap"), "Paint it blue", "Checked by the bot");
        await expectLines(editorIn(ana, "#lexical"), "Paint it blue");
        await expectBoard(ana, "Checked: Hall", "3 votes for sand, review");
      };
      await expectDocuments();
      await site.relay.down();
      await ana.reload();
      await expectDocuments();
      expect(site.problems).toEqual([]);
    });
  }

  fragmentCase(() => project);

  test("a TypeScript program that passes its own Yjs and Automerge objects to the SDK compiles, and misuse does not", async () => {
    const program = `
      import { Repo } from "@automerge/automerge-repo";
      import * as node from "skein";
      import { openSkein, ProviderError } from "skein/browser";
      import { Awareness } from "y-protocols/awareness";
      import * as Y from "yjs";

      const skein = await openSkein({ data: "typed", name: "Ana", relay: "https://relay.example" });
      const space = await skein.createSpace("Studio");
      const doc = new Y.Doc();
      const provider = space.connect("plan", doc, { awareness: new Awareness(doc) });
      provider.doc satisfies Y.Doc;
      provider.awareness satisfies Awareness;
      provider.on("status", ({ status }) => status satisfies string);
      provider.on("error", (error) => error satisfies ProviderError);
      (await space.invite({ page: location.href })) satisfies string;
      space.connect("board", new Repo().create({ votes: 1 })).doc.doc().votes satisfies number;
      (await node.openSkein({ data: "typed" })).space().connect("plan", doc).doc satisfies Y.Doc;
      // @ts-expect-error
      space.connect("plan", "text");
      provider.on("reload", (other: Y.Doc) => other);
      for (const name of ["status", "connection-close"] as const) provider.on(name, () => {});
      const listen = <Name extends string>(name: Name) => provider.on(name, (_: unknown) => {});
      const forward = (name: string, listener: (event: number) => void) => provider.off(name, listener);
      provider.on satisfies (name: string, listener: (event: never) => void) => void;
      provider satisfies {
        on(name: "sync", listener: (isSynced: boolean) => void): void;
        on(name: "reload", listener: (doc: Y.Doc) => void): void;
      };
      provider.on("deleted", () => {});
      const authors = await space.authors(provider);
      doc.getText().observe(({ transaction }) => authors.ofChange(transaction)?.id);
      // @ts-expect-error
      provider.on("status", (count: number) => count);
      // @ts-expect-error
      provider.waitFor("read");
      // @ts-expect-error
      provider.awareness.unknown;`;
    writeFileSync(join(project, "typed.ts"), program);
    // The options of Vite's TypeScript template.
    const options = ["--noEmit", "--strict", "--skipLibCheck", "--module", "preserve"];
    const words = [process.execPath, toolPath("tsc"), ...options, "typed.ts"];
    expect(await new UserCommand(project, words).output()).toBe("");
  });
}

async function expectBoard(page: Page, title: string, summary: string): Promise<void> {
  await expect(page.locator("#board output")).toHaveText(summary);
  await expect(page.getByLabel("Title")).toHaveValue(title);
}
