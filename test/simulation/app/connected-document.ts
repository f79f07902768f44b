/** Opens and deletes the Yjs documents that programs have connected to the workspace. */
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";

const facadeOf = ({ core, link, peers: notePeers }: Space): ReturnType<typeof documentsFacade> =>
  documentsFacade({ core, link, peers: notePeers }, new Lifetime());

export const deleteDocument = (space: Space, name: string): Promise<void> =>
  facadeOf(space).deleteDocument(name);

/** The tokens in the copies that a program is offered after its edits were undone. */
export async function lateTokens(space: Space): Promise<string[]> {
  const copies = await facadeOf(space).lateEdits();
  return copies.flatMap(({ updates }) => {
    const doc = new Y.Doc();
    for (const update of updates) Y.applyUpdate(doc, update);
    return doc.getArray<string>("tokens").toArray();
  });
}

/** Resolves with its tokens, once `added` is saved among them. */
export async function visitDocument(
  space: Space,
  added?: string,
  name = "board",
): Promise<string[]> {
  const doc = new Y.Doc();
  const tokens = doc.getArray<string>("tokens");
  const provider = facadeOf(space).connect(name, doc);
  // The promises below report the same errors.
  provider.on("error", () => {});
  try {
    await provider.whenLoaded;
    if (added !== undefined) {
      tokens.push([added]);
      await provider.waitFor("saved");
    }
    return tokens.toArray();
  } finally {
    doc.destroy();
  }
}
