/**
 * `DATA WORD [LINK]`: appends WORD to a Yjs and an Automerge document, and prints both. `runProgram`
 * in documents.ts runs it with the SDK and libraries of any checkout since 0.4.0.
 */
import { Repo } from "@automerge/automerge-repo";
import * as Y from "yjs";
import { openSkein } from "@skein/client/sdk/index.ts";

const [data = "", word = "", link] = process.argv.slice(1);
const skein = await openSkein({ data, name: "Bot", relayOnly: true });
const space = link === undefined ? skein.space() : await skein.join(link);
const plan = space.connect("plan", new Y.Doc());
const board = space.connect("board", new Repo().create<{ words?: string[] }>());
await Promise.all([plan.whenSynced, board.whenSynced]);

const text = plan.doc.getText();
text.insert(text.length, ` ${word}`);
board.doc.change((doc) => {
  doc.words ??= [];
  doc.words.push(word);
});
await Promise.all([plan.waitFor("sent"), board.waitFor("sent")]);
console.log(JSON.stringify({ plan: text.toJSON(), board: board.doc.doc().words }));
await skein.close();
