/**
 * Release 0.6.0 encoded each manifest of the golden vectors again, with its sessions compressed.
 * Never regenerate the fixture.
 */
import assert from "node:assert/strict";
import { expect, it } from "vitest";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import {
  decodeManifest,
  encodeManifest,
  type Manifest,
} from "@skein/shared/device/snapshot/manifest.ts";
import { suite } from "@skein/shared/device/snapshot/encrypted-history.contract.ts";
import { spaceTag } from "@skein/shared/id/id.ts";
import { bytesOf, type Field, loadVectors } from "../../support/vectors.ts";
import fixture from "./fixtures/compressed-manifests.json" with { type: "json" };

const vectors = loadVectors<{ readonly name: string; readonly bytes: readonly Field[] }>(
  "snapshots.json",
);

function decoded(bytes: Uint8Array): Manifest {
  const manifest = decodeManifest(suite, spaceTag(bytes.slice(1, 17)), bytes);
  assert(!isMalformed(manifest));
  return manifest;
}

it.each(Object.entries(fixture))(
  "reads and writes a manifest of format %s",
  (format, { vector, manifest }) => {
    const stored = Uint8Array.fromBase64(manifest);
    const plain = decoded(bytesOf(vectors.find(({ name }) => name === vector)!.bytes));
    const object = { ...plain.sessions.object, expandedSize: 5_000 };
    expect(stored[0]).toBe(Number(format));
    expect(decoded(stored)).toEqual({ ...plain, sessions: { ...plain.sessions, object } });
    expect(encodeManifest(decoded(stored))).toEqual(stored);
  },
);
