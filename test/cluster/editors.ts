/**
 * People with unmodified Yjs editors in one room of a fleet, who write while that is taken apart. None of
 * them knows more than the room's address; each connection leads to whichever relay the balancer chooses.
 */
import { until, YjsEditor } from "../support/yjs-editor.ts";

const names = ["Ana", "Ben", "Cem", "Dan", "Eve", "Fay"] as const;

export class Editors {
  readonly #editors: readonly YjsEditor[];
  readonly #written: string[] = [];
  readonly #writing: NodeJS.Timeout;

  constructor(port: number, everyMs: number) {
    this.#editors = names.map((name, index) => {
      const editor = new YjsEditor({ port, room: "one for all", version: index % 2 === 0 ? 3 : 1 });
      editor.provider.awareness.setLocalStateField("name", name);
      return editor;
    });
    let turn = 0;
    const writeWord = (): void => {
      const index = turn++ % names.length;
      const word = `${names[index]}-${turn} `;
      this.#editors[index]?.write(word, 0);
      this.#written.push(word);
    };
    while (turn < names.length) writeWord();
    this.#writing = setInterval(writeWord, everyMs);
  }

  /** Stops writing; resolves with what all of them have when that is the same, and everybody sees everybody. */
  async agree(): Promise<{ readonly text: string; readonly written: readonly string[] }> {
    clearInterval(this.#writing);
    const [first] = this.#editors;
    const text = (): string => first?.text ?? "";
    await until(() =>
      this.#editors.every(
        (editor) => editor.text === text() && editor.present.length === names.length,
      ),
    );
    return { text: text(), written: this.#written };
  }

  /** Everybody leaves; resolves when a newcomer has as much text, which only the relays can give. */
  async inherit(port: number, length: number): Promise<string> {
    for (const editor of this.#editors) editor.close();
    const newcomer = new YjsEditor({ port, room: "one for all" });
    // What was written while the database was away is still on its way there.
    await until(() => newcomer.text.length >= length);
    return newcomer.text;
  }

  close(): void {
    clearInterval(this.#writing);
    YjsEditor.closeAll();
  }
}
