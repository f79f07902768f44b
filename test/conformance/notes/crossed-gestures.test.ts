/** Two members edit one line in the app's editor while they are apart. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { together } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";
import { createNote, idle, readNote, setOffline } from "../../support/merging/devices.ts";
import { OpenEditor } from "../../support/merging/open-editor.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
  world.relay();
});
afterEach(() => world.end());

type Gesture = (editor: OpenEditor) => Promise<void>;

/** Selects `old`, which follows `before`. */
function select(editor: OpenEditor, before: string, old: string): void {
  const from = editor.text.indexOf(before + old) + before.length;
  editor.select(from, from + old.length);
}

const typesOver =
  (before: string, old: string, text: string): Gesture =>
  (editor) => {
    select(editor, before, old);
    return editor.type(text);
  };

const movesToEnd =
  (text: string): Gesture =>
  async (editor) => {
    select(editor, "", text);
    await editor.cut();
    editor.select(editor.text.length);
    await editor.paste();
  };

const movesAfter =
  (text: string, before: string): Gesture =>
  async (editor) => {
    select(editor, "", text);
    await editor.cut();
    select(editor, before, "");
    await editor.paste();
  };

describe.each([
  { keyMs: 0, keys: "share an update" },
  { keyMs: 450, keys: "each have an update" },
])("when keys $keys", ({ keyMs }) => {
  /** Returns the note's text, followed by the text that accepting each suggestion would give. */
  async function merged(base: string, hers: Gesture, his: Gesture): Promise<readonly string[]> {
    const people = await together(world, "Ana", "Ben");
    const note = await createNote(people[0], base);
    await idle(...people);
    await setOffline(true, ...people);
    for (const [at, gesture] of [hers, his].entries()) {
      const editor = await OpenEditor.open(people[at].space, note);
      editor.keyMs = keyMs;
      await gesture(editor);
      await editor.close();
    }
    await setOffline(false, ...people);
    await idle(...people);
    const outcome = await readNote(people[0], note);
    await idle(...people);
    expect(await readNote(people[1], note)).toEqual(outcome);
    const { text, suggestions } = outcome;
    return [text, ...suggestions.map((each) => text.replace(each.replaced, each.text))];
  }

  it("keeps one replacement of a phrase, and suggests the other", async () => {
    const versions = await merged(
      "We test for one billing cycle",
      typesOver("", "one billing cycle", "two months"),
      typesOver("", "one billing cycle", "six weeks"),
    );
    expect(versions.toSorted()).toEqual(["We test for six weeks", "We test for two months"]);
  });

  it("keeps one time and suggests the other, if each changes another digit", async () => {
    const versions = await merged(
      "We meet at 10:00 today.",
      typesOver("1", "0", "1"),
      typesOver(":", "0", "3"),
    );
    expect(versions.toSorted()).toEqual(["We meet at 10:30 today.", "We meet at 11:00 today."]);
  });

  it("keeps one price and suggests the other, if each changes another digit", async () => {
    const versions = await merged(
      "It costs 20 euros.",
      typesOver("", "2", "3"),
      typesOver("2", "0", "5"),
    );
    expect(versions.toSorted()).toEqual(["It costs 25 euros.", "It costs 30 euros."]);
  });

  it("applies or suggests a changed number where its sentence was pasted", async () => {
    const versions = await merged(
      "Call Bob. Bring 12 chairs.\nFor Monday:",
      movesToEnd(" Bring 12 chairs."),
      typesOver("", "12", "40"),
    );
    const moved = (count: number) => `Call Bob.\nFor Monday: Bring ${count} chairs.`;
    expect(versions).toBeOneOf([[moved(40)], [moved(12), moved(40)]]);
  });

  it.each([
    { before: "about the ", expected: "about the call them plan today soon." },
    { before: "about the plan ", expected: "about the plan call them today soon." },
  ])(
    "keeps words that were pasted after '$before', if the other side moves 'plan' away and back",
    async ({ before, expected }) => {
      const versions = await merged(
        "call them about the plan today again.",
        async (editor) => {
          await movesAfter(" plan", "about")(editor);
          await movesAfter(" plan", "about the")(editor);
          await typesOver("", "again", "soon")(editor);
        },
        movesAfter("call them ", before),
      );
      expect(versions).toEqual([expected]);
    },
  );

  it("suggests only whole words if one side changes a word that the other moves and changes", async () => {
    const versions = await merged(
      "The late train is for us",
      async (editor) => {
        await typesOver("late", "", " night")(editor);
        await movesAfter("late ", "for ")(editor);
        await typesOver("for late", "", "comers like")(editor);
      },
      async (editor) => {
        await typesOver("The ", "", "too-")(editor);
        await typesOver("late", "", " and very slow old red and green evening express")(editor);
      },
    );
    expect(versions.toSorted()).toEqual([
      "The night train is for latecomers like us",
      "The too-late and very slow old red and green evening express train is for latecomers like us",
    ]);
  });

  it("keeps a word that was pasted among words that the other side replaced", async () => {
    const versions = await merged(
      "week first April. bridge borrow parcel.",
      async (editor) => {
        await typesOver("", "week", "train")(editor);
        await movesAfter("first ", "bridge ")(editor);
        await typesOver("", "train April", "coffee")(editor);
      },
      movesAfter(" parcel", "week"),
    );
    expect(versions).toBeOneOf([
      ["coffee parcel. bridge first borrow."],
      ["parcel coffee. bridge first borrow."],
    ]);
  });
});
