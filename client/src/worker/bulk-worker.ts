/**
 * A worker that verifies and decrypts long runs of entries, so that hashing and thousands of cipher
 * calls neither block the UI nor wait behind database work. It keeps no state between messages. The
 * keys that it receives are non-extractable, as they are in the page.
 */
import { decryptBodies } from "@skein/shared/crypto/entry-cipher.ts";
import { checkBatch } from "@skein/shared/log/chain.ts";
import { webSuite } from "../engine/crypto/web-suite.ts";
import {
  type FromBulk,
  packChecked,
  packDecrypted,
  type ToBulk,
  unpackCheck,
  unpackDecrypt,
} from "../platform/bulk-messages.ts";

declare const self: DedicatedWorkerGlobalScope;

const suite = await webSuite();

async function handle(message: ToBulk): Promise<FromBulk> {
  switch (message.kind) {
    case "check": {
      const { placed, publicKey } = unpackCheck(message);
      return packChecked(message.id, await checkBatch(suite, placed, publicKey));
    }
    case "decrypt": {
      const { entries, keys } = unpackDecrypt(message);
      return packDecrypted(message.id, await decryptBodies(suite, entries, keys));
    }
  }
}

function send(reply: FromBulk): void {
  const transfer: ArrayBuffer[] = [];
  if (reply.kind === "checked") transfer.push(reply.hashes.buffer);
  if (reply.kind === "decrypted") transfer.push(reply.bodies.buffer, reply.lengths.buffer);
  self.postMessage(reply, transfer);
}

/**
 * Messages are handled one at a time. Concurrent ones would keep all their buffers alive and slow
 * down garbage collection.
 */
let last: Promise<void> = Promise.resolve();
self.addEventListener("message", ({ data }: MessageEvent<ToBulk>) => {
  last = last.then(() => handle(data)).then(send, () => send({ kind: "failed", id: data.id }));
});
send({ kind: "ready" });
