/** A device in this process that has a note open and types in it. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type * as Y from "yjs";
import { openFolder, type PeerFolder } from "@skein/client/node/peer-folder.ts";
import { type NodePlatform, nodePlatform } from "@skein/client/node/node-platform.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import { openApp } from "@skein/client/runtime/open-app.ts";
import type { Space } from "@skein/client/engine/space.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { relayOrigin } from "@skein/client/transport/address.ts";
import { prefixed } from "../support/app-browser.ts";
import type { Edit } from "./recorded.ts";
import { RetypedNote } from "./retyped.ts";

const editsTogether = 250;

export class NoteWriter {
  readonly #path: string;
  readonly #folder: PeerFolder;
  readonly #platform: NodePlatform;
  readonly #app: Engine;
  #space: Space | undefined;
  #note: OpenNote | undefined;

  private constructor(path: string, folder: PeerFolder, platform: NodePlatform, app: Engine) {
    this.#path = path;
    this.#folder = folder;
    this.#platform = platform;
    this.#app = app;
  }

  static async open(origin: string): Promise<NoteWriter> {
    const path = await mkdtemp(join(tmpdir(), "skein-typing-"));
    const folder = openFolder(path);
    const relay = relayOrigin(origin);
    if (relay === undefined) throw new Error(`no relay: ${origin}`);
    const { kv, isReader } = folder;
    const platform = {
      ...nodePlatform({ kv, relay, newPeerSocket: undefined, isReader }),
      // Prefix the names, so that devices in one process do not act as tabs of one device.
      locks: prefixed(navigator.locks, path),
      newChannel: (name: string) => new BroadcastChannel(path + name),
    };
    const onBug = (error: unknown) => console.error(error);
    const app = await openApp({ platform, onBug });
    await app.introduce("Writer");
    return new NoteWriter(path, folder, platform, app);
  }

  /** Creates the space with the note, and returns an invite. */
  async found(title: string): Promise<string> {
    this.#space = this.#app.space(await this.#app.createSpace("Garden"));
    const space = this.#here;
    await until(() => space.sync.get().network.kind === "connected");
    await this.#open(await space.catalog.createNote(title));
    const expiresMs = Date.now() + 3_600_000;
    const invite = await space.createInvite({ role: "editor", expiresMs, uses: undefined });
    if (invite.kind === "failed") throw new Error(invite.detail);
    return invite.url;
  }

  async join(link: string, title: string, lines: number): Promise<void> {
    const joined = await this.#app.join(link);
    if (typeof joined !== "string") throw new Error(`not let in: ${JSON.stringify(joined)}`);
    this.#space = this.#app.space(joined);
    const find = () => this.#here.catalog.notes.get().find((note) => note.title === title)?.id;
    await until(() => find() !== undefined);
    await this.#open(find() as DocumentId);
    await until(() => this.lines >= lines);
  }

  async retype(edits: readonly Edit[]): Promise<void> {
    const note = new RetypedNote(this.#content);
    for (let done = 0; done < edits.length; done += editsTogether) {
      this.#doc.transact(() => {
        for (const edit of edits.slice(done, done + editsTogether)) note.change(edit);
      });
      await pause(5);
    }
  }

  /** Keeps typing in one paragraph. Returns a function that stops it. */
  write(line: number, keyEveryMs: number): () => void {
    return keepTyping(this.#content, line, keyEveryMs);
  }

  get lines(): number {
    return this.#content.length;
  }

  get letters(): number {
    return this.#content
      .toArray()
      .map((line) => ((line as Y.XmlElement).get(0) as Y.XmlText).length)
      .reduce((sum, length) => sum + length, 0);
  }

  async untilSent(): Promise<void> {
    const { core } = this.#here;
    await until(() => core.pending === 0);
    await core.untilSent(core.head.get());
  }

  async close(): Promise<void> {
    await this.#note?.close();
    this.#platform.leave();
    this.#app.close();
    await this.#folder.close();
    await rm(this.#path, { recursive: true, force: true });
  }

  async #open(id: DocumentId): Promise<void> {
    this.#note = await this.#here.notes.open(id);
  }

  get #here(): Space {
    if (this.#space === undefined) throw new Error("in no space");
    return this.#space;
  }

  get #doc(): Y.Doc {
    if (this.#note === undefined) throw new Error("no note");
    return this.#note.doc;
  }

  get #content(): Y.XmlFragment {
    return this.#doc.getXmlFragment(this.#note?.fragment);
  }
}

/** Types at the end of a paragraph, without q and z, by which `live` knows its measured writers. */
export function keepTyping(content: Y.XmlFragment, line: number, keyEveryMs: number): () => void {
  let count = 0;
  const timer = setInterval(() => {
    const text = (content.get(line) as Y.XmlElement).get(0) as Y.XmlText;
    if (count % 25 === 24) text.format(Math.max(0, text.length - 9), 5, { bold: {} });
    else text.insert(text.length, count % 6 === 5 ? " " : String.fromCharCode(97 + (count % 16)));
    count++;
  }, keyEveryMs);
  return () => clearInterval(timer);
}

async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await pause(20);
}
