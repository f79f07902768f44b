import { expect, it } from "vitest";
import { fromHex } from "@skein/shared/bytes/bytes.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import type { Blob, ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import { openObject, sealObject } from "@skein/shared/crypto/object-cipher.ts";
import { partDigest } from "@skein/shared/device/snapshot/manifest.ts";
import { decodeValue } from "@skein/shared/device/topic-values.ts";
import { decompressMembership } from "./compressed-membership.ts";

/** The first version of the format. Never regenerate these. */
const register = fromHex(
  "01010202020202020202020202020202020202020202020202020202020202020202510197752b5cf7e11280" +
    "7756c412fc4bf9b0b451092a80a965036923c8f598caab8e",
);
const chunk = fromHex(
  "975a4b9e8804783c0c59baf4037c652636f0cecd773b45b75a807bec582d5ce707029ff55043a50dd437464c" +
    "249ea0c13f7ea3b0ed70eccef9174b73a2dc860ed30eb27c6fa5fc11400f7b957678a38d5a80315fa912bd1c" +
    "858c407ed879509ace",
);

it("rebuilds a snapshot's member list from a stored compressed copy", async () => {
  const suite = nobleSuite({ bytes: (length) => new Uint8Array(length), fraction: () => 0 });
  const plain = new TextEncoder().encode("members ".repeat(4_096));
  const { ref: object, blobs } = await sealObject(suite, new Uint8Array(32).fill(1), plain);
  const part = {
    kind: "operations",
    document: "members",
    digest: partDigest(suite, plain),
    object,
  };
  const compressed = new Map([["author", decodeValue({ kind: "compressed" }, register)]]);
  const stored: Blob[] = [];
  const options = {
    core: { device: { suite }, documents: { membership: "members" }, board: { compressed } },
    shelf: { get: async () => undefined, put: async (added: Blob[]) => stored.push(...added) },
    snapshots: {
      keeper: { object: (ref: ObjectRef) => openObject(suite, ref, async () => chunk) },
    },
  };
  await decompressMembership(options as never, "author" as never, { parts: [part] } as never);
  expect(stored).toEqual(blobs);
});
