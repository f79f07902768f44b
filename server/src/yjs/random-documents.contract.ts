/** Random, concurrently edited Yjs documents for tests, as updates in a possible arrival order. */
import * as Y from "yjs";

/** A seeded generator (mulberry32) of numbers in [0, 1). */
export function diceOf(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** A document as the relay creates it, so that results do not depend on formatting cleanup. */
export function plainDocument(): Y.Doc {
  const doc = new Y.Doc();
  doc.on("afterTransaction", (transaction) => {
    transaction._needFormattingCleanup = false;
  });
  return doc;
}

/** The updates of `people` who type, delete, format and nest, and occasionally sync. */
export function randomUpdates(seed: number, people = 3, steps = 200): Uint8Array[] {
  const dice = diceOf(seed);
  const below = (end: number): number => Math.floor(dice() * end);
  const updates: Uint8Array[] = [];
  const docs = Array.from({ length: people }, (_, index) => {
    const doc = plainDocument();
    doc.clientID = 1 + below(2 ** 32 - 2) + index;
    doc.on("update", (update: Uint8Array, _origin, _doc, { local }: Y.Transaction) => {
      if (local) updates.push(update);
    });
    return { doc, heard: 0, caret: 0 };
  });
  for (let step = 0; step < steps; step++) {
    const person = docs[below(people)];
    if (person === undefined) throw new Error("somebody edits");
    const { doc } = person;
    if (below(4) === 0) {
      for (; person.heard < updates.length; person.heard++) {
        Y.applyUpdate(doc, updates[person.heard] ?? new Uint8Array());
      }
    }
    const text = doc.getText("text");
    person.caret = Math.min(person.caret, text.length);
    switch (below(12)) {
      case 0:
        person.caret = below(text.length + 1);
        break;
      case 1:
        doc.getMap<unknown>("map").set(`key ${below(3)}`, [below(9), null, { a: "b" }]);
        break;
      case 2:
        if (text.length > 0) text.format(below(text.length), 1, { bold: below(2) === 0 || null });
        break;
      case 3: {
        const element = new Y.XmlElement("p");
        element.insert(0, [new Y.XmlText("in")]);
        doc.getXmlFragment("xml").insert(0, [element]);
        break;
      }
      case 4:
      case 5:
        if (person.caret > 0) text.delete(--person.caret, 1);
        break;
      default:
        text.insert(person.caret, ["a", "ß", "👩", "word"][below(4)] ?? "");
        person.caret = Math.min(text.length, person.caret + 1);
    }
  }
  return updates;
}

/** A document's visible content and internal state, for comparison. */
export function contentOf(doc: Y.Doc): Record<string, unknown> {
  return {
    text: doc.getText("text").toDelta() as unknown,
    map: doc.getMap("map").toJSON(),
    xml: doc.getXmlFragment("xml").toJSON(),
    state: [...Y.decodeStateVector(Y.encodeStateVector(doc))].sort(([a], [b]) => a - b),
    isWaiting: doc.store.pendingStructs !== null || doc.store.pendingDs !== null,
  };
}

/** A document with all the given updates applied. */
export function documentOf(updates: Iterable<Uint8Array>): Y.Doc {
  const doc = plainDocument();
  for (const update of updates) Y.applyUpdate(doc, update);
  return doc;
}
