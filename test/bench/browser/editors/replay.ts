/** The part of the `editors` benchmark's page that is the same for every provider. */
import * as Y from "yjs";
import type { Edit } from "../../recorded.ts";

export interface Connection {
  /** Returns the URL with which another browser joins. */
  invite(): Promise<string>;
}

export interface Replay extends Connection {
  /** Passing edits to the page takes CPU time, so it is separate from typing them. */
  load(edits: string): void;
  /** Applies the loaded edits, each in its own transaction and task. */
  type(intervalMs: number): Promise<void>;
  /** Resolves with the time from navigation to the change that produced this text. */
  untilText(expected: string): Promise<number>;
}

export function exposeReplay(connect: (doc: Y.Doc, server: string) => Promise<Connection>): void {
  const doc = new Y.Doc();
  const text = doc.getText("text");
  let changedAtMs = 0;
  text.observe(() => (changedAtMs = performance.now()));
  const connecting = connect(doc, new URLSearchParams(location.search).get("server") ?? "");
  let loaded: readonly Edit["patches"][] = [];

  const apply = (patches: Edit["patches"]): void =>
    doc.transact(() => {
      for (const [position, deleted, inserted] of patches) {
        text.delete(position, deleted);
        text.insert(position, inserted);
      }
    });

  const replay: Replay = {
    invite: async () => (await connecting).invite(),
    load: (edits) => (loaded = JSON.parse(edits) as typeof loaded),
    async type(intervalMs) {
      const startMs = performance.now();
      for (const [index, patches] of loaded.entries()) {
        const waitMs = startMs + index * intervalMs - performance.now();
        await new Promise((resolve) => setTimeout(resolve, waitMs));
        apply(patches);
      }
    },
    async untilText(expected) {
      await connecting;
      while (text.length !== expected.length || text.toJSON() !== expected)
        await new Promise((resolve) => doc.once("afterTransaction", resolve));
      return changedAtMs;
    },
  };
  Object.assign(globalThis, { replay });
}
