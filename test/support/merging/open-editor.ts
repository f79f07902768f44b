/** The app's editor on a note that is open in the runtime, operated key by key. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Space } from "@skein/client/engine/space.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { suggestedText, suggestionsIn } from "@skein/shared/note/suggestions.ts";
import type { Editor } from "@tiptap/core";
import { followCuts } from "../../../client/src/views/notes/aids/cut-lines.ts";
import { headlessEditor, pressKey } from "../headless-editor.ts";
import type { Outcome } from "./checker.ts";

type Transaction = Editor["state"]["tr"];
type Slice = ReturnType<Transaction["selection"]["content"]>;

/** All offsets are in `text`. The note must consist of paragraphs. */
export class OpenEditor {
  /** The pause after each key. With none, the keys share an update. */
  keyMs = 0;
  /** Replaces the pause, for a caller that advances the clock itself. */
  afterKey: (() => Promise<void>) | undefined;
  readonly #note: OpenNote;
  readonly #editor: Editor;
  readonly #stopFollowing: () => void;
  #clipboard: Slice | undefined;

  static async open(space: Space, note: DocumentId): Promise<OpenEditor> {
    return new OpenEditor(await space.notes.open(note));
  }

  private constructor(note: OpenNote) {
    this.#note = note;
    this.#editor = headlessEditor(note.doc);
    this.#stopFollowing = followCuts(this.#editor, note);
  }

  /** Has a line for each paragraph. */
  get text(): string {
    return this.#editor.state.doc.children.map(({ textContent }) => textContent).join("\n");
  }

  get outcome(): Outcome {
    const suggestions = suggestionsIn(this.#note.doc)
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map((each) => ({ replaced: each.replaced, text: suggestedText(each), by: each.by }));
    return { text: this.text, suggestions };
  }

  select(from: number, to = from): void {
    this.#editor.commands.setTextSelection({ from: this.#position(from), to: this.#position(to) });
  }

  /** Selects the paragraph at this offset as a block. */
  selectBlock(at: number): void {
    const { commands, state } = this.#editor;
    commands.setNodeSelection(state.doc.resolve(this.#position(at)).before());
  }

  async type(text: string): Promise<void> {
    for (const key of text) await this.#press((tr) => tr.insertText(key));
  }

  /** Each stage replaces the one before it, as an input method does. */
  async compose(stages: readonly string[]): Promise<void> {
    const { from } = this.#editor.state.selection;
    let { to } = this.#editor.state.selection;
    for (const stage of stages) {
      await this.#press((tr) => tr.insertText(stage, from, to).setMeta("composition", 1));
      to = from + stage.length;
    }
  }

  async backspace(times = 1): Promise<void> {
    for (let count = 0; count < times; count++) {
      const { state, commands } = this.#editor;
      const { empty, from, $from } = state.selection;
      if (!empty) await this.#press((tr) => tr.deleteSelection());
      else if ($from.parentOffset > 0) await this.#press((tr) => tr.delete(from - 1, from));
      else if (commands.joinBackward()) await this.#pause();
    }
  }

  undo(): void {
    this.#editor.commands.undo();
  }

  async enter(): Promise<void> {
    pressKey(this.#editor, "Enter");
    await this.#pause();
  }

  async cut(): Promise<void> {
    this.#clipboard = this.#editor.state.selection.content();
    await this.#press((tr) => tr.deleteSelection().setMeta("uiEvent", "cut"));
  }

  async paste(): Promise<void> {
    const slice = this.#clipboard;
    if (slice === undefined) throw new Error("Nothing was cut.");
    const block = slice.openStart === 0 ? slice.content.firstChild : null;
    await this.#press((tr) =>
      (block ? tr.replaceSelectionWith(block, false) : tr.replaceSelection(slice))
        .setMeta("paste", true)
        .setMeta("uiEvent", "paste"),
    );
  }

  async close(): Promise<void> {
    this.#stopFollowing();
    this.#editor.destroy();
    await this.#note.close();
  }

  async #press(change: (tr: Transaction) => Transaction): Promise<void> {
    this.#editor.view.dispatch(change(this.#editor.state.tr));
    await this.#pause();
  }

  async #pause(): Promise<void> {
    if (this.afterKey !== undefined) await this.afterKey();
    else if (this.keyMs > 0) await sleep(this.keyMs);
  }

  /** The first paragraph starts at 1, and each line feed stands for two tokens. */
  #position(offset: number): number {
    return offset + this.text.slice(0, offset).split("\n").length;
  }
}
