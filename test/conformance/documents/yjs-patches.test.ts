/** A program that uses Skein beside its own Yjs documents. It runs in a process that has no note yet. */
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

const program = `
import * as Y from "yjs";

function exercise(doc) {
  doc.clientID = 1;
  const root = doc.getXmlFragment("content");
  const blocks = ["paragraph", "paragraph", "line", "slot"].map((name) => new Y.XmlElement(name));
  root.insert(0, blocks);
  const text = new Y.XmlText("ab🐝");
  blocks[0].insertAfter(null, [text]);
  blocks[0].setAttribute("area", "mine");
  text.insert(3, "x");
  text.delete(3, 1);
  text.delete(1, 1);
  text.insert(1, "c");
  root.delete(1);
  return {
    text: text.toString(),
    xml: root.toString(),
    children: [root.length, root.toArray().length, root.slice(-2).length, root.get(1)?.nodeName],
    attributes: blocks[0].getAttributes(),
    hasParent: text.parent === blocks[0],
    bytes: Buffer.from(Y.encodeStateAsUpdate(doc)).toString("hex"),
  };
}

const members = () =>
  [Y.Item, Y.ContentString, Y.AbstractType, Y.XmlFragment, Y.XmlElement].flatMap(({ prototype }) =>
    Object.values(Object.getOwnPropertyDescriptors(prototype)).map(({ value, get }) => value ?? get),
  );

const stockMembers = members();
const overridden = () => members().filter((member) => !stockMembers.includes(member)).length;
const stock = exercise(new Y.Doc());
const { NoteSession } = await import("@skein/shared/note/note-session.ts");
const byImport = overridden();
const session = new NoteSession({
  clock: { now: () => 0 },
  emit: () => {},
  nextPeer: () => ({ client: 1, clock: 0 }),
});
const note = exercise(session.doc);
console.log(JSON.stringify({ stock, note, host: exercise(new Y.Doc()), byImport, byNote: overridden() }));
`;

it("importing Skein does not patch Yjs, and the patches for notes do not affect the importing program's own documents", () => {
  const output = execFileSync(process.execPath, ["--input-type=module", "--eval", program], {
    cwd: import.meta.dirname,
    encoding: "utf8",
  });
  const { stock, note, host, ...overridden } = JSON.parse(output) as Record<string, unknown>;
  // docs/design/yjs-patches.md lists each of them.
  expect(overridden).toEqual({ byImport: 0, byNote: 12 });
  expect(host).toEqual(stock);
  expect(stock).toMatchObject({ text: "ac\uFFFD\uFFFD", children: [3, 3, 2, "line"] });
  expect(note).toMatchObject({ text: "ac🐝", children: [1, 1, 1, null] });
});
