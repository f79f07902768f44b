import { expect, it } from "vitest";
import { isMalformed } from "../../bytes/malformed.ts";
import type { DocumentId } from "../../id/id.ts";
import { zeroHash } from "../../log/chain.ts";
import { knownDocument } from "../../log/known-document.ts";
import { documents, filled, post, space, TestSpace } from "../ready-entries.contract.ts";
import { decodeOperations } from "./contents.ts";
import type { Manifest, PartRef } from "./manifest.ts";
import { hasSameContent } from "./same-content.ts";
import {
  Checkpointer,
  openAll,
  EncryptedHistory,
  suite,
  writers,
} from "./encrypted-history.contract.ts";

const [ana, ben] = writers;

/** A snapshot with one operation of this kind, which depends on a post. */
async function built(kind: number, document: DocumentId) {
  const story = new TestSpace();
  story.write(ana, documents.otherChannel, [post("hello")]);
  story.write(ben, document, [{ kind, payload: filled(3, 1) }], [ana]);
  const history = await EncryptedHistory.of(story.entries);
  const device = new Checkpointer(history);
  const manifest = await device.reach(history.vector);
  const objects = await openAll(device, manifest);
  const part = manifest.parts.find((each) => each.kind === "parked")!;
  const operations = part.kind === "parked" && decodeOperations(objects.get(part)!, writers);
  if (!operations || isMalformed(operations)) throw new Error("no deferred part");
  return { manifest, objects, operation: operations[0]!, hash: history.hashOf(ben) };
}

it.each([0x21, 0x31, 0x3e])("omits the hash and dependencies for kind %i", async (kind) => {
  const { operation } = await built(kind, documents.channel);
  expect(operation).toMatchObject({ kind, hash: zeroHash, deps: [] });
});

it.each([
  ["an unknown kind", 0x70, documents.channel],
  ["any kind in the membership", 0x31, knownDocument(suite, space, "membership")],
])("keeps them for %s", async (_, kind, document) => {
  const { operation, hash } = await built(kind, document);
  expect(operation).toMatchObject({ hash, deps: [{ replica: ana, seq: 1 }] });
});

it("rejects a snapshot with a false list of logs, even if one of its objects is withheld", async () => {
  const { manifest, objects } = await built(0x31, documents.channel);
  const open = async (ref: PartRef) => [...objects].find(([{ object }]) => object === ref)?.[1];
  const withheld: Manifest = {
    ...manifest,
    parts: manifest.parts.map((part) =>
      part.kind === "parked" ? { ...part, digest: zeroHash, object: { ...part.object } } : part,
    ),
  };
  expect(await hasSameContent(suite, manifest, withheld, open, false)).toBeUndefined();
  const logs = manifest.logs.map((log) => ({ ...log, timeMs: 7 }));
  expect(await hasSameContent(suite, manifest, { ...withheld, logs }, open, false)).toBe(false);
});
