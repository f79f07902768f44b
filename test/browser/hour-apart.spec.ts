/**
 * Three tabs on two disconnected devices edit one note. They run as many editor commands as people
 * would in an hour.
 */
import { expect } from "@playwright/test";
import type { Editor, JSONContent } from "@tiptap/core";
import { type DeviceTab, openTab } from "./harness/device.ts";
import { pairUp } from "./harness/people.ts";
import { RelayProcess } from "./harness/relay-process.ts";
import { test } from "./harness/test.ts";

let relay: RelayProcess;
test.beforeAll(async () => {
  relay = await RelayProcess.start();
});
test.afterAll(() => relay.remove());

/**
 * Each word starts with its writer's letter. The initial note has one set of blocks for each writer
 * to rearrange.
 */
const writers = [
  { letter: "p", begun: "ants" },
  { letter: "q", begun: "bees" },
  { letter: "r", begun: "moths" },
] as const;
const commandsEach = 750;

test("an hour of offline edits to every block type by three writers merges without duplicates, and undo affects only the writer's own", async ({
  browser,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  await ana.tab.newNote("Harvest");
  const begun = await ana.tab.editor.evaluate(
    begin,
    writers.flatMap((writer) => blocks(writer.begun)),
  );
  const second = await openTab(ana.context, ana.tab.page.url());
  await ben.tab.openNote("Harvest");
  const tabs = [ana.tab, second, ben.tab];
  for (const { editor } of tabs) await expect.poll(() => editor.evaluate(lines)).toEqual(begun);

  for (const tab of [ana.tab, ben.tab]) await switchOffline(tab);
  for (const tab of [ana.tab, ben.tab]) await expect(tab.syncPill).toHaveText(/^Offline/);
  const written = await Promise.all(
    writers.map(({ letter, begun: mine }, at) =>
      (tabs[at] ?? ben.tab).editor.evaluate(write, {
        ...{ letter, mine, own: blocks(`${letter}0`), commands: commandsEach },
      }),
    ),
  );
  expect(written.reduce((sum, { changes }) => sum + changes, 0)).toBeGreaterThan(2_000);
  const said = written.map(({ words }) => words);
  for (const tab of [ana.tab, ben.tab]) await switchOffline(tab);

  const agreeOn = async (words: readonly string[]) => {
    for (const { editor } of tabs) {
      const there = async () => wordsIn(await editor.evaluate(lines));
      await expect.poll(there).toEqual(words.toSorted());
    }
    // Text may still be moving to the second half of a line that another writer split.
    await expect(async () => {
      const [shown, ...others] = await Promise.all(tabs.map(({ editor }) => editor.evaluate(note)));
      for (const other of others) expect(other).toEqual(shown);
    }).toPass({ timeout: 10_000 });
  };
  await agreeOn(said.flat());
  for (const [at, { editor }] of tabs.entries()) {
    await editor.evaluate(undoAll);
    await agreeOn(said.slice(at + 1).flat());
  }
  expect(await ben.tab.editor.evaluate(lines)).toEqual(begun);
});

/** Toggles offline mode. */
async function switchOffline(tab: DeviceTab): Promise<void> {
  await tab.openOutbox();
  await tab.page.getByRole("switch", { name: "Work offline" }).press("Space");
}

/** The words that all three writers typed, regardless of position. */
const wordsIn = (all: readonly string[]): string[] =>
  all.flatMap((line) => line.match(/[pqr]\d+/gu) ?? []).toSorted();

/** One block of each type that a note supports. */
function blocks(words: string): JSONContent[] {
  const node = (type: string, content?: JSONContent[], attrs = {}): JSONContent => ({
    ...{ type, attrs },
    ...(content && { content }),
  });
  const text = (more = ""): JSONContent[] => [{ type: "text", text: `${words}${more} ` }];
  const line = (more?: string) => node("paragraph", text(more));
  const cells = (type: string) => node("tableRow", [node(type, [line()]), node(type, [line()])]);
  return [
    line(" in a line"),
    node("heading", text(), { level: 2 }),
    node("bulletList", [
      node("listItem", [line(), node("orderedList", [node("listItem", [line()])])]),
      node("listItem", [line()]),
    ]),
    node("taskList", [node("taskItem", [line()], { checked: true }), node("taskItem", [line()])]),
    node("blockquote", [line()]),
    node("codeBlock", text(), { language: "js" }),
    node("callout", [line()], { kind: "tip" }),
    node("details", [node("detailsSummary", text()), node("detailsContent", [line(), line()])]),
    node("table", [cells("tableHeader"), cells("tableCell")]),
    node("file", undefined, { file: "00", name: "bees.png" }),
    node("paragraph", [
      ...text(),
      node("noteLink", undefined, { note: "00000000000000aa", title: "Bees" }),
    ]),
    node("horizontalRule"),
  ];
}

// These run in the page.

interface WithEditor {
  readonly editor: Editor;
}

/** The text of every non-empty line. */
function lines(element: Element): string[] {
  const found: string[] = [];
  (element as unknown as WithEditor).editor.state.doc.descendants(
    ({ isTextblock, textContent }) => {
      if (isTextblock && textContent !== "") found.push(textContent);
    },
  );
  return found;
}

/** Sets the initial content, outside the undo history. */
function begin(element: Element, content: JSONContent[]): string[] {
  const { editor } = element as unknown as WithEditor;
  editor.commands.insertContentAt(0, content);
  const undoing = editor.state.plugins.find(
    (plugin) => "undoManager" in (plugin.getState(editor.state) ?? {}),
  );
  const undone = undoing?.getState(editor.state) as { undoManager: { clear(): void } } | undefined;
  undone?.undoManager.clear();
  const found: string[] = [];
  editor.state.doc.descendants(({ isTextblock, textContent }) => {
    if (isTextblock && textContent !== "") found.push(textContent);
  });
  return found;
}

const note = (element: Element): unknown => (element as unknown as WithEditor).editor.getJSON();

function undoAll(element: Element): void {
  const { editor } = element as unknown as WithEditor;
  while (editor.commands.undo());
}

interface Writing {
  readonly letter: string;
  /** The text that marks the lines that only this writer rearranges. */
  readonly mine: string;
  readonly own: readonly JSONContent[];
  readonly commands: number;
}

interface Written {
  /** The words that remain at the end. */
  readonly words: readonly string[];
  /** The number of local changes to the Yjs document. */
  readonly changes: number;
}

/**
 * Inserts words between existing words in any line. Each block is converted, moved or deleted by
 * only one writer, while the others type in it.
 */
async function write(element: Element, { letter, mine, own, commands }: Writing): Promise<Written> {
  const { editor } = element as unknown as WithEditor;
  let state = letter.charCodeAt(0);
  const dice = (sides: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * sides);
  };
  const isMine = (text: string): boolean => text.includes(mine) || text.includes(`${letter}0`);
  const someLine = (isAllowed: (text: string) => boolean) => {
    const found: { readonly from: number; readonly to: number; readonly gaps: number[] }[] = [];
    editor.state.doc.descendants(({ isTextblock, textContent: text, content }, at) => {
      if (!isTextblock || !isAllowed(text)) return !isTextblock;
      const gaps = [0, ...[...text.matchAll(/ /gu)].map(({ index }) => index + 1)];
      found.push({ from: at + 1, to: at + 1 + content.size, gaps });
      return false;
    });
    const line = found[dice(found.length)];
    if (line === undefined) throw new Error("all lines are gone");
    return { ...line, gap: line.from + (line.gaps[dice(line.gaps.length)] ?? 0) };
  };
  /** The start position of a top-level block. */
  const someBlock = (isAllowed: (text: string) => boolean): number | undefined => {
    const found: number[] = [];
    editor.state.doc.forEach(({ textContent }, at) => {
      if (isAllowed(textContent)) found.push(at);
    });
    return found[dice(found.length)];
  };
  const rearrange: readonly (() => void)[] = [
    () => {
      editor.commands.insertContentAt(someBlock(() => true) ?? 0, own[dice(own.length)] ?? []);
    },
    () => editor.chain().setTextSelection(someLine(isMine).gap).splitBlock().run(),
    () => editor.chain().setTextSelection(someLine(isMine)).toggleBold().run(),
    () => {
      editor.commands.setTextSelection(someLine(isMine).from);
      if (editor.isActive("table")) editor.commands.addRowAfter();
      else if (editor.isActive("callout")) editor.commands.setCallout("warning");
      else if (editor.isActive("taskItem"))
        editor.commands.updateAttributes("taskItem", { checked: dice(2) === 0 });
      else if (editor.isActive("heading")) editor.commands.setParagraph();
      else if (editor.isActive("paragraph")) editor.commands.toggleBulletList();
    },
    () => {
      editor.commands.setTextSelection(someLine(isMine).from);
      const key = dice(2) === 0 ? "ArrowUp" : "ArrowDown";
      const pressed = { key, altKey: true, shiftKey: true, bubbles: true, cancelable: true };
      editor.view.dom.dispatchEvent(new KeyboardEvent("keydown", pressed));
    },
    () => {
      // Skips blocks with typed words, because deleting those would be an intentional loss.
      // If one tab deleted shared text while the other typed in it, their device would have replaced
      // that text, and its words or the third writer's would become a suggestion.
      const mayGo = (text: string): boolean =>
        letter === "r" ? isMine(text) : isMine(text) && !text.includes(mine);
      const at = someBlock((text) => mayGo(text) && !/[pqr]\d/u.test(text.replaceAll(letter, "")));
      const node = at === undefined ? null : editor.state.doc.nodeAt(at);
      if (at !== undefined && node)
        editor.commands.deleteRange({ from: at, to: at + node.nodeSize });
    },
  ];
  let changes = 0;
  const count = (_: unknown, __: unknown, ___: unknown, { local }: { readonly local: boolean }) => {
    if (local) changes++;
  };
  interface Undoing {
    readonly undoManager: { readonly doc: { on(what: "update", run: typeof count): void } };
  }
  for (const plugin of editor.state.plugins) {
    const undoing = (plugin.getState(editor.state) ?? {}) as Partial<Undoing>;
    undoing.undoManager?.doc.on("update", count);
  }
  for (let command = 0; command < commands; command++) {
    // Users cannot type in a collapsed block.
    const folded = '[data-type="details"] > [aria-expanded="false"]';
    for (const toggle of element.querySelectorAll<HTMLElement>(folded)) toggle.click();
    if (command % 10 === 0) rearrange[(command / 10) % rearrange.length]?.();
    else {
      const text = `${letter}${command} `;
      editor.commands.insertContentAt(someLine(() => true).gap, { type: "text", text });
    }
    // Pauses as a user would, which lets the edits be written to the log.
    if (command % 100 === 99) await new Promise((done) => setTimeout(done, 100));
  }
  const said: string[] = [];
  editor.state.doc.descendants(({ isText, text = "" }) => {
    if (isText) said.push(...(text.match(/[pqr]\d+/gu) ?? []));
  });
  return { words: said.filter((word) => word.startsWith(letter)), changes };
}
