/** Moves a position whose character was deleted to that character's copy, as after a line split. */
import * as Y from "yjs";
import { noteCopies } from "@skein/shared/note/note-schema.ts";
import { Copies, isThere, piecesIn } from "./cuts.ts";

const copiesByDoc = new WeakMap<Y.Doc, Copies>();

export function followCopies(
  doc: Y.Doc,
  position: Y.RelativePosition,
  among?: Copies,
): Y.RelativePosition {
  if (position.item === null || isThere(doc, position.item)) return position;
  const copies = among ?? copiesByDoc.get(doc) ?? readCopies(doc);
  copies.begin();
  const all = copies.of(position.item);
  const { client, clock } = all.find((each) => isThere(doc, each)) ?? all.at(-1) ?? position.item;
  return new Y.RelativePosition(null, null, Y.createID(client, clock), position.assoc);
}

function readCopies(doc: Y.Doc): Copies {
  const [copies, records] = [new Copies(), noteCopies(doc)];
  const learn = (keys: Iterable<unknown>): void => {
    for (const key of keys)
      if (typeof key === "string") copies.learn(piecesIn(key, records.get(key)));
  };
  learn(records.keys());
  records.observe(({ keysChanged }) => learn(keysChanged));
  copiesByDoc.set(doc, copies);
  return copies;
}
