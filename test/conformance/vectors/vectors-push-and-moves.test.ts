/** Web Push, member proofs, move notices and erasure, against bytes composed from docs/protocol. */
import { hash } from "node:crypto";
import { expect, it } from "vitest";
import type { SpaceCore } from "@skein/client/engine/core/space-core.ts";
import { readMoveNotice, writeMoveNotice } from "@skein/client/engine/relays/move-notice.ts";
import { decodeNotice } from "@skein/client/model/chat/event-notice.ts";
import { encodeNotice } from "@skein/client/model/events/encode-notice.ts";
import type { RelayOrigin } from "@skein/client/transport/address.ts";
import { relaySuite } from "@skein/server/base/suite.ts";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { amendmentOf, encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { decryptPreview, encryptPreview } from "@skein/shared/chat/push-preview.ts";
import type { RawOperation } from "@skein/shared/crdt/crdt.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import { documentId, idBytes, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import {
  formatMemberProof,
  memberProofLabel,
  memberProofMessage,
  parseMemberProof,
} from "@skein/shared/protocol/member-proof.ts";
import { subscriptionIdOf } from "@skein/shared/protocol/push.ts";
import { AES256GCM, H, KDF, S, X25519, x25519PublicKey } from "../../support/open-ssl.ts";

const ascending = (first: number, length: number) =>
  Uint8Array.from({ length }, (_, index) => first + index);
const bytes = (...hex: string[]) => fromHex(hex.join(""));
/** A `text` field of under 128 bytes, in hexadecimal. */
const text = (value: string) =>
  toHex(Uint8Array.of(Buffer.byteLength(value), ...Buffer.from(value)));

const seed = ascending(0x80, 32);
const ephemeralSeed = ascending(0xa0, 32);
const suite = nobleSuite({ bytes: () => ephemeralSeed.slice(), fraction: () => 0 });
const space = spaceTag(ascending(0, 16));
const replica = replicaId(ascending(0x10, 16));

it("signs and parses the proof of membership that a device shows to a relay", async () => {
  const origin = "https://relay.example";
  const sponsor = spaceTag(ascending(0x20, 16));
  const expected = toHex(S(seed, "skein/member-proof/1", bytes(text(origin), sponsor, space)));
  expect(expected).toBe(
    "0053c114795144f681b9809b5b0716dffa45332d4e5b16e06199c68896972029d367eae11766b0d0c9371d3c5d4fde81cfbb1a7b6fb5f9a99591723026bbdf0f",
  );

  const { secret } = await suite.signingPairFromSeed(seed);
  const message = memberProofMessage(origin, sponsor, space);
  const signature = await suite.sign(secret, memberProofLabel, message);
  const header = `Skein-Member ${sponsor}.${expected}`;
  expect(formatMemberProof({ sponsor, signature })).toBe(header);
  expect(parseMemberProof(header)).toEqual({ sponsor, signature });
});

it("derives a push subscription id on the device and the relay", () => {
  const secret = toHex(seed);
  const expected = toHex(H("skein/push-subscription/1", Buffer.from(secret)).subarray(0, 16));
  expect(expected).toBe("718d5913cc8a8d78a129c1e925b3445c");
  expect(subscriptionIdOf(suite, secret)).toBe(expected);
  expect(subscriptionIdOf(relaySuite(), secret)).toBe(expected);
});

it.each([
  {
    name: "message",
    note: undefined,
    sha256: "109737911d0501f462459d1fffc90743d92fbb6d2f6e5a83b2437f81e8bd33f9",
  },
  {
    name: "comment",
    note: documentId(ascending(0x40, 8)),
    sha256: "50979257ae76021038e4c261155cd266e76def308d09350ae45ccfba9de55f0b",
  },
])("encrypts and decrypts the push preview of a $name", async ({ note, sha256 }) => {
  const channel = documentId(ascending(0x30, 8));
  const [message, title, body] = [`4711@${replica}:300:1`, "Ana", "Café?"];
  const notes = note === undefined ? "00" : `01${note}`;
  const plain = new Uint8Array(1_152);
  plain.set(bytes("01", space, channel, notes, text(message), text(title), text(body)));
  const [ephemeral, target] = [x25519PublicKey(ephemeralSeed), x25519PublicKey(seed)];
  const shared = X25519(ephemeralSeed, target);
  const key = KDF(shared, "skein/sealed/1", Buffer.concat([ephemeral, target]));
  const encrypted = AES256GCM(key, new Uint8Array(12), plain, Buffer.from("skein/push-preview/1"));
  const expected = Uint8Array.of(...ephemeral, ...encrypted);
  expect(hash("sha256", expected)).toBe(sha256);

  const preview = { space, channel, note, message, title, body };
  expect(await encryptPreview(suite, target, preview)).toEqual(expected);
  expect(await decryptPreview(suite, seed, expected)).toEqual(preview);
});

it.each([
  { name: "message", timeMs: 1_797_000_000_000, parent: undefined, tail: ["80e4afaca634", "00"] },
  {
    name: "disappearing reply",
    timeMs: 0,
    parent: { lamport: 7, id: { replica, seq: 9, index: 2 } },
    tail: ["00", "01", "07", replica, "09", "02"],
  },
])(
  "the operation that erases a $name encodes to the expected bytes and back",
  ({ timeMs, parent, tail }) => {
    const message = { lamport: 4_711, id: { replica, seq: 300, index: 1 } };
    const erase = { kind: "erase", message, timeMs, parent } as const;
    const expected = { kind: 0x3a, payload: bytes("e724", replica, "ac02", "01", ...tail) };
    expect(encodeAmendment(erase)).toEqual(expected);
    expect(amendmentOf(expected)).toEqual(erase);
  },
);

const notice = {
  news: "moved",
  note: documentId(ascending(0x40, 8)),
  title: "Choir",
  dates: [{ start: "2027-03-03T19:00Z", end: undefined, former: "2027-03-02", isOngoing: true }],
  place: "Café",
  card: { channel: documentId(ascending(0x30, 8)), message: `4711@${replica}:300:1` },
} as const;

it("an event's notice encodes to the expected bytes and back", () => {
  const date = [text("2027-03-03T19:00Z"), "00", text("2027-03-02"), "01"];
  const card = [notice.card.channel, text(notice.card.message)];
  const expected = bytes(
    "00",
    notice.note,
    text("Choir"),
    "01",
    ...date,
    "01",
    text("Café"),
    "01",
    ...card,
  );
  expect(encodeNotice(notice)).toEqual(expected);
  expect(decodeNotice(expected)).toEqual(notice);
  const laterKinds = [5, 6, 7].map((news) => decodeNotice(expected.with(0, news))?.news);
  expect(laterKinds).toEqual(["on", "off", undefined]);
});

it("the longest notice fits in the longest push preview", async () => {
  const [long, time] = ["語".repeat(200), "2027-03-03T19:00Z"];
  const date = { start: time, end: time, former: time, isOngoing: true };
  const card = { ...notice.card, message: `${2 ** 40}@${replica}:${2 ** 32}:255` };
  const data = encodeNotice({ ...notice, title: long, place: long, dates: [date, date], card });
  const sender = { member: toHex(ascending(0, idBytes.member)), filter: toHex(ascending(0, 64)) };
  const preview = {
    space,
    ...card,
    note: notice.note,
    title: long,
    body: long,
    sender,
    notice: data,
  };
  const encrypted = await encryptPreview(suite, x25519PublicKey(seed), preview);
  expect((await decryptPreview(suite, seed, encrypted))?.notice).toEqual(data);
  expect(decodeNotice(data)?.place).toMatch(/^語+…$/u);
});

it("a repost encodes to the expected bytes and back", () => {
  const message = { lamport: 4_711, id: { replica, seq: 300, index: 1 } };
  const repost = { kind: "repost", message, timeMs: 5, text: "hi" } as const;
  const expected = { kind: 0x3c, payload: bytes("e724", replica, "ac02", "01", "05", "026869") };
  expect(encodeAmendment(repost)).toEqual(expected);
  expect(amendmentOf(expected)).toEqual(repost);
});

it("a fact and an attestation encode to the expected bytes and back", () => {
  const message = { lamport: 4_711, id: { replica, seq: 300, index: 1 } };
  const fact = { kind: "state", back: 2, topic: 1, data: bytes("abcd") } as const;
  const stated = { kind: 0x3d, payload: bytes("02", "01", "02abcd") };
  expect([encodeAmendment(fact), amendmentOf(stated)]).toEqual([stated, fact]);
  const attestation = { kind: "attest", message, data: bytes("07") } as const;
  const attested = { kind: 0x3e, payload: bytes("e724", replica, "ac02", "01", "0107") };
  expect([encodeAmendment(attestation), amendmentOf(attested)]).toEqual([attested, attestation]);
});

it("the operation that erases a note's file encodes to the expected bytes and back", () => {
  const message = { lamport: 4_711, id: { replica, seq: 300, index: 1 } };
  const erase = { kind: "erase", message, timeMs: 0, parent: undefined, isFile: true } as const;
  const expected = { kind: 0x3b, payload: bytes("e724", replica, "ac02", "01") };
  expect(encodeAmendment(erase)).toEqual(expected);
  expect(amendmentOf(expected)).toEqual(erase);
});

it("encodes and decodes an owner's announcement that a space has moved to another relay", async () => {
  const [first, second, to] = ["https://a.example", "https://b.example", "https://c.example"];
  const written: RawOperation[] = [];
  const stored = () =>
    written.map(({ kind, payload }) => ({
      kind,
      payload,
      lamport: 1,
      id: { replica, seq: 1, index: 0 },
    }));
  // An owner's space that has moved once before.
  const core = {
    documents: {},
    record: { get: () => ({ relays: [second], movedFrom: [first] }) },
    membership: {
      get: () => ({
        members: new Map([["ana", { role: "owner" }]]),
        memberByReplica: new Map([[replica, "ana"]]),
      }),
    },
    device: { models: { operations: stored } },
    append: (_document: unknown, make: () => RawOperation[]) => written.push(...make()),
  } as unknown as SpaceCore;

  await writeMoveNotice(core, to as RelayOrigin);
  // Key, value length, format, new origin, list of old origins.
  const payload = bytes(text("relay"), "38", "01", text(to), "02", text(second), text(first));
  expect(written).toEqual([{ kind: 0x50, payload }]);
  expect(await readMoveNotice(core)).toEqual({ to, from: [second, first] });
});
