/** Edits a Yjs room through an unmodified client, as a third-party app would. */
import { WebsocketProvider } from "y-websocket";
import { WebsocketProvider as WebsocketProvider1 } from "y-websocket-1";
import * as Y from "yjs";

export interface EditorOptions {
  readonly port: number;
  readonly room: string;
  /** The major version of y-websocket. */
  readonly version?: 1 | 3;
  readonly token?: string;
  readonly doc?: Y.Doc;
}

const open = new Set<YjsEditor>();

export class YjsEditor {
  readonly doc: Y.Doc;
  readonly provider: WebsocketProvider | WebsocketProvider1;

  constructor({ port, room, version = 3, token, doc = new Y.Doc() }: EditorOptions) {
    this.doc = doc;
    const options = {
      // Otherwise editors in one process would sync with each other without the relay.
      disableBc: true,
      params: token === undefined ? {} : { token },
    };
    const Provider = version === 1 ? WebsocketProvider1 : WebsocketProvider;
    this.provider = new Provider(`ws://127.0.0.1:${port}/yjs`, room, doc, options);
    open.add(this);
  }

  get text(): string {
    return this.doc.getText("text").toJSON();
  }

  /** The names of all connected users, from their awareness states. */
  get present(): string[] {
    const states = [...this.provider.awareness.getStates().values()];
    return states.flatMap(({ name }) => (typeof name === "string" ? name : [])).toSorted();
  }

  write(words: string, at = this.text.length): void {
    this.doc.getText("text").insert(at, words);
  }

  async synced(): Promise<this> {
    await until(() => this.provider.synced);
    return this;
  }

  close(): void {
    open.delete(this);
    this.provider.destroy();
    this.doc.destroy();
  }

  /** Closes the editors that a test has left open. */
  static closeAll(): void {
    for (const editor of [...open]) editor.close();
  }
}

/** Polls until the condition holds. Only the test's own timeout limits the wait. */
export async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await new Promise((resolve) => setTimeout(resolve, 5));
}
