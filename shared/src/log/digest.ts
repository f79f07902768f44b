/**
 * The digests of docs/protocol.md section 8.1: the XOR of the first 16 bytes of the hashes of all
 * logs' last entries (heads), or of all registers (values published outside logs). One small frame
 * shows whether two peers are in sync, and an update costs O(1) (Bellare and Micciancio, "A new
 * paradigm for collision-free hashing", 1997).
 *
 * XOR detects only accidental differences. A member who crafts the heads of more than a hundred
 * logs can cancel one out. Pushing new entries does not depend on the digest.
 */
import { bytesOfId } from "../id/id.ts";
import type { LogHead } from "./store.ts";

export const digestBytes = 16;

class XorDigest {
  readonly #sum = new Uint8Array(digestBytes);

  add(hash: Uint8Array): void {
    this.#flip(hash);
  }

  /** `hash` must have been added before. XOR cannot check that. */
  remove(hash: Uint8Array): void {
    this.#flip(hash);
  }

  /** Replaces `before` with `after`, or adds `after` if `before` is undefined. */
  replace(before: Uint8Array | undefined, after: Uint8Array): void {
    if (before !== undefined) this.#flip(before);
    this.#flip(after);
  }

  /** A copy of the 16 bytes. They are zeros for an empty set. */
  value(): Uint8Array<ArrayBuffer> {
    return this.#sum.slice();
  }

  #flip(hash: Uint8Array): void {
    if (hash.length < digestBytes) throw new RangeError(`a ${hash.length}-byte hash is too short`);
    const sum = this.#sum;
    for (let index = 0; index < digestBytes; index++) {
      sum[index] = (sum[index] ?? 0) ^ (hash[index] ?? 0);
    }
  }
}

/** Over the hash of each log's head. */
export class LogDigest extends XorDigest {}

/**
 * A log's contribution to the digest. A branch (a log split off after conflicting entries) mixes in
 * its id, because a peer that has not split the log yet has the same head under the original id.
 */
export function digestedHead({ replica, hash, branch }: LogHead): Uint8Array {
  if (branch === undefined) return hash;
  const id = bytesOfId(replica);
  return id.map((byte, index) => byte ^ (hash[index] ?? 0));
}

/** Over the bodyHash of each register. */
export class RegisterDigest extends XorDigest {}
