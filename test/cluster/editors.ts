/**
 * Unmodified Yjs clients that write in one room while faults are injected into the cluster. They
 * know only the room's URL, and the load balancer chooses each connection's relay.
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

  /** Stops writing. Resolves with the text once all clients have converged and see each other. */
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

  /**
   * Closes all clients, and waits until a new one has loaded `length` characters from the relays.
   */
  async inherit(port: number, length: number): Promise<string> {
    for (const editor of this.#editors) editor.close();
    const newcomer = new YjsEditor({ port, room: "one for all" });
    // Writes from the database outage may not be stored yet.
    await until(() => newcomer.text.length >= length);
    return newcomer.text;
  }

  close(): void {
    clearInterval(this.#writing);
    YjsEditor.closeAll();
  }
}
