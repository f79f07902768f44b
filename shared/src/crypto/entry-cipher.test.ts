import { beforeAll, describe, expect, it } from "vitest";
import { fromHex } from "../bytes/bytes.ts";
import { documentId, replicaPrefix, spaceTag } from "../id/id.ts";
import { chainHashes, verifyHead, zeroHash } from "../log/chain.ts";
import {
  type Entry,
  headerAad,
  headerAadBytes,
  headerBytes,
  type HeaderFields,
  headMessage,
  type Batch,
  type WriterSession,
} from "../log/entry.ts";
import type { Plain } from "../log/plain.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { concatBytes } from "../bytes/bytes.ts";
import { countedNonce } from "./counted-nonce.ts";
import { Keyring } from "./keyring.ts";
import { nobleSuite } from "./noble-suite.contract.ts";
import {
  type EntryDraft,
  type EntryDecryptor,
  type EntryPlace,
  type EntryEncryptor,
  decryptBatch,
  type EncryptedEntry,
  encryptEntry,
} from "./entry-cipher.ts";

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length).fill(7), fraction: () => 0 });
const space = spaceTag(fromHex("11".repeat(16)));
const nonce = fromHex("44".repeat(16));
const otherNonce = fromHex("45".repeat(16));
const opens: WriterSession = { kind: "opens", nonce };
const plain: Plain = {
  deps: [{ replica: replicaPrefix(fromHex("abababababababab")), seq: 9 }],
  lamport: 12,
  document: documentId(fromHex("0001020304050607")),
  operations: [{ kind: 0x30, payload: new TextEncoder().encode("hello") }],
};

let encryptor: EntryEncryptor;
let keyring: Keyring;

beforeAll(async () => {
  const { publicKey, secret } = await suite.newSigningPair();
  keyring = new Keyring(suite, space, fromHex("55".repeat(32)));
  encryptor = { keyring, space, replica: replicaIdOf(suite, publicKey), publicKey, secret };
});

const encrypt = (change: Partial<EntryDraft> = {}): Promise<EncryptedEntry> =>
  encryptEntry(encryptor, { seq: 1, previous: zeroHash, writer: opens, nonce, plain, ...change });

const decrypt = async (
  entry: Entry,
  {
    of = keyring,
    nonce: sessionNonce = nonce,
    ...change
  }: Partial<EntryPlace> & {
    of?: EntryDecryptor;
    nonce?: Uint8Array;
  } = {},
) => {
  const { replica = encryptor.replica, seq: first = 1, previous = zeroHash } = change;
  const batch = { replica, first, previous, entries: [entry], hashes: [] };
  return (await decryptBatch(of, batch, () => sessionNonce))[0];
};

function encryptedBody(entry: Entry): Uint8Array {
  if (entry.body.kind !== "encrypted") throw new Error("erased");
  return entry.body.encrypted;
}

describe("an encrypted log entry", () => {
  it("decrypts to its original content", async () => {
    const { entry } = await encrypt();
    expect(await decrypt(entry)).toEqual(plain);
  });

  it("extends the hash chain, which one signature covers", async () => {
    const first = await encrypt();
    const second = await encrypt({
      seq: 2,
      previous: first.hash,
      writer: { kind: "continues", distance: 1 },
    });
    const batch: Batch = {
      replica: encryptor.replica,
      first: 1,
      entries: [first.entry, second.entry],
      signature: second.signature,
    };
    const hashes = chainHashes(suite, space, batch, zeroHash);
    expect(hashes).toEqual([first.hash, second.hash]);
    expect(await verifyHead(suite, space, batch, hashes, encryptor.publicKey)).toBe(true);
    const decrypted = await decrypt(second.entry, { seq: 2, previous: first.hash });
    expect(decrypted).toEqual(plain);
  });

  it("is padded to hide small differences in length", async () => {
    const long = (length: number) =>
      encrypt({ plain: { ...plain, operations: [{ kind: 1, payload: new Uint8Array(length) }] } });
    const [short, longer] = [await long(300), await long(303)];
    expect(encryptedBody(short.entry).length).toBe(encryptedBody(longer.entry).length);
  });

  it("with an unknown key is deferred, and decrypts once the key arrives", async () => {
    const other = new Keyring(suite, space, fromHex("66".repeat(32)));
    const { entry } = await encryptEntry(
      { ...encryptor, keyring: other },
      { seq: 1, previous: zeroHash, writer: opens, nonce, plain },
    );
    const waiting = new Keyring(suite, space, fromHex("55".repeat(32)));
    expect(await decrypt(entry, { of: waiting })).toBe("unknown epoch");
    waiting.add(fromHex("66".repeat(32)));
    expect(await decrypt(entry, { of: waiting })).toEqual(plain);
  });

  it("has no effect once its body is erased", async () => {
    const { entry } = await encrypt();
    const body = { kind: "erased", hash: zeroHash, length: encryptedBody(entry).length } as const;
    expect(await decrypt({ ...entry, body })).toBe("void");
  });

  it("has no effect if it decrypts to malformed plaintext", async () => {
    const key = await keyring.logKey(keyring.current, encryptor.replica, nonce);
    if (key === undefined) throw new Error("no key");
    const nonsense = new Uint8Array(40).fill(0xff);
    const fields: HeaderFields = {
      suite: 1,
      space,
      replica: encryptor.replica,
      seq: 1,
      previous: zeroHash,
      epoch: keyring.current,
      writer: opens,
      bodyLength: nonsense.length + 16,
    };
    const encrypted = await suite.encrypt(key, countedNonce(1), nonsense, headerAad(fields));
    const entry: Entry = {
      epoch: keyring.current,
      writer: opens,
      body: { kind: "encrypted", encrypted },
    };
    expect(await decrypt(entry)).toBe("void");
  });
});

describe("a batch of encrypted entries", () => {
  /** Entries 1 to 5 of two writer sessions: 1 opens, 2 continues it, 3 opens, 4 and 5 continue each. */
  const writers: [WriterSession, Uint8Array][] = [
    [opens, nonce],
    [{ kind: "continues", distance: 1 }, nonce],
    [{ kind: "opens", nonce: otherNonce }, otherNonce],
    [{ kind: "continues", distance: 1 }, otherNonce],
    [{ kind: "continues", distance: 4 }, nonce],
  ];
  let encrypted: EncryptedEntry[];
  const batchFrom = (index: number) => ({
    replica: encryptor.replica,
    first: index + 1,
    entries: encrypted.slice(index).map(({ entry }) => entry),
    previous: encrypted[index - 1]?.hash ?? zeroHash,
    hashes: encrypted.slice(index).map(({ hash }) => hash),
  });

  beforeAll(async () => {
    encrypted = [];
    for (const [index, [writer, of]] of writers.entries()) {
      const previous = encrypted[index - 1]?.hash ?? zeroHash;
      encrypted.push(await encrypt({ seq: index + 1, previous, writer, nonce: of }));
    }
  });

  it("decrypts completely when its entries use keys derived from different nonces", async () => {
    const decrypted = await decryptBatch(keyring, batchFrom(0), () => undefined);
    expect(decrypted).toEqual([plain, plain, plain, plain, plain]);
  });

  it("read from the middle of a log is decrypted by asking the caller for the nonce stored in an earlier entry", async () => {
    const asked: number[] = [];
    const decrypted = await decryptBatch(keyring, batchFrom(1), (seq) => {
      asked.push(seq);
      return nonce;
    });
    expect(decrypted).toEqual([plain, plain, plain, plain]);
    expect(asked).toEqual([1, 1]);
  });

  it("marks an entry as invalid if it refers to an earlier entry for its nonce and that entry has none", async () => {
    const batch = batchFrom(0);
    const entries = batch.entries.map((entry, index): Entry =>
      index < 3 ? entry : { ...entry, writer: { kind: "continues", distance: index - 1 } },
    );
    const decrypted = await decryptBatch(keyring, { ...batch, entries }, () => nonce);
    expect(decrypted).toEqual([plain, plain, plain, "void", "void"]);
    expect(await decryptBatch(keyring, batchFrom(4), () => undefined)).toEqual(["void"]);
  });
});

describe("a tampered entry", () => {
  it("fails to decrypt if any byte of its body is changed", async () => {
    const { entry } = await encrypt();
    const body = encryptedBody(entry);
    for (let at = 0; at < body.length; at++) {
      const encrypted = body.map((byte, index) => (index === at ? byte ^ 0x80 : byte));
      const tampered: Entry = { ...entry, body: { kind: "encrypted", encrypted } };
      expect(await decrypt(tampered), `byte ${at}`).toBe("void");
    }
    for (const length of [0, 15, 16, body.length - 1]) {
      const encrypted = body.subarray(0, length);
      const tampered: Entry = { ...entry, body: { kind: "encrypted", encrypted } };
      expect(await decrypt(tampered), `length ${length}`).toBe("void");
    }
  });

  it("fails to decrypt at any other log position", async () => {
    const { entry } = await encrypt();
    const logKey: EntryDecryptor["logKey"] = (...args) => keyring.logKey(...args);
    const elsewhere = spaceTag(fromHex("12".repeat(16)));
    const someone = replicaIdOf(suite, new Uint8Array(32));
    const continues: Entry = { ...entry, writer: { kind: "continues", distance: 1 } };
    const reopened: Entry = {
      ...entry,
      writer: { kind: "opens", nonce: fromHex("45".repeat(16)) },
    };
    expect(await decrypt(entry, { of: { suite, logKey, space: elsewhere } })).toBe("void");
    expect(await decrypt(entry, { of: { logKey, space, suite: { ...suite, id: 0 } } })).toBe(
      "void",
    );
    expect(await decrypt(entry, { replica: someone })).toBe("void");
    expect(await decrypt(entry, { seq: 2 })).toBe("void");
    expect(await decrypt(entry, { previous: new Uint8Array(32).fill(1) })).toBe("void");
    const second = await encrypt({ seq: 2, writer: continues.writer });
    expect(await decrypt(second.entry, { seq: 2 })).toEqual(plain);
    expect(await decrypt(second.entry, { seq: 2, nonce: otherNonce })).toBe("void");
    expect(await decrypt(continues)).toBe("void");
    expect(await decrypt(reopened)).toBe("void");
  });

  it("fails to decrypt if any byte of its header is changed", async () => {
    const { entry } = await encrypt();
    const encrypted = encryptedBody(entry);
    const key = await keyring.logKey(keyring.current, encryptor.replica, nonce);
    if (key === undefined) throw new Error("no key");
    const aad = headerAad({
      suite: 1,
      space,
      replica: encryptor.replica,
      seq: 1,
      previous: zeroHash,
      epoch: entry.epoch,
      writer: entry.writer,
      bodyLength: encrypted.length,
    });
    expect(aad.length).toBe(headerAadBytes);
    expect(await suite.decrypt(key, countedNonce(1), encrypted, aad)).toBeDefined();
    for (let at = 0; at < aad.length; at++) {
      const tampered = aad.map((byte, index) => (index === at ? byte ^ 1 : byte));
      expect(
        await suite.decrypt(key, countedNonce(1), encrypted, tampered),
        `${at}`,
      ).toBeUndefined();
    }
  });

  it("fails the signature when any byte of its header, body hash included, is wrong", async () => {
    const { entry, hash, signature } = await encrypt();
    const encrypted = encryptedBody(entry);
    const header = concatBytes(
      headerAad({
        suite: 1,
        space,
        replica: encryptor.replica,
        seq: 1,
        previous: zeroHash,
        epoch: entry.epoch,
        writer: entry.writer,
        bodyLength: encrypted.length,
      }),
      suite.hash("skein/body/1", encrypted),
    );
    const holds = (bytes: Uint8Array) => {
      const message = headMessage(space, encryptor.replica, 1, suite.hash("skein/entry/1", bytes));
      return suite.verify(encryptor.publicKey, "skein/head/1", message, signature);
    };
    expect(header.length).toBe(headerBytes);
    expect(suite.hash("skein/entry/1", header)).toEqual(hash);
    expect(await holds(header)).toBe(true);
    for (let at = 0; at < header.length; at++) {
      const tampered = header.map((byte, index) => (index === at ? byte ^ 1 : byte));
      expect(await holds(tampered), `byte ${at}`).toBe(false);
    }
  });
});
