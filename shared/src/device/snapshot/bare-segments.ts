/**
 * Reproduces a snapshot of manifest format 1 or 2 in order to verify one. In those formats, a
 * channel's segments hold only messages, its deferred part has all other operations, and no tail is
 * split off its last segment.
 */
import { isMalformed } from "../../bytes/malformed.ts";
import type { ObjectRef } from "../../crypto/encrypted-object.ts";
import type { VerifyingSuite } from "../../log/suite.ts";
import type { SnapshotMessage } from "./channel-format.ts";
import {
  decodeOperations,
  decodeSegment,
  distinctOperations,
  encodeOperations,
  encodeSegment,
  type SnapshotOperation,
} from "./contents.ts";
import {
  compareParts,
  type Manifest,
  type Part,
  partDigest,
  type SegmentPart,
} from "./manifest.ts";

/** A manifest that can be compared, but not published: its references are not its objects'. */
export interface Reproduced {
  readonly manifest: Manifest;
  /** The contents of its channels' deferred parts. */
  readonly objects?: ReadonlyMap<ObjectRef, Uint8Array>;
}

/**
 * Undefined if an object of `manifest` cannot be read.
 * @param other the snapshot to verify. A channel with one segment more than there has a tail.
 */
export async function withBareSegments(
  suite: VerifyingSuite,
  manifest: Manifest,
  other: Manifest,
  open: (object: ObjectRef) => Promise<Uint8Array | "void" | undefined>,
): Promise<Reproduced | undefined> {
  const replicas = manifest.logs.map(({ replica }) => replica);
  const parts = new Set<Part>(manifest.parts);
  const objects = new Map<ObjectRef, Uint8Array>();
  for (const channel of manifest.parts.filter((part) => part.kind === "channel")) {
    const { document, newest, authors } = channel;
    const lists: (readonly SnapshotOperation[])[] = [];
    const segments: SegmentPart[] = [];
    const counterpart = other.parts.find(
      (part) => part.kind === "channel" && part.document === document,
    );
    const hasTail =
      counterpart?.kind === "channel" &&
      counterpart.segments.length === channel.segments.length - 1;
    let messages: readonly SnapshotMessage[] = [];
    for (const segment of channel.segments) {
      const bytes = await open(segment.object);
      const content = bytes instanceof Uint8Array ? decodeSegment(bytes, replicas) : undefined;
      if (content === undefined || isMalformed(content)) return undefined;
      lists.push(content.operations);
      const continued = hasTail && segment === channel.segments.at(-1) ? segments.pop() : undefined;
      messages = continued ? [...messages, ...content.messages] : content.messages;
      const digest = partDigest(suite, encodeSegment({ messages, operations: [] }));
      segments.push({ ...(continued ?? segment), count: messages.length, digest });
    }
    parts.delete(channel);
    parts.add({ kind: "channel", document, newest, authors, segments });

    const deferred = manifest.parts.find(
      (part) => part.kind === "parked" && part.document === document,
    );
    if (deferred?.kind === "parked") {
      const bytes = await open(deferred.object);
      const held = bytes instanceof Uint8Array ? decodeOperations(bytes, replicas) : undefined;
      if (held === undefined || isMalformed(held)) return undefined;
      lists.push(held);
      parts.delete(deferred);
    }
    const operations = distinctOperations(lists.flat());
    if (operations.length === 0) continue;
    const bytes = encodeOperations(operations);
    const object: ObjectRef = { key: new Uint8Array(), size: bytes.length, chunks: [] };
    objects.set(object, bytes);
    parts.add({ kind: "parked", document, digest: partDigest(suite, bytes), object });
  }
  return { manifest: { ...manifest, parts: [...parts].sort(compareParts) }, objects };
}
