/**
 * Recomputes with OpenSSL the signatures, hashes and derivations of docs/protocol.md that no other
 * vector test does, and compares them with the golden vectors. Also checks that none is missing.
 */
import { suggestionDigest } from "@skein/client/runtime/unread/suggestion-news.ts";
import { argon2Sync, hkdfSync } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { realEnv } from "@skein/client/engine/core/page-platform.ts";
import { requestPasskey } from "@skein/client/platform/webauthn.ts";
import { RowCipher } from "@skein/shared/device/encrypted-kv.ts";
import { decodePasskeyRecord, vaultOf } from "@skein/shared/space/passkey-vault.ts";
import { lateEditsId } from "@skein/client/runtime/audiences/late-edits-note.ts";
import { columnDigest } from "@skein/client/runtime/audiences/withheld-columns.ts";
import { bridgeOrigin } from "@skein/client/runtime/bridge/room-merger.ts";
import { nextDocument } from "@skein/client/engine/core/deleted-documents.ts";
import { documentNamed } from "@skein/client/engine/core/stored-document.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { addressOfRoom } from "@skein/server/store/yjs-address.ts";
import { MemoryRelayStore } from "@skein/server/store/memory.ts";
import { isRemembered } from "@skein/server/sync/certificate-history.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { bodyRestoreLabel, bodyRestoreStatement } from "@skein/shared/log/body-restore.ts";
import { keyReplyLabel, keyReplyStatement } from "@skein/shared/protocol/key-reply.ts";
import { signKeyCheckpoint } from "@skein/shared/space/key-checkpoint.ts";
import { omissionOrigin } from "@skein/shared/crdt/engine/omission.ts";
import { remoteOrigin } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { Writing } from "@skein/shared/device/kv.ts";
import { joined, newSegment, packBatch } from "@skein/shared/device/log-segments.ts";
import { putSpare } from "@skein/shared/device/spares.ts";
import {
  documentId,
  epochId,
  memberId,
  registerName,
  replicaId,
  spaceTag,
} from "@skein/shared/id/id.ts";
import type { Entry } from "@skein/shared/log/entry.ts";
import { saltOfFounder } from "@skein/shared/space/founder.ts";
import { AES256GCM, ed25519PublicKey, H, KDF, S, x25519PublicKey } from "../../support/open-ssl.ts";
import { bytesOf, type Field, fieldOf, hexOf, loadVectors } from "../../support/vectors.ts";
import { retirementLabel, retirementStatement } from "@skein/shared/protocol/retirement.ts";

interface Vector {
  readonly name: string;
  readonly bytes: readonly Field[];
  readonly [field: string]: unknown;
}
const all = (file: string) =>
  loadVectors<Vector>(file).map((vector) => [vector.name, vector] as const);
const first = (file: string): Vector => {
  const [vector] = loadVectors<Vector>(file);
  if (vector === undefined) throw new Error(`no vector in ${file}`);
  return vector;
};
const raw = (hex: unknown): Buffer => Buffer.from(String(hex), "hex");
const text = (words: string): Buffer => Buffer.from(words);
const u32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, "0"), "hex");
const suite = relaySuite();
const nothing = Buffer.of();
const signed = (fields: readonly Field[]) => bytesOf(fields.slice(0, -1));
const signatureOf = (fields: readonly Field[]) => hexOf(fields.slice(-1));
const seedOf = ({ signer }: Vector) => raw((signer as { readonly seed: string }).seed);

/** Certificate 0 of the space derived from a secret, which determines its tag. */
function tagOfSecret(secret: Uint8Array, label: string): string {
  const part = (name: string) => KDF(secret, label, text(name));
  const keys = ["read", "write", "admin"].map((name) => ed25519PublicKey(part(name)));
  const head = Buffer.concat([raw("0101"), u32(0), Buffer.alloc(32), part("salt").subarray(0, 16)]);
  return H("skein/space", Buffer.concat([head, ...keys]))
    .subarray(0, 16)
    .toString("hex");
}

it.each([
  ["prune-commands.json", "skein/truncation/1"],
  ["body-drops.json", "skein/body-drop/1"],
  ["blob-drops.json", "skein/blob-drop/1"],
])("OpenSSL reproduces the signatures of %s", (file, label) => {
  for (const [, vector] of all(file)) {
    const signature = S(seedOf(vector), label, signed(vector.bytes));
    expect(signature.toString("hex")).toBe(signatureOf(vector.bytes));
  }
});

it.each(all("access-tokens.json"))(
  "OpenSSL reproduces an access token that %s",
  (_name, vector) => {
    const { seed } = vector["key"] as { readonly seed: string };
    const message = bytesOf(vector["message"] as readonly Field[]);
    const signature = S(raw(seed), "skein/blob-pass/1", message);
    expect(signature.toString("hex")).toBe(signatureOf(vector.bytes));
  },
);

it.each(all("presence-updates.json"))(
  "OpenSSL reproduces a presence update: %s",
  (_name, vector) => {
    const message = Buffer.concat([raw(vector["space"]), signed(vector.bytes)]);
    const signature = S(seedOf(vector), "skein/presence/1", message);
    expect(signature.toString("hex")).toBe(signatureOf(vector.bytes));
  },
);

it.each(all("members.json"))("OpenSSL derives the keys and the space from %s", (_name, vector) => {
  const seed = raw(vector["seed"]);
  const signing = ed25519PublicKey(KDF(seed, "skein/member-signing/1", nothing));
  const agreement = x25519PublicKey(KDF(seed, "skein/member-agreement/1", nothing));
  expect(signing.toString("hex")).toBe(vector["signingKey"]);
  expect(agreement.toString("hex")).toBe(vector["agreementKey"]);
  const personal = vector["personal"] as Readonly<Record<string, string>>;
  const part = (name: string) => KDF(seed, "skein/personal-space/1", text(name)).toString("hex");
  expect(part("content")).toBe(personal["contentKey"]);
  for (const name of ["read", "write", "admin"]) expect(part(name)).toBe(personal[name]);
  expect(personal["certificate"]).toContain(part("salt").slice(0, 32));
});

it.each(all("objects.json"))("OpenSSL reproduces an encrypted object: %s", (_name, vector) => {
  const key = KDF(raw(vector["key"]), "skein/object/1", nothing);
  expect(key.toString("hex")).toBe(vector["contentKey"]);
  const {
    hex,
    byte,
    length = 0,
  } = vector["plain"] as {
    readonly hex?: string;
    readonly byte?: string;
    readonly length?: number;
  };
  const plain = hex === undefined ? Buffer.alloc(length, raw(byte)) : raw(hex);
  const chunks = vector["chunks"] as readonly { readonly id: string }[];
  for (const [at, { id }] of chunks.entries()) {
    const nonce = Buffer.concat([u32(0), u32(at === chunks.length - 1 ? 1 : 0), u32(at)]);
    const chunk = plain.subarray(at * 196_608, (at + 1) * 196_608);
    expect(H("skein/blob/1", AES256GCM(key, nonce, chunk, nothing)).toString("hex")).toBe(id);
  }
});

it.each(all("rotations.json"))(
  "OpenSSL reproduces a key rotation's signature, ciphertext and combined key: %s",
  (_name, vector) => {
    const [before, now] = (vector["contentKeys"] as readonly string[]).map(raw);
    const certificate = vector["certificate"] as readonly Field[];
    const record = vector["record"] as readonly Field[];
    if (before === undefined || now === undefined) throw new Error("two content keys");
    const salt = H("skein/content-key", now).subarray(0, 16);
    expect(salt).toEqual(Buffer.from(fieldOf(certificate, "salt")));
    const signature = S(raw(vector["adminSeed"]), "skein/rotation/1", signed(record));
    expect(signature.toString("hex")).toBe(signatureOf(record));
    const hash = H("skein/access-certificate", signed(certificate));
    const encrypted = Buffer.from(fieldOf(record, "encrypted"));
    // The length is followed by a nonce and the ciphertext.
    const nonce = encrypted.subarray(2, 14);
    const plain = bytesOf(vector["plain"] as readonly Field[]);
    const box = AES256GCM(
      KDF(before, "skein/rotation-box/1", hash),
      nonce,
      plain,
      fieldOf(record, "space tag"),
    );
    expect(encrypted.subarray(14)).toEqual(box);
    const keys = [now, raw(vector["other"])].toSorted((a, b) => a.compare(b));
    expect(H("skein/joined-content-keys", Buffer.concat(keys)).toString("hex")).toBe(
      vector["joined"],
    );
  },
);

it.each(all("linking.json"))(
  "OpenSSL reproduces the hashes and confirmation digits for linking a device: %s",
  (_name, vector) => {
    const fields = (name: string) => vector[name] as readonly Field[];
    const reveal = Buffer.from(bytesOf(fields("reveal").slice(2)));
    const commitment = H("skein/linking-commitment/1", reveal);
    expect(commitment).toEqual(Buffer.from(fieldOf(fields("commit"), "commitment")));
    const said = ["commit", "answer", "reveal"].map((name) => bytesOf(fields(name)));
    const transcript = H("skein/linking/1", Buffer.concat([raw(vector["space"]), ...said]));
    expect(transcript.toString("hex")).toBe(vector["transcript"]);
    const digits = transcript.readUIntBE(0, 6) % 1_000_000;
    expect(`${digits}`.padStart(6, "0")).toBe(vector["digits"]);

    // The space in which the devices meet.
    expect(tagOfSecret(raw(vector["secret"]), "skein/linking-space/1")).toBe(vector["space"]);
  },
);

it("OpenSSL derives the id of the mailbox for an invite link's join requests from the link's secret", () => {
  const vector = first("asking.json");
  const { plain } = vector["preview"] as { readonly plain: readonly Field[] };
  const secret = fieldOf(plain, "lobby secret");
  expect(tagOfSecret(secret, "skein/anteroom/1")).toBe(vector["lobby"]);
});

it("OpenSSL derives a passkey's vault, its replica key and the key that unlocks a device", async () => {
  const file = new URL("../upgrade/fixtures/passkey.json", import.meta.url);
  const stored = JSON.parse(readFileSync(file, "utf8")) as Record<string, string>;
  const [secret, { random }] = [raw(stored["secret"]), realEnv(crypto)];
  const tag = tagOfSecret(secret, "skein/passkey-space/1");
  expect((await vaultOf(nobleSuite(random), secret)).tag).toBe(tag);
  const replica = ed25519PublicKey(KDF(raw(stored["seed"]), "skein/passkey-replica/1", raw(tag)));
  expect(Buffer.from(decodePasskeyRecord(raw(stored["record"]))?.publicKey ?? [])).toEqual(replica);
  const key = new Uint8Array(hkdfSync("sha256", secret, nothing, "skein/passkey-lock/1", 32));
  const row = { sealed: 1, bytes: new Uint8Array(raw(stored["lock"])) };
  const keys = new RowCipher([key], random).decrypt("meta", "lock", row);
  expect(keys).toEqual([new Uint8Array(raw(stored["rowKey"]))]);
});

it("a passkey is asked for the PRF output of the protocol's input", async () => {
  const get = vi.fn<(options: unknown) => Promise<null>>(async () => null);
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal("PublicKeyCredential", {});
  vi.stubGlobal("location", { hostname: "skein.example" });
  vi.stubGlobal("navigator", { credentials: { get } });
  await requestPasskey([]);
  const input = new TextEncoder().encode("skein/passkey/1");
  expect(get.mock.lastCall).toHaveProperty("0.publicKey.extensions.prf.eval.first", input);
});

it("OpenSSL reproduces the checksums of a device's stored data", () => {
  const previous = Buffer.alloc(32, 1);
  const [one, two] = [text("a group"), text("another")];
  const check = H("skein/segment/1", Buffer.concat([previous, one]));
  const segment = newSegment(suite, previous, one, 1);
  expect(Buffer.from(segment.check)).toEqual(check);
  expect(Buffer.from(joined(suite, segment, two, 2).check)).toEqual(
    H("skein/segment/1", Buffer.concat([check, two])),
  );

  const rows: { readonly bytes: Uint8Array; readonly check: Uint8Array }[] = [];
  const tx = { put: (_store: string, _key: unknown, row: (typeof rows)[number]) => rows.push(row) };
  const entry: Entry = {
    epoch: epochId(Buffer.alloc(8)),
    writer: { kind: "opens", nonce: Buffer.alloc(16) },
    body: { kind: "encrypted", encrypted: Buffer.alloc(80, 3) },
  };
  const batch = { first: 1, entries: [entry], signature: Buffer.alloc(64, 2) };
  const id = Buffer.alloc(16);
  putSpare(tx as unknown as Writing, suite, spaceTag(id), replicaId(id), batch);
  expect(rows.map((row) => Buffer.from(row.check))).toEqual([H("skein/spare/1", packBatch(batch))]);
});

it("OpenSSL derives the address of a Yjs room", () => {
  const address = H("skein/yjs-room", text("garden")).subarray(0, 16);
  expect(addressOfRoom("garden")).toBe(address.toString("hex"));
});

it.each(all("founders.json"))(
  "OpenSSL reproduces the salt that ties a space to its creator: %s",
  (_name, vector) => {
    const [adminKey, founder] = [raw(vector["adminKey"]), raw(vector["founder"])];
    const mark = H("skein/founder/1", adminKey).subarray(0, 4);
    const name = H("skein/founder/1", Buffer.concat([adminKey, founder])).subarray(0, 12);
    expect(Buffer.concat([mark, name]).toString("hex")).toBe(vector["salt"]);
    const salt = saltOfFounder(suite, adminKey, memberId(founder));
    expect(Buffer.from(salt).toString("hex")).toBe(vector["salt"]);
  },
);

it("OpenSSL reproduces the safety numbers", () => {
  const digitsOf = (of: Uint8Array): string => {
    let hash: Buffer = nothing;
    for (let round = 0; round < 5_200; round++) {
      hash = H("skein/safety-number/1", Buffer.concat([hash, of]));
    }
    const group = (at: number) => `${hash.readUIntBE(at * 5, 5) % 100_000}`.padStart(5, "0");
    return [0, 1, 2, 3, 4, 5].map(group).join("");
  };
  const [pair, list] = loadVectors<Vector>("safety-numbers.json");
  if (pair === undefined || list === undefined) throw new Error("two vectors");
  const keys = pair["keys"] as readonly (readonly string[])[];
  expect(
    keys
      .map((own) => digitsOf(raw(own.join(""))))
      .toSorted()
      .join(""),
  ).toBe(pair["digits"]);
  const members = (list["members"] as readonly (readonly [string, string])[]).toSorted(([a], [b]) =>
    a < b ? -1 : 1,
  );
  const role = (name: string) => ["reader", "editor", "owner"].indexOf(name) + 1;
  const rows = members.map(([id, name]) => Buffer.concat([raw(id), Buffer.of(role(name))]));
  const whole = H("skein/member-list/1", Buffer.concat([raw(list["space"]), ...rows]));
  expect(digitsOf(whole)).toBe(list["digits"]);
});

it("OpenSSL reproduces a snapshot's digests, and the points where it splits a channel's messages into parts", () => {
  const named = new Map(all("snapshots.json"));
  for (const name of ["messages", "operations", "sessions"]) {
    const part = named.get(name);
    const digest = H("skein/manifest-part/1", bytesOf(part?.bytes ?? []));
    expect(digest.toString("hex")).toBe(part?.["digest"]);
  }
  const cuts = named.get("boundaries");
  const found: number[] = [];
  for (let seq = 1; seq <= Number(cuts?.["seqsTo"]); seq++) {
    const place = [raw(cuts?.["replica"]), u32(0), u32(seq), Buffer.of(Number(cuts?.["index"]))];
    const hash = H("skein/cut/1", Buffer.concat(place));
    if (hash.readUInt16BE(0) % 512 === 0) found.push(seq);
  }
  expect(found).toEqual(cuts?.["boundaries"]);
});

it("a snapshot's digest is the hash of its manifest without blob references", () => {
  const ofReferences = new Set(["key", "size", "chunks", "blob id"]);
  for (const [name, { bytes, canonicalDigest }] of all("snapshots.json")) {
    if (!name.startsWith("manifest")) continue;
    const said = bytes.filter(([field]) => !ofReferences.has(field));
    expect(H("skein/manifest/1", bytesOf(said)).toString("hex")).toBe(canonicalDigest);
  }
});

it("OpenSSL reproduces the response to a join request", () => {
  const vector = first("asking.json");
  const { seed } = vector["asker"] as { readonly seed: string };
  const { plain } = vector["request"] as { readonly plain: readonly Field[] };
  const secret = KDF(raw(seed), "skein/asking-answer-secret/1", nothing);
  expect(secret).toEqual(Buffer.from(fieldOf(plain, "answer secret")));
  const place = Buffer.concat([raw(vector["lobby"]), raw(vector["replica"])]);
  const declined = vector["declined"] as readonly Field[];
  const key = KDF(secret, "skein/asking-answer/1", place);
  const encrypted = AES256GCM(key, fieldOf(declined, "nonce"), Buffer.of(0), nothing);
  // Skips the length.
  expect(encrypted).toEqual(Buffer.from(fieldOf(declined, "encrypted").subarray(1)));
});

it("OpenSSL derives the key of a backup", () => {
  const vector = first("backups.json");
  const head = vector["head"] as readonly Field[];
  const of = (name: string) => Buffer.from(fieldOf(head, name));
  const slow = argon2Sync("argon2id", {
    message: text(String(vector["passphrase"])),
    nonce: of("salt"),
    memory: of("memory in KiB").readUInt32BE(),
    passes: of("passes").readUInt8(),
    parallelism: of("lanes").readUInt8(),
    tagLength: 32,
  });
  expect(slow.toString("hex")).toBe(vector["key"]);
  const key = KDF(slow, "skein/backup/1", bytesOf(head));
  const plain = bytesOf(vector["plain"] as readonly Field[]);
  const encrypted = AES256GCM(key, Buffer.alloc(12), plain, nothing);
  expect(encrypted).toEqual(
    Buffer.from(fieldOf(vector["chunks"] as readonly Field[], "encrypted")),
  );
});

it("the id of a note of late edits is a hash of the edited note's id and the occasion", () => {
  const [note, occasion] = [Buffer.alloc(8, 7), Buffer.alloc(16, 9)];
  const hash = H("skein/late-edits", Buffer.concat([note, occasion]));
  expect(lateEditsId(suite, documentId(note), occasion)).toBe(documentId(hash.subarray(0, 8)));
});

it("the digest of a withheld column is a hash of its id", () => {
  const hash = H("skein/withheld-column", text("note.Pay"));
  expect(columnDigest(suite, "note.Pay")).toBe(Buffer.from(hash).toString("hex", 0, 4));
});

it("a deleted document's successor has the hash of its id", () => {
  const id = Buffer.alloc(8, 7);
  const next = documentId(H("skein/next-document/1", id).subarray(0, 8));
  expect(nextDocument({ device: { suite } } as never, documentId(id))).toBe(next);
});

it("an SDK document's id is a hash of its space and its Unicode-normalised name", () => {
  const tag = Buffer.alloc(16, 7);
  const hash = H("skein/named-document/1", Buffer.concat([tag, text("caf\u00e9")]));
  const core = { device: { suite }, tag: spaceTag(tag) };
  expect(documentNamed(core as never, "cafe\u0301")).toBe(documentId(hash.subarray(0, 8)));
});

it("a checkpoint that replaces old key rotations has the expected byte layout, and its signature matches OpenSSL's", async () => {
  const [seed, hash] = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];
  const [bytes, bridge] = [Buffer.alloc(214, 3), Buffer.alloc(214, 4)];
  const signer = nobleSuite({ bytes: (length) => new Uint8Array(length), fraction: () => 0 });
  const { payload } = await signKeyCheckpoint(signer, { bytes, hash }, seed, [bridge]);
  const signature = S(seed, "skein/key-checkpoint/1", Buffer.concat([hash, bridge]));
  const fields = [bytes, raw("01"), Buffer.alloc(48), raw("9602"), signature, bridge];
  expect(Buffer.from(payload)).toEqual(Buffer.concat(fields));
});

it("the hash under which a relay remembers an accepted certificate matches the one that OpenSSL computes", async () => {
  const [store, tag, hash] = [new MemoryRelayStore(), spaceTag(Buffer.alloc(16)), Buffer.alloc(32)];
  await store.putMarkers(tag, [H("skein/accepted-certificate/1", hash)]);
  expect(await isRemembered({ suite, store }, tag, hash)).toBe(true);
});

it("OpenSSL's signature verifies for a reply that sends new keys to one device", async () => {
  const [seed, to, rotation] = [Buffer.alloc(32, 1), Buffer.alloc(16, 2), raw("aabb")];
  const signature = S(seed, "skein/key-reply/1", Buffer.concat([raw("08"), to, raw("02aabb")]));
  const statement = keyReplyStatement({ to: replicaId(to), rotation });
  expect(await suite.verify(ed25519PublicKey(seed), keyReplyLabel, statement, signature)).toBe(
    true,
  );
});

it("OpenSSL's signature verifies for the relay command that restores erased entries", async () => {
  const [seed, tag, log] = [Buffer.alloc(32, 1), Buffer.alloc(16, 2), Buffer.alloc(16, 3)];
  const fields = Buffer.concat([raw("0601"), tag, log, raw("020501aa0202bbcc")]);
  const bodies = [
    { seq: 5, encrypted: raw("aa") },
    { seq: 7, encrypted: raw("bbcc") },
  ];
  const statement = bodyRestoreStatement({
    suite: suite.id,
    space: spaceTag(tag),
    log: replicaId(log),
    bodies,
  });
  const signature = S(seed, "skein/body-restore/1", fields);
  expect(await suite.verify(ed25519PublicKey(seed), bodyRestoreLabel, statement, signature)).toBe(
    true,
  );
});

it("the hash of a suggestion that is marked as read matches the one that OpenSSL computes", () => {
  const expected = H("skein/seen-suggestion/1", Buffer.from("7:12/345"));
  expect(suggestionDigest({ device: { suite } } as never, "7:12/345")).toBe(
    Buffer.from(expected).toString("hex"),
  );
});

it("every cryptographic label in the protocol and the code has an OpenSSL test", () => {
  const folder = join(import.meta.dirname, "../..");
  const read = (...path: string[]) => readFileSync(join(folder, ...path), "utf8");
  const sources = globSync("../{shared,server,client}/src/**/*.{ts,tsx}", { cwd: folder }).filter(
    (path) => !/\.(test|contract)\.tsx?$/.test(path),
  );
  const pages = globSync("../docs/protocol/*.md", { cwd: folder });
  expect(pages).not.toEqual([]);
  const labels = new Set(
    ["../docs/protocol.md", ...pages, ...sources].flatMap(
      (path) => read(path).match(/(?<=["'`])skein\/[a-z0-9/-]+/g) ?? [],
    ),
  );
  expect(labels).toContain("skein/segment/1");
  // Origins of Yjs transactions, which are compared and never hashed.
  for (const origin of [bridgeOrigin, omissionOrigin, remoteOrigin]) labels.delete(origin);
  // An import path.
  labels.delete("skein/browser");
  const tests = globSync("conformance/vectors/vectors-*.test.ts", { cwd: folder }).map((path) =>
    read(path),
  );
  const composed = tests.filter((source) => source.includes("open-ssl.ts")).join();
  // These name their labels themselves.
  const vectors = ["ids", "certificates", "admissions", "access"].map((name) =>
    read("vectors", `${name}.json`),
  );
  const has = (label: string) =>
    [composed, ...vectors].some((source) => source.includes(`"${label}"`));
  expect([...labels].filter((label) => !has(label)).toSorted()).toEqual([]);
});

it("OpenSSL's signature verifies for the relay command that retires former devices", async () => {
  const [seed, tag] = [Buffer.alloc(32, 1), Buffer.alloc(16, 2)];
  const [name, log] = [Buffer.alloc(16, 3), Buffer.alloc(16, 4)];
  const fields = Buffer.concat([raw("0501"), tag, raw("010201"), name, raw("01"), log]);
  const statement = retirementStatement({
    suite: suite.id,
    space: spaceTag(tag),
    groups: [{ scope: "all other", names: [registerName(name)], replicas: [replicaId(log)] }],
  });
  const signature = S(seed, "skein/retirement/1", fields);
  expect(await suite.verify(ed25519PublicKey(seed), retirementLabel, statement, signature)).toBe(
    true,
  );
});
