/** Encrypts files into this device's database, and decrypts them, one chunk at a time. */
import {
  nameOfObject,
  type Blob as EncryptedChunk,
  objectKeyBytes,
  type ObjectRef,
  objectChunkBytes,
  objectChunkCount,
} from "@skein/shared/crypto/encrypted-object.ts";
import { chunkDecryptor, chunkEncryptor } from "@skein/shared/crypto/object-cipher.ts";
import { DeviceFileStore, chunksPerPart } from "@skein/shared/device/file-store.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { fileChunkIdOf } from "@skein/shared/log/blob.ts";
import type { Readable } from "../api/files.ts";
import type { SpaceCore } from "../core/space-core.ts";

export class LocalFiles {
  readonly #core: SpaceCore;
  readonly #blobStore: DeviceFileStore;

  constructor(core: SpaceCore) {
    this.#core = core;
    this.#blobStore = new DeviceFileStore(core.device.kv, core.tag);
  }

  /** @param key must not have encrypted other content, unless the result is never sent. */
  async keep(
    file: Readable,
    onBytes: (bytes: number) => void,
    signal: AbortSignal,
    key: Uint8Array = this.#core.device.env.random.bytes(objectKeyBytes),
  ): Promise<ObjectRef> {
    // On some file systems a dropped folder has size 0. Its slices are empty, and only reading it
    // whole fails.
    if (file.size === 0 && file instanceof Blob) await file.arrayBuffer();
    const { env, suite } = this.#core.device;
    const encrypt = await chunkEncryptor(suite, key, file.size);
    const chunks: BlobId[] = [];
    const object: ObjectRef = { key, size: file.size, chunks };
    try {
      let fileChunks: EncryptedChunk[] = [];
      for (let index = 0; index < objectChunkCount(file.size); index++) {
        const begin = index * objectChunkBytes;
        const plain = await file.slice(begin, begin + objectChunkBytes).arrayBuffer();
        signal.throwIfAborted();
        const chunk = await encrypt(index, new Uint8Array(plain));
        chunks.push(chunk.id);
        fileChunks.push(chunk);
        if (fileChunks.length < chunksPerPart) continue;
        await this.#blobStore.putPart(fileChunks, env.clock.now());
        fileChunks = [];
        onBytes(begin + plain.byteLength);
      }
      await this.#blobStore.keepChosen(object, fileChunks, env.clock.now());
      signal.throwIfAborted();
    } catch (error) {
      await this.#blobStore.dropParts(object);
      await this.#blobStore.drop(object, "chosen");
      throw error;
    }
    return object;
  }

  /** @param onLacking called if the file has to be downloaded again. */
  async open(object: ObjectRef, type: string, onLacking?: () => void): Promise<Blob | undefined> {
    const parts: Blob[] = [];
    const fileChunks = this.read(object);
    for (;;) {
      const { done, value } = await fileChunks.next();
      if (done !== true) {
        // The browser may keep blobs on disk, so a video need not fit into memory.
        parts.push(new Blob([value.slice()]));
        continue;
      }
      if (value === "lacking") await this.#discardCorrupted(object).then(onLacking);
      return value === "whole" ? new Blob(parts, { type }) : undefined;
    }
  }

  async *read(
    object: ObjectRef,
  ): AsyncGenerator<Uint8Array, "whole" | "lacking" | "something else"> {
    const open = await chunkDecryptor(this.#core.device.suite, object);
    for (const [index, id] of object.chunks.entries()) {
      const encrypted = await this.#verifiedChunk(id);
      if (encrypted === undefined) return "lacking";
      const chunk = await open(index, encrypted);
      // The chunk matches its hash but does not decrypt. Downloading it again would not help, and
      // it may belong to another file, so it is kept.
      if (chunk === undefined) return "something else";
      yield chunk;
    }
    return "whole";
  }

  async #verifiedChunk(id: BlobId): Promise<Uint8Array | undefined> {
    const encrypted = await this.#blobStore.chunk(id);
    return encrypted && (await fileChunkIdOf(this.#core.device.suite, encrypted)) === id
      ? encrypted
      : undefined;
  }

  /**
   * Discards corrupted or missing chunks so that they are downloaded again, unless this device has
   * the only copy.
   */
  async #discardCorrupted(object: ObjectRef): Promise<void> {
    const fileChunks = new Set(object.chunks);
    const outgoing = this.#core.outgoing.get();
    const isOnlyHere = (await this.#blobStore.outgoing()).some(
      (own) => outgoing.has(nameOfObject(own)) && own.chunks.some((id) => fileChunks.has(id)),
    );
    for (const id of isOnlyHere ? [] : fileChunks) {
      if ((await this.#verifiedChunk(id)) !== undefined) continue;
      await this.#blobStore.spoilt(object, id, this.#core.device.env.clock.now());
    }
  }
}
