/** One replica's hash chain of encrypted entries (section 4). */
import { randomBytes } from "node:crypto";
import { check, concat, u32, u64, zeros } from "./bytes.ts";
import { decrypt, encrypt, hash, hash16, kdf, sign, verify, VERSION_AND_SUITE } from "./crypto.ts";
import { epochId } from "./keys.ts";

export interface Item {
  readonly epoch: Buffer;
  readonly distance: number;
  readonly nonce: Buffer;
  readonly bodyLength: number;
  readonly bodyHash: Buffer;
  /** Undefined if the entry was erased. */
  readonly body: Buffer | undefined;
}

type HeaderFields = Omit<Item, "body" | "bodyHash">;

export class Log {
  readonly id: Buffer;
  readonly key: Buffer;
  readonly items: Item[] = [];
  readonly #tag: Buffer;
  /** Indexed by seq, so the first is entry 1's `prevHash`. */
  readonly #hashes: Buffer[] = [zeros(32)];

  constructor(tag: Buffer, key: Buffer) {
    this.#tag = tag;
    this.key = key;
    this.id = hash16("skein/replica", key);
  }

  get lastHash(): Buffer {
    return this.#hashes.at(-1)!;
  }

  /** Stores a batch, or throws and stores none of it. */
  receive(firstSeq: number, items: Item[], signature: Buffer): void {
    check(firstSeq >= 1 && firstSeq <= this.items.length + 1, "Gap in a log");
    let previous = this.#hashes[firstSeq - 1]!;
    const hashes = items.map((item, index) => {
      previous = hash("skein/entry/1", this.#aad(firstSeq + index, previous, item), item.bodyHash);
      return previous;
    });
    const lastSeq = firstSeq + items.length - 1;
    verify(this.key, "skein/head/1", this.#tag, this.id, u64(lastSeq), previous, signature);
    const held = this.#hashes.slice(firstSeq, lastSeq + 1);
    check(
      held.every((known, index) => known.equals(hashes[index]!)),
      "Forked logs are not supported",
    );
    this.items.push(...items.slice(held.length));
    this.#hashes.push(...hashes.slice(held.length));
  }

  /** Appends an own entry. The whole log is one writer session, since it lasts one process. */
  append(contentKey: Buffer, plaintext: Buffer): void {
    const distance = this.items.length;
    const seq = distance + 1;
    const session = this.items[0]?.nonce ?? randomBytes(16);
    const nonce = distance === 0 ? session : zeros(16);
    const bodyLength = plaintext.length + 16;
    const fields = { epoch: epochId(contentKey), distance, nonce, bodyLength };
    const aad = this.#aad(seq, this.lastHash, fields);
    const key = kdf(contentKey, "skein/log/1", this.id, session);
    const body = encrypt(key, concat(u32(0), u64(seq)), plaintext, aad);
    const bodyHash = hash("skein/body/1", body);
    this.items.push({ ...fields, body, bodyHash });
    this.#hashes.push(hash("skein/entry/1", aad, bodyHash));
  }

  signHead(seed: Buffer, seq: number): Buffer {
    return sign(seed, "skein/head/1", this.#tag, this.id, u64(seq), this.#hashes[seq]!);
  }

  decrypt(seq: number, contentKey: Buffer): Buffer {
    const item = this.items[seq - 1];
    check(item?.body, "Erased entry");
    const key = kdf(contentKey, "skein/log/1", this.id, this.sessionNonce(seq - item.distance));
    const aad = this.#aad(seq, this.#hashes[seq - 1]!, item);
    return decrypt(key, concat(u32(0), u64(seq), item.body), aad);
  }

  sessionNonce(seq: number): Buffer {
    const item = this.items[seq - 1];
    check(item?.distance === 0, "The entry opens no writer session");
    return item.nonce;
  }

  /** The header up to `bodyHash`. */
  #aad(seq: number, previous: Buffer, item: HeaderFields): Buffer {
    const position = concat(VERSION_AND_SUITE, this.#tag, this.id, u64(seq), previous);
    return concat(position, item.epoch, u32(item.distance), item.nonce, u32(item.bodyLength));
  }
}
