/** Entry plaintexts, and the order in which they apply (sections 4.1 to 4.3). */
import {
  bytes,
  check,
  concat,
  hex,
  list,
  Reader,
  u32,
  unlessInvalid,
  varint,
  zeros,
} from "./bytes.ts";
import { hash } from "./crypto.ts";
import { epochId, type Keys } from "./keys.ts";
import type { Log } from "./log.ts";

export const Kind = {
  introduce: 0x01,
  genesis: 0x10,
  invite: 0x11,
  join: 0x13,
  remove: 0x15,
  role: 0x16,
  seen: 0x18,
  change: 0x20,
  fields: 0x21,
  post: 0x30,
  edit: 0x31,
  delete: 0x32,
  update: 0x40,
};

export interface Operation {
  readonly kind: number;
  readonly payload: Buffer;
}

interface Plaintext {
  readonly deps: { readonly prefix: Buffer; readonly seq: number }[];
  readonly lamport: number;
  readonly document: Buffer;
  readonly operations: Operation[];
}

export interface Entry extends Plaintext {
  readonly log: Log;
  readonly seq: number;
}

const VOID: Plaintext = { deps: [], lamport: 0, document: zeros(0), operations: [] };

export function builtInDocument(tag: Buffer, name: string): Buffer {
  return hash("skein/document", tag, Buffer.from(name)).subarray(0, 8);
}

export function encodePlaintext(seq: number, entry: Plaintext): Buffer {
  const encoded = concat(
    list(entry.deps.map((dep) => concat(dep.prefix, varint(dep.seq)))),
    varint(entry.lamport - seq),
    entry.document,
    ...entry.operations.map(({ kind, payload }) => concat(varint(kind), bytes(payload))),
  );
  if (encoded.length < 64) return encoded;
  const exponent = Math.floor(Math.log2(encoded.length));
  const step = 2 ** (exponent - Math.floor(Math.log2(exponent)) - 1);
  return Buffer.concat([encoded], Math.ceil(encoded.length / step) * step);
}

function decodePlaintext(seq: number, plaintext: Buffer): Plaintext {
  const input = new Reader(plaintext);
  const deps = input.list(() => ({ prefix: input.take(8), seq: input.varint() }));
  const [lamport, document] = [input.varint() + seq, input.take(8)];
  const operations: Operation[] = [];
  while (input.rest[0]) operations.push({ kind: input.varint(), payload: input.bytes() });
  check(input.rest.equals(zeros(input.rest.length)), "Invalid padding");
  check(deps.length <= 64 && operations.length <= 256 && lamport <= 2 ** 48, "Entry over a limit");
  return { deps, lamport, document, operations };
}

/** Decrypts each log up to its first unknown key, and returns the entries in total order. */
export function decryptLogs(logs: Iterable<Log>, keys: Keys): Entry[] {
  const keysByEpoch = new Map(keys.contentKeys.map((key) => [hex(epochId(key)), key]));
  const entries: Entry[] = [];
  for (const log of logs) {
    for (const [index, item] of log.items.entries()) {
      const [seq, key] = [index + 1, keysByEpoch.get(hex(item.epoch))];
      if (item.body && !key) break;
      const plaintext = key && unlessInvalid(() => decodePlaintext(seq, log.decrypt(seq, key)));
      entries.push({ log, seq, ...(plaintext ?? VOID) });
    }
  }
  return entries.sort(
    (a, b) => a.lamport - b.lamport || a.log.id.compare(b.log.id) || a.seq - b.seq,
  );
}

/** Omits the entries that wait for a predecessor or dependency. */
export function withoutDeferred(entries: Entry[]): Entry[] {
  const positions = new Map<string, number>();
  const position = (id: Buffer): number => positions.get(hex(id.subarray(0, 8))) ?? 0;
  for (let hasAdvanced = true; hasAdvanced;) {
    hasAdvanced = false;
    for (const { log, seq, deps } of entries) {
      if (position(log.id) !== seq - 1) continue;
      if (deps.some((dep) => position(dep.prefix) < dep.seq)) continue;
      positions.set(hex(log.id.subarray(0, 8)), seq);
      hasAdvanced = true;
    }
  }
  return entries.filter(({ log, seq }) => seq <= position(log.id));
}

/** Visits one document's operations. A ProtocolError voids only the operation that caused it. */
export function forEachOperation(
  entries: Entry[],
  document: Buffer,
  visit: (kind: number, input: Reader, entry: Entry, index: number) => void,
): void {
  for (const entry of entries) {
    if (!entry.document.equals(document)) continue;
    for (const [index, { kind, payload }] of entry.operations.entries()) {
      unlessInvalid(() => visit(kind, new Reader(payload), entry, index));
    }
  }
}

/** Reads a `peer` field and returns the seed of the Yjs client id or Automerge actor. */
export function readPeerSeed(input: Reader, { log, seq, document }: Entry): Buffer {
  const nonce = log.sessionNonce(seq - input.varint());
  return hash("skein/peer/1", log.id, document, nonce, u32(input.varint()));
}
