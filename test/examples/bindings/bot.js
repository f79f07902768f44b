// Edits two of the page's documents from Node: node bot.js INVITE_LINK
import { Repo, splice } from "@automerge/automerge-repo";
import { openSkein } from "skein";
import * as Y from "yjs";

const skein = await openSkein({ data: "bot", name: "Bot" });
const space = await skein.join(process.argv[2]);
const [doc, handle] = [new Y.Doc(), new Repo().create()];
const providers = [space.connect("brief", doc), space.connect("board", handle)];
await Promise.all(providers.map((provider) => provider.whenSynced));

const brief = doc.getXmlFragment("default");
console.log(JSON.stringify({ brief, board: handle.doc() }));

const paragraph = new Y.XmlElement("paragraph");
paragraph.insert(0, [new Y.XmlText("Checked by the bot")]);
brief.push([paragraph]);
handle.change((board) => {
  splice(board, ["title"], 0, 0, "Checked: ");
  board.tasks.push("review");
  board.votes.increment(1);
});

await Promise.all(providers.map((provider) => provider.waitFor("sent")));
await skein.close();
