/** Connects documents to the app's runtime, as the SDK does. */
import * as Y from "yjs";
import type { Space } from "@skein/client/engine/space.ts";
import { documentsFacade } from "@skein/client/sdk/documents.ts";
import { Lifetime } from "@skein/client/sdk/lifetime.ts";

/** Appends `added` to the stored document "plan", and returns its whole text. */
export async function planText(
  { core, link, peers: notePeers }: Space,
  added = "",
): Promise<string> {
  const [doc, life] = [new Y.Doc(), new Lifetime()];
  const provider = documentsFacade({ core, link, peers: notePeers }, life).connect("plan", doc);
  await provider.whenLoaded;
  doc.getText().insert(doc.getText().length, added);
  await provider.waitFor("saved");
  await life.close();
  return doc.getText().toJSON();
}
