/**
 * A compressed copy of a snapshot's membership operations, which repeat many ids and hashes
 * (docs/protocol/snapshots.md). It only saves a download: a device rebuilds the snapshot's own
 * chunks from it, and fetches those instead if it cannot.
 */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { objectKeyBytes, type ObjectRef } from "@skein/shared/crypto/sealed-object.ts";
import { sealObject } from "@skein/shared/crypto/object-cipher.ts";
import type { SnapshotCoordinator } from "@skein/shared/device/snapshot/coordinator.ts";
import { type Manifest, partDigest, type Stored } from "@skein/shared/device/snapshot/manifest.ts";
import type { SnapshotStore } from "@skein/shared/device/snapshot/stored-snapshots.ts";
import type { ReplicaId } from "@skein/shared/id/id.ts";
import type { SpaceCore } from "../core/space-core.ts";

interface CopyOptions {
  readonly core: SpaceCore;
  readonly shelf: SnapshotStore;
  readonly snapshots: { readonly keeper: Pick<SnapshotCoordinator, "object"> };
}

/** Smaller operations are not worth another object at the relay. */
const compressedFromBytes = 32_768;

/** Stores the copy on this device. Undefined if none is worthwhile. */
export async function compressMembership(
  { core, shelf, snapshots }: CopyOptions,
  manifest: Manifest,
): Promise<ObjectRef | undefined> {
  const part = largeMembership(core, manifest);
  const plain = part && (await snapshots.keeper.object(part.object));
  if (!(plain instanceof Uint8Array)) return undefined;
  const compressed = await transform(() => new CompressionStream("deflate"), plain, plain.length);
  if (compressed === undefined) return undefined;
  const { suite, env } = core.device;
  const { ref, blobs } = await sealObject(suite, env.random.bytes(objectKeyBytes), compressed);
  await shelf.put(blobs);
  return ref;
}

/** Does nothing if the author has no copy, or it is unavailable, outdated or invalid. */
export async function decompressMembership(
  { core, shelf, snapshots }: CopyOptions,
  author: ReplicaId,
  manifest: Manifest,
): Promise<void> {
  const part = largeMembership(core, manifest);
  const copy = core.board.compressed.get(author)?.index;
  if (part === undefined || copy === undefined || copy.size > part.object.size) return;
  const { key, size, chunks } = part.object;
  // An earlier attempt to install this snapshot has stored its chunks.
  if (chunks[0] !== undefined && (await shelf.get(chunks[0])) !== undefined) return;
  const compressed = await snapshots.keeper.object(copy);
  if (!(compressed instanceof Uint8Array)) return;
  const plain = await transform(() => new DecompressionStream("deflate"), compressed, size);
  const { suite } = core.device;
  // The object's key must encrypt nothing but the same bytes again.
  if (plain === undefined || !equalBytes(partDigest(suite, plain), part.digest)) return;
  const { blobs } = await sealObject(suite, key, plain);
  await shelf.put(blobs.filter(({ id }) => chunks.includes(id)));
}

const largeMembership = ({ documents }: SpaceCore, { parts }: Manifest): Stored | undefined =>
  parts
    .flatMap((part) => (part.kind === "operations" ? part : []))
    .find(
      ({ document, object }) =>
        document === documents.membership && object.size >= compressedFromBytes,
    );

/** Undefined if the input is invalid, the output exceeds `bytesMax`, or the browser lacks the stream. */
async function transform(
  open: () => CompressionStream | DecompressionStream,
  input: Uint8Array,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  const output = new Uint8Array(bytesMax);
  let [read, written] = [0, 0];
  // A browser expands each slice at once, by up to a thousand times.
  const sliceBytes = 16_384;
  const source = new ReadableStream<BufferSource>({
    pull(controller) {
      if (read >= input.length) return controller.close();
      controller.enqueue(input.slice(read, read + sliceBytes));
      read += sliceBytes;
    },
  });
  const sink = new WritableStream<Uint8Array>({
    write(bytes) {
      // Throws beyond the end, which cancels the stream.
      output.set(bytes, written);
      written += bytes.length;
    },
  });
  try {
    await source.pipeThrough(open()).pipeTo(sink);
    return output.subarray(0, written);
  } catch {
    return undefined;
  }
}
