/**
 * Fuzz targets for all stateless decoders of untrusted bytes. Each has a name, valid examples, a
 * decoder and, if the encoding is canonical, an encoder. Add a row for each new decoder.
 */
import * as fc from "fast-check";
import { decodeNotice } from "@skein/client/model/chat/event-notice.ts";
import { encodeNotice } from "@skein/client/model/events/encode-notice.ts";
import { Cursors } from "@skein/client/runtime/notes/cursors.ts";
import { fromBase64Url, toBase64Url } from "@skein/shared/bytes/base64url.ts";
import { concatBytes, equalBytes, fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed, Malformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encodeAmendment } from "@skein/shared/chat/amendment.ts";
import { decodeFile, encodeFile } from "@skein/shared/chat/file.ts";
import { understandChannel } from "@skein/shared/chat/post.ts";
import { readVector, type VersionVector, writeVector } from "@skein/shared/clock/version-vector.ts";
import type { RawOperation, Understood } from "@skein/shared/crdt/crdt.ts";
import type { ChannelOperation } from "@skein/shared/crdt/op/channel.ts";
import { readPeer, writePeer } from "@skein/shared/crdt/engine/peer.ts";
import { decryptGrant } from "@skein/shared/crypto/epoch-grant.ts";
import {
  parseDeviceCertificate,
  parseReplicaCertificate,
  verifyIntroduction,
} from "@skein/shared/crypto/identity.ts";
import { labelledSha256 } from "@skein/shared/crypto/labelled-hash.ts";
import { readObjectRef, writeObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { AgreementPair, Suite } from "@skein/shared/crypto/suite.ts";
import {
  decodeHistoryIndex,
  decodeHistories,
  encodeHistoryIndex,
  encodeHistories,
} from "@skein/shared/read-models/shared-note-history.ts";
import { newSegment, unpackSegment } from "@skein/shared/device/log-segments.ts";
import {
  decodeItems as decodeFeatures,
  decodeProfile,
  decodeReceipts,
  decodeVectorRegister,
  encodeItems as encodeFeatures,
  encodeProfile,
  encodeReceipts,
  encodeVectorRegister,
} from "@skein/shared/device/register-values.ts";
import {
  decodeOperations,
  decodeSegment,
  decodeSessions,
  encodeOperations,
  encodeSegment,
  encodeSessions,
} from "@skein/shared/device/snapshot/contents.ts";
import { decodeManifest, encodeManifest } from "@skein/shared/device/snapshot/manifest.ts";
import {
  readPresenceUpdate,
  type PresenceUpdate,
  writePresenceUpdate,
} from "@skein/shared/gossip/presence-update.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { blobId, epochId, replicaId, type SpaceTag, spaceTag } from "@skein/shared/id/id.ts";
import { encodeBlobDrop, parseBlobDrop } from "@skein/shared/log/blob-drop.ts";
import { encodeBodyDrop, parseBodyDrop } from "@skein/shared/log/body-drop.ts";
import { encodeBodyRestore, parseBodyRestore } from "@skein/shared/log/body-restore.ts";
import { encodeKeyReply, parseKeyReply } from "@skein/shared/protocol/key-reply.ts";
import { decodeDeparture } from "@skein/shared/space/departure.ts";
import { readBlobIds, writeBlobIds } from "@skein/shared/log/blob.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import { decodePlain, encodePlain } from "@skein/shared/log/plain.ts";
import { isRefusal } from "@skein/shared/log/refusal.ts";
import { encodeRegister, parseRegister } from "@skein/shared/log/register.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import type { VerifyingSuite } from "@skein/shared/log/suite.ts";
import { decodeNoteUpdate, encodeNoteUpdate } from "@skein/shared/crdt/engine/note-operation.ts";
import { parseAccessCertificate } from "@skein/shared/protocol/access-certificate.ts";
import { encodeAccessCertificate } from "@skein/shared/protocol/access.ts";
import { encodeAccessToken, parseAccessToken } from "@skein/shared/protocol/access-token.ts";
import {
  decodeFrame,
  decodeItems,
  encodeFrame,
  encodeItems,
  batchOfFrame,
} from "@skein/shared/protocol/codec.ts";
import {
  decodeCallFact,
  decodeCallReport,
  encodeCallFact,
  encodeCallReport,
} from "@skein/client/model/chat/call-facts.ts";
import { decodeCallSignal, encodeCallSignal } from "@skein/shared/protocol/call-signal.ts";
import { readItems, writeItems } from "@skein/shared/protocol/items.ts";
import { decodeSignal, encodeSignal } from "@skein/shared/protocol/signal.ts";
import { encodeEphemeral } from "@skein/shared/protocol/ephemeral.ts";
import { parseEphemeral } from "@skein/shared/protocol/ephemeral-intake.ts";
import { decodeAsked, encodeAsked } from "@skein/shared/space/asked.ts";
import { decodeLobbyKeys, encodeLobbyKeys } from "@skein/shared/space/asking.ts";
import { decodeHandovers, encodeHandovers } from "@skein/shared/space/handover-format.ts";
import { decryptKeys, decryptPreview } from "@skein/shared/space/invite-bundle.ts";
import {
  formatInviteLink,
  type InviteToken,
  parseInviteLink,
} from "@skein/shared/space/invite-link.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  understandMembership,
} from "@skein/shared/space/membership-operation.ts";
import { itemFieldsKind, itemFieldsOf } from "@skein/shared/catalog/item-fields.ts";
import { nameFault } from "@skein/shared/space/name.ts";
import { encodeSetting, type SetSetting, understandSetting } from "@skein/shared/space/setting.ts";
import * as Y from "yjs";
import { decodePublication } from "../../server/src/bus/publication.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import {
  arbitraryAccess,
  arbitraryFrames,
  arbitraryRegister,
  arbitraryBatch,
  arbitraryEphemeral,
} from "../support/arbitrary-frames.ts";
import { decodeKeyPage, encodeKeyPage } from "@skein/shared/space/key-pages.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { bytesOf, type Field, loadVectors } from "../support/vectors.ts";
import { Broken, type Outcome, type TargetEntry } from "./target.ts";
import { decodeAddedFile, encodeAddedFile } from "@skein/shared/space/space-file.ts";
import { encodeRetirement, parseRetirement } from "@skein/shared/protocol/retirement.ts";

interface Decoder<Value> {
  readonly name: string;
  readonly about: string;
  readonly seeds: () => readonly Uint8Array[];
  /** The value, or why the bytes were refused. */
  readonly decode: (bytes: Uint8Array) => Value | Malformed | Promise<Value | Malformed>;
  /** Returns the canonical encoding, or undefined if the value has several encodings. */
  readonly encode?: (value: Value) => Uint8Array | undefined;
  readonly pieceBytesMax?: number;
}

function target<Value>(decoder: Decoder<Value>): TargetEntry {
  const { name, about, seeds, encode, pieceBytesMax } = decoder;
  const judge = (bytes: Uint8Array, value: Value | Malformed): Outcome => {
    if (isMalformed(value)) {
      return { kind: "refused", fault: value.fault, reason: value.message };
    }
    const again = encode?.(value);
    if (again !== undefined && !equalBytes(again, bytes)) {
      throw new Broken(`two forms: the same value is written ${toHex(again)}`);
    }
    return { kind: "accepted", value };
  };
  return {
    name,
    about,
    open: () => ({
      name,
      seeds: seeds().map((seed) => [seed]),
      ...(pieceBytesMax !== undefined && { pieceBytesMax }),
      run([bytes = new Uint8Array(0)]) {
        const value = decoder.decode(bytes);
        if (!(value instanceof Promise)) return judge(bytes, value);
        return value.then((settled) => judge(bytes, settled));
      },
    }),
  };
}

const samples = <T>(arbitrary: fc.Arbitrary<T>, numRuns = 20): Promise<T[]> =>
  fc.sample(arbitrary, { numRuns, seed: 20_261_121 });

const frames = await Promise.all(
  Object.values(arbitraryFrames).map((each: fc.Arbitrary<Parameters<typeof encodeFrame>[0]>) =>
    samples(each, 6),
  ),
);
const runs = await samples(arbitraryBatch);
const registers = await samples(arbitraryRegister);
const ephemerals = await samples(arbitraryEphemeral);
const certificates = await samples(arbitraryAccess, 5);

const vectorsOf = (file: string, ofKind?: string): Uint8Array[] =>
  loadVectors<{ kind?: string; bytes: readonly Field[] }>(file)
    .filter(({ kind }) => ofKind === undefined || kind === ofKind)
    .map(({ bytes }) => bytesOf(bytes));

const written = (write: (writer: Writer) => unknown): Uint8Array => {
  const writer = new Writer();
  write(writer);
  return writer.finish();
};

const someBlob = (byte: number) => blobId(new Uint8Array(32).fill(byte));

// Ciphers that do not encrypt, so that the fuzzer can mutate the plaintext

const space: SpaceTag = spaceTag(new Uint8Array(16).fill(7));
const toy = toySuite(new Prng(1));
const seeThrough: Suite = {
  ...toy,
  agree: () => Promise.resolve(new Uint8Array(32)),
  decrypt: (_key, _nonce, encrypted) =>
    Promise.resolve(Uint8Array.from(encrypted.subarray(0, -16))),
};
const credulous: VerifyingSuite = {
  id: 1,
  hash: (label, ...parts) => toy.hash(label, ...parts),
  verify: () => Promise.resolve(true),
};
/** The space of the certificates in test/vectors. */
const vectorSpace = spaceTag(fromHex("b37c8b7dcd79c6310aec93003c90ba2b"));
const token: InviteToken = { code: new Uint8Array(8), secret: new Uint8Array(16) };
const recipient = { publicKey: new Uint8Array(32) } as unknown as AgreementPair;
const tag = new Uint8Array(16);
const encryptedInvite = (plain: Uint8Array) => concatBytes(new Uint8Array(12), plain, tag);

const hashing: VerifyingSuite = { ...credulous, hash: labelledSha256 };

const snapshotVectors = (name: string): Uint8Array[] =>
  loadVectors<{ name: string; bytes: readonly Field[] }>("snapshots.json")
    .filter((vector) => vector.name === name)
    .map(({ bytes }) => bytesOf(bytes));
const snapshotReplicas = [1, 2].map((byte) => replicaIdOf(hashing, new Uint8Array(32).fill(byte)));

// Operations: their kind in one byte, then the payload

interface OperationVector {
  readonly kind: number;
  readonly payload: readonly Field[];
}

const operations = (from: number, to: number): Uint8Array[] =>
  loadVectors<OperationVector>("operations.json")
    .filter(({ kind }) => kind >= from && kind <= to)
    .map(({ kind, payload }) => concatBytes(Uint8Array.of(kind), bytesOf(payload)));

const rawOf = (bytes: Uint8Array): RawOperation => ({
  kind: bytes[0] ?? 0,
  payload: bytes.subarray(1),
});

const bytesOfRaw = ({ kind, payload }: RawOperation): Uint8Array =>
  concatBytes(Uint8Array.of(kind), payload);

type Meaning<Op> = Exclude<Understood<Op>, { kind: "void" }>;

const understood =
  <Op>(understand: (raw: RawOperation) => Understood<Op>) =>
  (bytes: Uint8Array): Meaning<Op> | Malformed => {
    const meaning = understand(rawOf(bytes));
    return meaning.kind === "void" ? new Malformed(meaning.reason) : meaning;
  };

const clock: VersionVector = new Map(
  (await samples(fc.tuple(fc.uint8Array({ minLength: 16, maxLength: 16 }), fc.nat(70_000)), 9)).map(
    ([id, seq]) => [replicaId(id), seq + 1],
  ),
);

const presenceUpdates = (): PresenceUpdate[] =>
  vectorsOf("presence-updates.json").map((bytes) => {
    const presenceUpdate = decode(bytes, readPresenceUpdate);
    if (isMalformed(presenceUpdate)) throw presenceUpdate;
    return presenceUpdate;
  });

/** Client, clock and state. */
type CursorRow = readonly [client: number, clock: number, state: string];
const cursorRows: readonly (readonly CursorRow[])[] = [
  [[77, 1, '{"user":{"name":"Ana"},"cursor":{"anchor":1,"head":2}}']],
  [[77, 2, "null"]],
  [
    [77, 3, "{}"],
    [2 ** 53 - 2, 1, "[1]"],
  ],
];

const utf8 = new TextEncoder();
const links: readonly string[] = [
  "https://notes.example/#/join/7dolC7BC6LI.uX6rvaonAPafxuW2THAA1Q",
  "Come in: <http://localhost:8787/?replica=b#/join/7dolC7BC6LI.uX6rvaonAPafxuW2THAA1Q>, it's warm",
  "#/join/7dolC7BC6LI.uX6rvaonAPafxuW2THAA1Q",
  "7dolC7BC6LI.uX6rvaonAPafxuW2THAA1Q",
  "https://notes.example/%23/join/7dolC7BC6LI.uX6r",
  "https://notes.example/#/join/",
  // Inputs that could make a regular expression backtrack.
  "https://".repeat(1_000),
  `https://${"a".repeat(8_000)}`,
  `https://a${"/".repeat(8_000)}`,
  `${"https://a/".repeat(800)}#/join`,
  `#/join/${".".repeat(8_000)}x`,
  `${" ".repeat(8_000)}x`,
  "%23".repeat(2_700),
];
const text = new TextDecoder();

export const decoders: readonly TargetEntry[] = [
  target({
    name: "frame",
    about: "frames of the session protocol, and the run that an entries frame carries",
    seeds: () => [...vectorsOf("frames.json"), ...frames.flat().map(encodeFrame)],
    decode(bytes) {
      const frame = decodeFrame(bytes);
      if (!isMalformed(frame) && (frame.type === "entry" || frame.type === "entries")) {
        batchOfFrame(replicaId(new Uint8Array(16)), epochId(new Uint8Array(8)), frame);
      }
      return frame;
    },
    encode: encodeFrame,
    // Up to the maximum frame size, so that bodies reach their limits.
    pieceBytesMax: 262_145,
  }),
  target({
    name: "items",
    about: "entries as frames and stores' rows hold them, behind the seq of the first",
    seeds: () =>
      runs.map(({ first, entries }) =>
        written((to) => to.varint(first).raw(encodeItems(first, entries))),
      ),
    decode: (bytes) =>
      decode(bytes, (reader) => {
        const first = reader.varint();
        const rest = reader.rest();
        const entries = decodeItems(first, rest);
        const items = decode(rest, (from) => readItems(from, first));
        // Frames may repeat an epoch, so only the raw items have a canonical encoding.
        if (isMalformed(items) && !isMalformed(entries)) throw new Broken("entries of no items");
        if (isMalformed(items)) throw items;
        return { first, items };
      }),
    encode: ({ first, items }) =>
      first === 0 ? undefined : written((to) => writeItems(to.varint(first), first, items)),
  }),
  target({
    name: "segment",
    about: "a log's segment on a device's disk, with the check value of whatever bytes it has",
    seeds: () =>
      runs.map(({ first, entries, signature }) =>
        written((to) => {
          to.varint(first).varint(first + entries.length - 1);
          to.raw(encodeItems(first, entries)).raw(signature);
        }),
      ),
    decode: (bytes) =>
      decode(bytes, (reader) => {
        const [first, last] = [reader.varint(), reader.varint()];
        const runs = unpackSegment(toy, first, newSegment(toy, zeroHash, reader.rest(), last));
        if (isMalformed(runs)) throw runs;
        return runs;
      }),
  }),
  target({
    name: "publication",
    about: "what relays of one store tell each other",
    seeds: () => [
      ...runs.map((run) =>
        written((to) => {
          to.u8(1).u8(1).raw(fromHex(run.replica)).raw(zeroHash).raw(zeroHash).varint(run.first);
          to.raw(encodeItems(run.first, run.entries));
          for (const _ of run.entries) to.raw(zeroHash);
          to.raw(run.signature);
        }),
      ),
      ...registers.map((parts) =>
        written((to) =>
          to
            .u8(1)
            .u8(2)
            .raw(zeroHash)
            .raw(encodeRegister({ ...parts, space })),
        ),
      ),
      ...ephemerals
        .slice(0, 4)
        .map((ephemeral) =>
          written((to) => to.u8(1).u8(3).zeros(16).raw(zeroHash).raw(encodeEphemeral(ephemeral))),
        ),
    ],
    decode: (bytes) => decodePublication(space, bytes),
  }),
  target({
    name: "plain",
    about: "an opened entry: dependencies, Lamport time, operations; its seq before it",
    seeds: () => [
      ...loadVectors<{ entries: readonly { seq: number; plain: readonly Field[] }[] }>(
        "entries.json",
      ).flatMap(({ entries }) =>
        entries.flatMap(({ seq, plain }) =>
          plain === undefined ? [] : [written((to) => to.varint(seq).raw(bytesOf(plain)))],
        ),
      ),
    ],
    decode: (bytes) =>
      decode(bytes, (reader) => {
        const seq = reader.varint();
        const plain = decodePlain(reader.rest(), seq);
        if (isMalformed(plain)) throw plain;
        // Other writers may use any padding, so only our re-encoding is canonical.
        const ours = encodePlain(plain, seq);
        const again = decodePlain(ours, seq);
        if (isMalformed(again) || !equalBytes(encodePlain(again, seq), ours)) {
          throw new Broken("two forms: a plain changes when it is written again");
        }
        return plain;
      }),
  }),
  target({
    name: "register",
    about: "encrypted registers",
    seeds: () => [...vectorsOf("registers.json"), ...registers.map(encodeRegister)],
    decode: parseRegister,
    encode: encodeRegister,
  }),
  target({
    name: "register-value",
    about: "a clock or a read mark inside a register",
    seeds: () => [encodeVectorRegister(clock), encodeVectorRegister(new Map())],
    // Only the bytes before the padding are canonical.
    decode: (bytes) => sameAgain(bytes, decodeVectorRegister, encodeVectorRegister),
  }),
  target({
    name: "addressed-receipts",
    about: "the receipts inside an addressed register",
    seeds: () => [encodeReceipts([{ document: undefined, vector: clock }]), encodeReceipts([])],
    decode: (bytes) => sameAgain(bytes, decodeReceipts, encodeReceipts),
  }),
  target({
    name: "feature-list",
    about: "a device's features inside a register",
    seeds: () => [[], [Uint8Array.of(97), zeroHash]].map(encodeFeatures),
    decode: (bytes) => sameAgain(bytes, decodeFeatures, encodeFeatures),
  }),
  target({
    name: "key-page",
    about: "old content keys inside a register",
    seeds: () => [[], [zeroHash, new Uint8Array(32).fill(7)]].map(encodeKeyPage),
    decode: (bytes) => sameAgain(bytes, decodeKeyPage, encodeKeyPage),
  }),
  target({
    name: "profile",
    about: "the name inside a register",
    seeds: () => ["Ana", "", "Ben 👩‍👩‍👧"].map(encodeProfile),
    decode: (bytes) => sameAgain(bytes, decodeProfile, encodeProfile),
  }),
  target({
    name: "handovers",
    about: "keys of conversations inside a register",
    seeds: () => [
      ...loadVectors<{ readonly register: readonly Field[] }>("handovers.json").map(
        ({ register }) => bytesOf(register),
      ),
      encodeHandovers([]),
    ],
    decode: (bytes) => sameAgain(bytes, decodeHandovers, encodeHandovers),
  }),
  target({
    name: "pasts",
    about: "what notes said earlier, from another device",
    seeds: () => vectorsOf("pasts.json").slice(0, 1),
    decode: decodeHistories,
    encode: encodeHistories,
  }),
  target({
    name: "past-index",
    about: "where that lies",
    seeds: () => vectorsOf("pasts.json").slice(1, 2),
    decode: decodeHistoryIndex,
    encode: encodeHistoryIndex,
  }),
  target({
    name: "lobby-keys",
    about: "where members of a space find who asks to come in",
    seeds: () => asking().map(({ requestKey }) => bytesOf(requestKey)),
    decode: decodeLobbyKeys,
    encode: encodeLobbyKeys,
  }),
  target({
    name: "asked",
    about: "what somebody has asked, among their settings",
    seeds: () => asking().map(({ asked }) => bytesOf(asked)),
    decode: decodeAsked,
    encode: encodeAsked,
  }),
  target({
    name: "ephemeral",
    about: "encrypted ephemeral messages",
    seeds: () => [...vectorsOf("ephemeral-messages.json"), ...ephemerals.map(encodeEphemeral)],
    decode: parseEphemeral,
    encode: encodeEphemeral,
  }),
  target({
    name: "ephemeral-content",
    about: "what an ephemeral message says: presence updates, cursors, gossip, receipts",
    seeds: () => [
      ...vectorsOf("gossip.json"),
      ...vectorsOf("connections.json"),
      ...vectorsOf("shown-states.json"),
      ...vectorsOf("receipts.json"),
      encodeEphemeralContent({ kind: "presence", presenceUpdates: presenceUpdates() }),
      encodeEphemeralContent({ kind: "presence", presenceUpdates: [] }),
      concatBytes(Uint8Array.of(2), new Uint8Array(8), utf8.encode("cursors")),
    ],
    decode: decodeEphemeralContent,
    encode: (content) =>
      // Content from a later version cannot be encoded.
      content.kind === "unknown" ? undefined : encodeEphemeralContent(content),
  }),
  target({
    name: "cursors",
    about: "others' cursors in a note, as y-protocols takes them behind our check",
    seeds: () =>
      cursorRows.map((rows) =>
        written((to) =>
          to.list(rows, (at, [client, clock, state]) =>
            at.varint(client).varint(clock).text(state),
          ),
        ),
      ),
    decode(bytes) {
      const cursors = new Cursors(
        new Y.Doc(),
        () => {},
        () => true,
      );
      try {
        const sender = replicaId(new Uint8Array(16));
        const heard: number[] = [];
        cursors.awareness.on("update", ({ added }: { added: readonly number[] }) =>
          heard.push(...added),
        );
        cursors.hear(bytes, sender, () => true);
        // Receiving the same update again must change nothing.
        cursors.hear(bytes, sender, () => true);
        if (heard.length > 4) throw new Broken(`strangers: ${heard.length} cursors of one tab`);
        return heard.length === 0 ? new Malformed("nothing to show") : { heard };
      } finally {
        cursors.close();
      }
    },
  }),
  target({
    name: "presence-update",
    about: "presence that replicas pass on",
    seeds: () => vectorsOf("presence-updates.json"),
    decode: (bytes) => decode(bytes, readPresenceUpdate),
    encode: (presenceUpdate) => written((to) => writePresenceUpdate(to, presenceUpdate)),
  }),
  target({
    name: "signal",
    about: "how a member's device sets up a connection with this one",
    seeds: () => vectorsOf("signals.json"),
    decode: decodeSignal,
    encode: encodeSignal,
  }),
  target({
    name: "event-notice",
    about: "the fact in a notice about an event",
    seeds: () => [
      written((to) => {
        to.u8(0).zeros(8).text("Choir");
        to.u8(1).text("2027-03-03T19:00Z").text("").text("2027-03-02").u8(1);
        to.u8(1).text("Hall").u8(1).zeros(8).text("1@ab:1:0");
      }),
    ],
    decode: (bytes) => orMalformed(decodeNotice(bytes) ?? "not a notice"),
    encode: encodeNotice,
  }),
  target({
    name: "call-signal",
    about: "a participant's status in a call, and the setup of its connections",
    seeds: () => vectorsOf("call-signals.json"),
    decode: decodeCallSignal,
    encode: encodeCallSignal,
  }),
  target({
    name: "call-fact",
    about: "a call's line in the chat",
    seeds: () => vectorsOf("call-facts.json"),
    decode: decodeCallFact,
    encode: encodeCallFact,
  }),
  target({
    name: "call-report",
    about: "a member's part in a call",
    seeds: () => vectorsOf("call-reports.json"),
    decode: decodeCallReport,
    encode: encodeCallReport,
  }),
  target({
    name: "access-certificate",
    about: "certificates in a hello",
    seeds: () => [
      ...vectorsOf("certificates.json", "access"),
      ...certificates.map(encodeAccessCertificate),
    ],
    decode: parseAccessCertificate,
    encode: encodeAccessCertificate,
  }),
  target({
    name: "device-certificate",
    about: "a member's word for a device",
    seeds: () => vectorsOf("certificates.json", "device"),
    decode: parseDeviceCertificate,
  }),
  target({
    name: "replica-certificate",
    about: "a device's word for a replica",
    seeds: () => vectorsOf("certificates.json", "replica"),
    decode: parseReplicaCertificate,
  }),
  target({
    name: "introduction",
    about: "both certificates as a log's first operation, judged",
    seeds: () =>
      vectorsOf("certificates.json", "device").flatMap((device) =>
        vectorsOf("certificates.json", "replica").map((replica) => concatBytes(device, replica)),
      ),
    async decode(bytes) {
      // Accept all signatures and use the input's own replica, so that every check is reached.
      const replicaKey = bytes.subarray(244, 276);
      const judged = await verifyIntroduction(
        credulous,
        vectorSpace,
        replicaIdOf(credulous, replicaKey),
        bytes,
      );
      return isRefusal(judged) ? new Malformed(judged.words, "form") : judged;
    },
  }),
  target({
    name: "grant",
    about: "what an epoch hands to a device",
    seeds: () =>
      loadVectors<{ plain: readonly Field[] }>("grants.json").map((each) => bytesOf(each.plain)),
    async decode(bytes) {
      const encrypted = { ephemeral: zeroHash, encrypted: concatBytes(bytes, tag) };
      return (
        (await decryptGrant(seeThrough, space, recipient, encrypted)) ?? new Malformed("no grant")
      );
    },
  }),
  target({
    name: "invite-link",
    about: "what somebody pasted",
    seeds: () => links.map((link) => utf8.encode(link)),
    decode(bytes) {
      const link = parseInviteLink(text.decode(bytes));
      if (link.kind === "refusal") return new Malformed(link.reason);
      const again = parseInviteLink(formatInviteLink(link.origin ?? "http://localhost", link));
      if (again.kind === "refusal" || !equalBytes(again.secret, link.secret)) {
        throw new Broken("two forms: a link that was found is lost when written again");
      }
      return link;
    },
    pieceBytesMax: 65_536,
  }),
  target({
    name: "invite-preview",
    about: "what is shown before somebody joins",
    seeds: () =>
      loadVectors<{ preview: { plain: readonly Field[] } }>("invites.json").map((each) =>
        bytesOf(each.preview.plain),
      ),
    decode: (bytes) => decryptPreview(seeThrough, token, encryptedInvite(bytes)).then(orMalformed),
  }),
  target({
    name: "invite-keys",
    about: "what somebody gets who joins",
    seeds: () =>
      loadVectors<{ keys: { plain: readonly Field[] } }>("invites.json").map((each) =>
        bytesOf(each.keys.plain),
      ),
    decode: (bytes) => decryptKeys(seeThrough, token, encryptedInvite(bytes)).then(orMalformed),
  }),
  target<Meaning<MembershipOperation>>({
    name: "membership",
    about: "operations of the membership record",
    seeds: () => [
      ...operations(0x01, 0x17),
      // Zeros decode as a device revocation, a charter and a policy with empty lists.
      ...[146, 147, 3].map((length, at) =>
        bytesOfRaw({ kind: 0x1c + at, payload: new Uint8Array(length) }),
      ),
    ],
    decode: understood(understandMembership),
    encode(meaning) {
      if (meaning.kind === "deferred") return undefined;
      const { op } = meaning;
      // Whitespace-only names are accepted from others, but never encoded.
      const names = ["name" in op ? op.name : "a", "spaceName" in op ? op.spaceName : "a"];
      if (names.some((name) => nameFault(name) !== undefined)) return undefined;
      return bytesOfRaw(encodeMembershipOperation(op));
    },
  }),
  target<Meaning<ChannelOperation>>({
    name: "channel",
    about: "posts, and what becomes of them",
    seeds: () => operations(0x30, 0x3f),
    decode: understood(understandChannel),
    encode(meaning) {
      if (meaning.kind === "deferred") return undefined;
      const { op } = meaning;
      if (op.kind !== "post") return bytesOfRaw(encodeAmendment(op));
      return written((to) => to.u8(0x30).varint(op.timeMs).text(op.text));
    },
  }),
  target({
    name: "file",
    about: "files of messages",
    seeds: () =>
      loadVectors<{ payload: readonly Field[] }>("files.json").map(({ payload }) =>
        bytesOf(payload),
      ),
    decode: decodeFile,
    encode: (file) => encodeFile(file).payload,
  }),
  target({
    name: "added-file",
    about: "a file beside a program's documents",
    seeds: () => [fromHex(`016103782f79${"11".repeat(32)}0501${"22".repeat(32)}`)],
    decode: decodeAddedFile,
    encode: (file) => encodeAddedFile(file).payload,
  }),
  target<Meaning<SetSetting>>({
    name: "setting",
    about: "a person's own settings",
    seeds: () => operations(0x50, 0x5f),
    decode: understood(understandSetting),
    encode: (meaning) =>
      meaning.kind === "deferred" ? undefined : bytesOfRaw(encodeSetting(meaning.op)),
  }),
  target({
    name: "item-fields",
    about: "a note's titles and tags, or fields from the first catalog",
    seeds: () =>
      loadVectors<{ payload: readonly Field[] }>("catalog-fields.json").map(({ payload }) =>
        bytesOf(payload),
      ),
    decode: (payload) =>
      itemFieldsOf({ kind: itemFieldsKind, payload }) ?? new Malformed("not item fields"),
  }),
  target({
    name: "note-update",
    about: "the payload of a note's update, with the peer it was written under",
    seeds: () =>
      loadVectors<{ bytes: readonly Field[] }>("note-updates.json").map(({ bytes }) =>
        encodeNoteUpdate({ peer: { distance: 3, counter: 0 }, update: bytesOf(bytes) }),
      ),
    decode: decodeNoteUpdate,
    encode: encodeNoteUpdate,
  }),
  target({
    name: "peer",
    about: "under which peer id a document is edited",
    seeds: () =>
      [0, 1, 300, 2 ** 32 - 1].map((count) =>
        written((to) => writePeer(to, { distance: count, counter: 2 ** 32 - 1 - count })),
      ),
    decode: (bytes) => decode(bytes, readPeer),
    encode: (peer) => written((to) => writePeer(to, peer)),
  }),
  target({
    name: "version-vector",
    about: "what somebody holds",
    seeds: () => [written((to) => writeVector(to, clock)), Uint8Array.of(0)],
    decode: (bytes) => decode(bytes, (reader) => readVector(reader, 3_000)),
    encode: (vector) => written((to) => writeVector(to, vector)),
  }),
  target({
    name: "object-reference",
    about: "where an encrypted object is and what opens it",
    seeds: () => vectorsOf("objects.json"),
    decode: (bytes) => decode(bytes, readObjectRef),
    encode: (ref) => written((to) => writeObjectRef(to, ref)),
  }),
  target({
    name: "blob-list",
    about: "which blobs somebody asks for",
    seeds: () => [
      written((to) => writeBlobIds(to, [])),
      written((to) => writeBlobIds(to, [1, 2, 3].map(someBlob))),
    ],
    decode: (bytes) => decode(bytes, readBlobIds),
    encode: (ids) => written((to) => writeBlobIds(to, ids)),
  }),
  target({
    name: "blob-drop",
    about: "an owner's order to let go of blobs",
    seeds: () => vectorsOf("blob-drops.json"),
    decode: parseBlobDrop,
    encode: encodeBlobDrop,
  }),
  target({
    name: "body-drop",
    about: "an order to let go of what entries say",
    seeds: () => vectorsOf("body-drops.json"),
    decode: parseBodyDrop,
    encode: encodeBodyDrop,
  }),
  target({
    name: "body-restore",
    about: "a command to restore erased entries",
    seeds: () => [Uint8Array.of(6, 1, ...new Uint8Array(32), 1, 5, 2, 7, 7, ...new Uint8Array(64))],
    decode: parseBodyRestore,
    encode: encodeBodyRestore,
  }),
  target({
    name: "retirement",
    about: "a command to retire replicas",
    seeds: () => [Uint8Array.of(5, 1, ...new Uint8Array(16), 1, 2, 0, 1, ...new Uint8Array(80))],
    decode: parseRetirement,
    encode: encodeRetirement,
  }),
  target({
    name: "key-reply",
    about: "a rotation command for one replica",
    seeds: () => [Uint8Array.of(8, ...new Uint8Array(16), 2, 7, 7, ...new Uint8Array(64))],
    decode: parseKeyReply,
    encode: encodeKeyReply,
  }),
  target({
    name: "departure",
    about: "why a device left a space, and which changes it had",
    seeds: () => [Uint8Array.of(1, 1, 1, ...new Uint8Array(32), 5)],
    decode: decodeDeparture,
  }),
  target({
    name: "blob-pass",
    about: "what opens a space's blobs over HTTP",
    seeds: () =>
      loadVectors<{ header: string }>("access-tokens.json").map(({ header }) =>
        utf8.encode(header.replace("Skein ", "")),
      ),
    decode: (bytes) => parseAccessToken(text.decode(bytes)),
    encode: (pass) => utf8.encode(encodeAccessToken(pass)),
  }),
  target({
    name: "manifest",
    about: "what the entries of a space add up to",
    seeds: () =>
      ["manifest", "manifest of format 3", "manifest of format 4"].flatMap(snapshotVectors),
    decode: (bytes) => decodeManifest(hashing, vectorSpace, bytes),
    encode: encodeManifest,
  }),
  target({
    name: "snapshot-messages",
    about: "a segment of a channel in a snapshot",
    seeds: () => ["messages", "segment with operations"].flatMap(snapshotVectors),
    decode: (bytes) => decodeSegment(bytes, snapshotReplicas),
    encode: encodeSegment,
  }),
  target({
    name: "snapshot-operations",
    about: "operations kept whole in a snapshot",
    seeds: () => snapshotVectors("operations"),
    decode: (bytes) => decodeOperations(bytes, snapshotReplicas),
    encode: encodeOperations,
  }),
  target({
    name: "snapshot-sessions",
    about: "nonces of writer sessions in a snapshot",
    seeds: () => snapshotVectors("sessions"),
    decode: decodeSessions,
    encode: encodeSessions,
  }),
  target<Uint8Array>({
    name: "base64url",
    about: "codes and secrets in links",
    seeds: () =>
      ["", "AA", "7dolC7BC6LI", "uX6rvaonAPafxuW2THAA1Q", "_-_-"].map((each) => utf8.encode(each)),
    decode: thrown((bytes) => fromBase64Url(text.decode(bytes))),
    encode: (bytes) => utf8.encode(toBase64Url(bytes)),
  }),
  target<Uint8Array>({
    name: "hexadecimal",
    about: "ids as text",
    seeds: () => ["", "00", "0123456789abcdef"].map((each) => utf8.encode(each)),
    decode: thrown((bytes) => fromHex(text.decode(bytes))),
    encode: (bytes) => utf8.encode(toHex(bytes)),
  }),
];

/** Wraps a decoder that rejects input by throwing, and must throw nothing else. */
function thrown<Value>(
  read: (bytes: Uint8Array) => Value,
): (bytes: Uint8Array) => Value | Malformed {
  return (bytes) => {
    try {
      return read(bytes);
    } catch (error) {
      if (isMalformed(error)) return error;
      throw error;
    }
  };
}

const asking = () =>
  loadVectors<{ readonly requestKey: readonly Field[]; readonly asked: readonly Field[] }>(
    "asking.json",
  );

/** Decodes a padded value, and checks that re-encoding gives the bytes before the padding. */
function sameAgain<Value>(
  bytes: Uint8Array,
  read: (bytes: Uint8Array) => Value | Malformed,
  write: (value: Value) => Uint8Array,
): Value | Malformed {
  const value = read(bytes);
  if (isMalformed(value)) return value;
  const ours = write(value);
  if (!equalBytes(ours, bytes.subarray(0, ours.length))) {
    throw new Broken(`two forms: the same value is written ${toHex(ours)}`);
  }
  return value;
}

const orMalformed = <Value extends object>(value: Value | string): Value | Malformed =>
  typeof value === "string" ? new Malformed(value) : value;
