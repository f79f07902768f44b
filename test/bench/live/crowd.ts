/**
 * `crowd.ts PRODUCT SERVER LINK` runs the writers beyond the two browsers, each in its own
 * paragraph. It tells its parent when all of them are typing.
 */
import { mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { WebsocketProvider } from "y-websocket";
import * as Y from "yjs";
import { openSkein } from "@skein/client/sdk/index.ts";
import { keepTyping, NoteWriter } from "../note-writer.ts";
import { keyEveryMs } from "./actions.ts";
import { noteTitle, type Product, writersMax } from "./stage.ts";

const [product, server, link] = process.argv.slice(2) as [Product, string, string];

/** Resolves with a function that starts typing. */
async function addWriter(line: number): Promise<() => void> {
  if (product === "notes") {
    const writer = await NoteWriter.open(server);
    await writer.join(link, noteTitle, writersMax);
    return () => writer.write(line, keyEveryMs);
  }
  const doc = new Y.Doc();
  if (product === "stock") new WebsocketProvider(server, "session", doc, { disableBc: true });
  else {
    const data = await mkdtemp(join(tmpdir(), "writer-"));
    const skein = await openSkein({ data, name: "Writer", relay: server, relayOnly: true });
    (await skein.join(link)).connect("session", doc);
  }
  const content = doc.getXmlFragment("content");
  while (content.length < writersMax) await pause(20);
  return () => keepTyping(content, line, keyEveryMs);
}

const starts: (() => void)[] = [];
for (let line = 2; line < writersMax; line++) starts.push(await addWriter(line));
for (const start of starts) {
  start();
  await pause(keyEveryMs / starts.length);
}
process.on("disconnect", () => process.exit(0));
process.send?.("typing");
