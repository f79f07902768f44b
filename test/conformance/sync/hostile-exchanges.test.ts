/**
 * A table of attacks on a relay, and their outcomes. For each, the relay sends only the expected
 * response, the store is unchanged, and existing clients are unaffected. relay-hostile.test.ts has
 * longer and randomised attacks.
 */
import { equal } from "node:assert/strict";
import { beforeAll, describe, expect, test } from "vitest";
import { quickSuite } from "@skein/shared/crypto/quick-suite.contract.ts";
import type { SigningKey } from "@skein/shared/crypto/suite.ts";
import { bodyDropLabel, bodyDropStatement, encodeBodyDrop } from "@skein/shared/log/body-drop.ts";
import { zeroHash } from "@skein/shared/log/chain.ts";
import type { Batch } from "@skein/shared/log/entry.ts";
import { encodePruneCommand, pruneLabel, pruneStatement } from "@skein/shared/log/prune-command.ts";
import { encodeFrame } from "@skein/shared/protocol/codec.ts";
import type { Frame, Hello, Mode } from "@skein/shared/protocol/messages.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import { newKeys, encryptRotation } from "@skein/shared/space/rotation.ts";
import { BlobClient, type AccessTokenOptions, testBlob } from "../../support/blob-client.ts";
import { RelayClient, testRandom, TestSpace, UpgradeRefused } from "../../support/relay-client.ts";
import { type Outcome, WatchedRelay } from "../../support/watched-relay.ts";

const suite = quickSuite(testRandom);
const random = (length: number) => testRandom.bytes(length);
const flipped = (bytes: Uint8Array, at = bytes.length - 1) => bytes.with(at, (bytes[at] ?? 0) ^ 1);

let relay: WatchedRelay;
/** A space in which another member keeps writing. */
let space: TestSpace;
/** Another space at the same relay. */
let beside: TestSpace;
/** A space with its old keys, from before an owner's removal rotated them. */
let changed: TestSpace;
let newest: readonly Uint8Array[];
/** A space that the relay does not know. */
let unknown: TestSpace;
const kept = testBlob(300);
const codeHash = random(16);

beforeAll(async () => {
  relay = await WatchedRelay.start();
  ({ space } = relay);
  [beside, changed, unknown] = [
    await TestSpace.found(),
    await TestSpace.found(),
    await TestSpace.found(),
  ];
  await relay.admit(beside);
  await relay.admit(changed);
  await (await BlobClient.open(relay.port, space)).put(kept);
  const member = await relay.enter(space);
  member.client.send(invite(member.number, { codeHash }));
  equal((await member.client.next("done"))?.code, 0);
  const owner = await relay.enter(changed);
  const { command, keys } = await changeOf(changed, { twice: true });
  newest = keys.certificates;
  owner.client.send({ type: "command", space: owner.number, request: 1, command });
  equal((await owner.client.next("done"))?.code, 0);
  for (const { client } of [member, owner]) await client.close();
  return () => relay.close(["origin", "host"]);
});

const invite = (number: number, more: Partial<Extract<Frame, { type: "invite" }>> = {}): Frame => ({
  ...{ type: "invite", space: number, request: 7, codeHash: random(16), uses: 0 },
  ...{ expiresMs: Date.now() + 60_000, preview: random(50), keys: random(200) },
  ...more,
});

async function changeOf(
  { founded, tag }: TestSpace,
  { twice = false, admin = founded.seeds.admin as Uint8Array } = {},
) {
  const keys = await newKeys(suite, testRandom, { ...founded, admin }, twice);
  const by = { certificates: keys.certificates, admin: keys.seeds.admin };
  const handed = { grants: [], gone: [], older: [] };
  const [command] = await encryptRotation(suite, testRandom, tag, founded.contentKey, by, handed);
  if (command === undefined) throw new Error("no order");
  return { keys, command };
}

/** An attack and its expected outcome. */
type Row<Act> = readonly [what: string, outcome: Outcome, act: Act];

// Before the greeting

const greeting = (nonce: Uint8Array = random(16)): Frame => ({
  ...{ type: "greet", version: protocolVersion, party: "device", durable: true },
  ...{ nonce, capabilities: 0 },
});
const greet = encodeFrame(greeting());

const bytes: readonly Row<Uint8Array | string>[] = [
  ["empty", "bye 4400", new Uint8Array()],
  ["one zero byte", "bye 4400", Uint8Array.of(0)],
  ["a frame of an unknown type", "bye 4400", Uint8Array.of(0x7f, 1, 2, 3)],
  ["half a greeting", "bye 4400", greet.subarray(0, 10)],
  ["a greeting with a trailing byte", "bye 4400", Uint8Array.of(...greet, 0)],
  ["a greeting with an unknown party type", "bye 4400", greet.with(3, 9)],
  ["a greeting of an unknown format", "bye 4406", greet.with(1, 9)],
  ["a greeting of a future version", "bye 4406", greet.with(2, 9)],
  ["an unterminated varint", "bye 4400", new Uint8Array(10).fill(0xff).with(0, 0x06)],
  ["an overlong varint", "bye 4400", Uint8Array.of(0x06, 0x80, 0x00)],
  ["a list with a huge declared length", "bye 4413", Uint8Array.of(0x16, 0xff, 0xff, 0xff, 0x7f)],
  ["text", "bye 4400", "\u0006\u0001"],
  ["an HTTP request inside the WebSocket", "bye 4400", "GET / HTTP/1.1\r\n\r\n"],
  ["a ping before any greeting", "bye 4431", encodeFrame({ type: "ping", token: 1 })],
  ["a kilobyte of random bytes", "bye 4400", random(1_024).with(0, 0xee)],
  ["over the unauthenticated size limit", "bye 4401", new Uint8Array(5_000)],
  ["over the frame size limit", "bye 1009", new Uint8Array(262_145)],
];

// After the greeting, before any proof

const replica = () => relay.bystander.replica.id;
const publicKey = () => relay.bystander.replica.pair.publicKey;
const signature = random(64);

/** Every session frame, for a space that the client has not opened. */
const speech: readonly Row<() => Frame>[] = [
  ["a second greeting", greeting],
  ["a digest", () => ({ type: "digest", space: 0, logs: random(16), registers: random(16) })],
  [
    "a list of logs",
    () => ({
      type: "heads",
      space: 0,
      since: new Uint8Array(16),
      heads: [relay.bystander.replica.head],
    }),
  ],
  ["a list of registers", () => ({ type: "versions", space: 0, rows: [] })],
  ["news", () => ({ type: "news", space: 0, heads: [], versions: [] })],
  [
    "an announcement of another device's log",
    () => ({
      ...{ type: "alias", log: 0, space: 0, replica: replica(), publicKey: publicKey() },
      epoch: relay.bystander.replica.epoch,
    }),
  ],
  [
    "an entry",
    () => ({ type: "entry", log: 0, seq: 2, distance: 1, encrypted: random(40), signature }),
  ],
  [
    "entries",
    () => ({
      ...{ type: "entries", log: 0, first: 1, signature },
      items: [
        {
          epoch: relay.bystander.replica.epoch,
          writer: { kind: "opens", nonce: random(16) },
          body: { kind: "encrypted", encrypted: random(40) },
        },
      ],
    }),
  ],
  [
    "a request for another device's entries",
    () => ({ type: "want", space: 0, replica: replica(), first: 1, last: 3, form: "entries" }),
  ],
  [
    "a request for another device's hashes",
    () => ({ type: "want", space: 0, replica: replica(), first: 1, last: 3, form: "hashes" }),
  ],
  ["hashes", () => ({ type: "hashes", space: 0, replica: replica(), first: 1, hashes: [] })],
  ["an acknowledgement", () => ({ type: "stored", logs: [{ yourLog: 0, seq: 1 }] })],
  [
    "a register",
    () => ({ type: "register", space: 0, publicKey: publicKey(), register: random(300) }),
  ],
  [
    "an ephemeral message",
    () => ({ type: "ephemeral", space: 0, publicKey: publicKey(), ephemeral: random(300) }),
  ],
  ["a fork", () => ({ type: "fork", space: 0, replica: replica(), seq: 1, hash: random(32) })],
  [
    "a branch",
    () => ({
      ...{ type: "branch", space: 0, publicKey: publicKey(), seq: 2, from: 2 },
      ...{ hash: random(32), base: random(32) },
    }),
  ],
  ["an invite", () => invite(0)],
  ["an invite revocation", () => ({ type: "uninvite", space: 0, request: 1, codeHash })],
  ["a blob lease renewal", () => ({ type: "keep", space: 0, request: 1, blobs: [kept.id] })],
  ["a request for a blob", () => ({ type: "get", space: 0, request: 1, blob: kept.id })],
  ["a blob", () => ({ type: "blob", space: 0, request: 1, isAnswer: false, bytes: random(40) })],
  ["a prune command", () => ({ type: "command", space: 0, request: 1, command: random(300) })],
  ["a key rotation", () => ({ type: "rotation", yourSpace: 0, rotation: random(300) })],
  ["a welcome", () => ({ type: "welcome", yourSpace: 0, mySpace: 0, certificate: 0, present: [] })],
  ["an unsolicited response", () => ({ type: "done", request: 0, code: 0, detail: "" })],
].map(([what, frame]) => [what, "bye 4431", frame] as Row<() => Frame>);

// Wrong or outdated keys

const byHello: readonly Row<(client: RelayClient) => Promise<Hello>>[] = [
  ["a random proof", "leave 4401", async (c) => ({ ...(await c.hello(space)), proof: signature })],
  [
    "a proof of zeros",
    "leave 4401",
    async (c) => ({ ...(await c.hello(space)), proof: new Uint8Array(64) }),
  ],
  [
    "the read key's proof, for writing",
    "leave 4401",
    async (c) => ({ ...(await c.hello(space, [], { mode: "read" })), mode: "write" }),
  ],
  [
    "the write key's proof, for reading",
    "leave 4401",
    async (c) => ({ ...(await c.hello(space)), mode: "read" }),
  ],
  [
    "the proof of another connection",
    "leave 4401",
    async () => {
      const other = await relay.greeted();
      const hello = await other.hello(space);
      await other.close();
      return hello;
    },
  ],
  [
    "another space's proof",
    "leave 4401",
    async (c) => ({ ...(await c.hello(space)), proof: (await c.hello(unknown)).proof }),
  ],
  [
    "another space's keys, whole",
    "leave 4401",
    async (c) => ({ ...(await c.hello(unknown)), tag: space.tag }),
  ],
  [
    "a certificate with other keys in it",
    "leave 4401",
    async (c) => {
      const hello = await c.hello(unknown);
      const [own = zeroHash] = hello.certificates;
      const [theirs = zeroHash] = (await c.hello(space)).certificates;
      // The start of the real certificate, with the attacker's keys.
      const mixed = Uint8Array.of(...theirs.subarray(0, 54), ...own.subarray(54));
      return { ...hello, tag: space.tag, certificates: [mixed] };
    },
  ],
  [
    "a certificate of a future version",
    "leave 4406",
    async (c) => {
      const hello = await c.hello(space);
      return { ...hello, certificates: hello.certificates.map((each) => each.with(0, 9)) };
    },
  ],
  [
    "a certificate of the simulator's suite",
    "leave 4406",
    async (c) => {
      const hello = await c.hello(space);
      return { ...hello, certificates: hello.certificates.map((each) => each.with(1, 0)) };
    },
  ],
  [
    "the same certificate twice",
    "leave 4401",
    async (c) => {
      const hello = await c.hello(space);
      return { ...hello, certificates: [...hello.certificates, ...hello.certificates] };
    },
  ],
  [
    "somebody else's replica, without its proof",
    "leave 4401",
    async (c) => ({
      ...(await c.hello(space)),
      replicas: [{ publicKey: publicKey(), proof: signature }],
    }),
  ],
  [
    "a replica whose key is a point of small order",
    "leave 4401",
    async (c) => ({
      ...(await c.hello(space)),
      replicas: [{ publicKey: new Uint8Array(32).with(0, 1), proof: new Uint8Array(64) }],
    }),
  ],
  [
    "a replica whose key is no canonical point",
    "leave 4401",
    async (c) => ({
      ...(await c.hello(space)),
      replicas: [{ publicKey: new Uint8Array(32).fill(0xff), proof: signature }],
    }),
  ],
  ["a new space, without the operator's token", "leave 4404", (c) => c.hello(unknown)],
  [
    "a new space, and a wrong proof",
    "leave 4401",
    async (c) => ({ ...(await c.hello(unknown)), proof: signature }),
  ],
  [
    "the newest certificate alone, without its keys",
    "leave 4401",
    async (c) => ({ ...(await c.hello(changed)), certificates: newest }),
  ],
];

/** These prove former keys, so they also get the encrypted rotation that replaced them. */
const byFormerKeys: readonly Row<(client: RelayClient) => Promise<Hello>>[] = [
  ["the keys from before a rotation", "leave 4401", (c) => c.hello(changed)],
  [
    "certificate n − 1 after n, signed by a former owner",
    "leave 4401",
    async (c) => byOwnRow(c, 1),
  ],
  ["a former owner's rival to the newest certificate", "leave 4401", async (c) => byOwnRow(c, 2)],
  ["a forged chain longer than the real one", "leave 4401", async (c) => byOwnRow(c, 5)],
];

/** A hello with a chain that a former owner signs, starting from the first certificate. */
async function byOwnRow(client: RelayClient, length: number): Promise<Hello> {
  const certificates: Uint8Array[] = [changed.founded.certificate];
  let { admin, write }: { admin: Uint8Array; write: Uint8Array } = changed.founded.seeds;
  while (certificates.length <= length) {
    const certificate = certificates.at(-1) ?? zeroHash;
    const next = await newKeys(suite, testRandom, { certificate, admin }, false);
    certificates.push(...next.certificates);
    ({ admin, write } = next.seeds);
  }
  const own: TestSpace = Object.assign(Object.create(TestSpace.prototype) as TestSpace, {
    founded: changed.founded,
    write: await suite.signingPairFromSeed(write),
  });
  return { ...(await client.hello(own)), certificates };
}

// Malicious members

type Insider = Awaited<ReturnType<WatchedRelay["enter"]>>;
type Deed = (insider: Insider) => Promise<unknown> | void;

const command = async (
  key: SigningKey,
  { number = 9, tag = space.tag }: { number?: number; tag?: TestSpace["tag"] } = {},
): Promise<Uint8Array> => {
  const row = { publicKey: publicKey(), seq: 2, hash: relay.bystander.replica.hashAt(2) };
  const statement = { suite: 1, space: tag, number, snapshot: zeroHash, rows: [row] } as const;
  const signed = await suite.sign(key, pruneLabel, pruneStatement(statement));
  return encodePruneCommand({ ...statement, signature: signed });
};

const bodyDrop = async (key: SigningKey, by: "author" | "owner"): Promise<Uint8Array> => {
  const entries = [{ seq: 1, hash: relay.bystander.replica.hashAt(1) }];
  const statement = { suite: 1, space: space.tag, log: replica(), by, dueMs: 0, entries } as const;
  const signed = await suite.sign(key, bodyDropLabel, bodyDropStatement(statement));
  return encodeBodyDrop({ ...statement, signature: signed });
};

const sendCommand = async ({ client, number }: Insider, bytesOf: Promise<Uint8Array>) =>
  client.send({ type: "command", space: number, request: 3, command: await bytesOf });

const ofReaders: readonly Row<Deed>[] = [
  [
    "an entry",
    "leave 4403",
    async ({ client, replica: own }) => client.push(space, own, await own.write(1)),
  ],
  ["an invite", "done 4403", ({ client, number }) => client.send(invite(number))],
  [
    "a revocation of another member's invite",
    "done 4403",
    ({ client, number }) => client.send({ type: "uninvite", space: number, request: 1, codeHash }),
  ],
  [
    "a blob",
    "kept 4403",
    ({ client, number }) =>
      client.send({
        ...{ type: "blob", space: number, request: 1, isAnswer: false },
        bytes: random(40),
      }),
  ],
  ["a prune command", "done 4403", (own) => sendCommand(own, command(space.write.secret))],
  [
    "a key rotation, with an owner's own signature",
    "done 4403",
    (own) =>
      sendCommand(
        own,
        changeOf(space).then((change) => change.command),
      ),
  ],
  [
    "an ephemeral message in somebody's name",
    "bye 4403",
    async ({ client, number }) =>
      client.send({
        ...{ type: "ephemeral", space: number, publicKey: publicKey() },
        ephemeral: await relay.bystander.replica.sendEphemeral(undefined),
      }),
  ],
  [
    "the register of a device that they have not authenticated as",
    "no word",
    async ({ client, number }) => {
      const { bytes: register } = await relay.bystander.replica.register(1);
      client.send({ type: "register", space: number, publicKey: publicKey(), register });
    },
  ],
];

const withEntry = (batch: Batch, at: number, change: Partial<Batch["entries"][number]>): Batch => ({
  ...batch,
  entries: batch.entries.map((entry, index) => (index === at ? { ...entry, ...change } : entry)),
});

const brokenBatches: readonly Row<(batch: Batch) => Batch>[] = [
  [
    "a body that was changed",
    "bye 4409",
    (batch) => withEntry(batch, 1, { body: { kind: "encrypted", encrypted: random(80) } }),
  ],
  [
    "a signature that was changed",
    "bye 4409",
    (batch) => ({ ...batch, signature: flipped(batch.signature, 5) }),
  ],
  ["a signature of zeros", "bye 4409", (batch) => ({ ...batch, signature: new Uint8Array(64) })],
  [
    "a signature whose scalar is too large",
    "bye 4409",
    (batch) => ({ ...batch, signature: batch.signature.with(63, 0xff) }),
  ],
  [
    "bodies in another order",
    "bye 4409",
    (batch) => {
      const bodies = batch.entries.map(({ body }) => body).toReversed();
      const entries = batch.entries.map((entry, at) => ({
        ...entry,
        body: bodies[at] ?? entry.body,
      }));
      return { ...batch, entries };
    },
  ],
  [
    "the last entry left out",
    "bye 4409",
    (batch) => ({ ...batch, entries: batch.entries.slice(0, -1) }),
  ],
  [
    "an entry of another epoch",
    "bye 4409",
    (batch) =>
      withEntry(batch, 2, { epoch: "0123456789abcdef" as Batch["entries"][number]["epoch"] }),
  ],
  [
    "an entry of another writer session",
    "bye 4409",
    (batch) => withEntry(batch, 3, { writer: { kind: "continues", distance: 1 } }),
  ],
  [
    "an erased entry",
    "bye 4409",
    (batch) => withEntry(batch, 1, { body: { kind: "erased", hash: zeroHash, length: 80 } }),
  ],
];

const ofWriters: readonly Row<Deed>[] = [
  ...brokenBatches.map(([what, outcome, broken]): Row<Deed> => [
    `entries with ${what}`,
    outcome,
    async ({ client }) => {
      // A proven author's entries are forwarded before the check (shared/src/sync/ahead.test.ts).
      const unproven = await space.newReplica();
      client.push(space, unproven, broken(await unproven.write(4)));
    },
  ]),
  [
    "a log under a key that is not its replica's",
    "bye 4409",
    ({ client, number, replica: { epoch, pair } }) =>
      client.send({
        ...{ type: "alias", log: 0, space: number, replica: replica(), epoch },
        publicKey: pair.publicKey,
      }),
  ],
  [
    "self-signed entries for another device's log",
    "bye 4409",
    async ({ client, replica: own }) => {
      const batch = await own.write(1);
      const first = relay.bystander.replica.length + 1;
      client.push(space, relay.bystander.replica, { ...batch, replica: replica(), first });
    },
  ],
  [
    "entries whose predecessors they withhold",
    "want",
    async ({ client, replica: own }) => {
      await own.write(3);
      client.push(space, own, await own.batch(3, 3));
    },
  ],
  [
    "entries of a log that was never announced",
    "bye 4431",
    ({ client }) =>
      client.send({
        ...{ type: "entry", log: 9, seq: 2, distance: 1 },
        ...{ encrypted: random(40), signature },
      }),
  ],
  [
    "a digest of a space that was never announced",
    "bye 4431",
    ({ client }) =>
      client.send({ type: "digest", space: 9, logs: random(16), registers: random(16) }),
  ],
  [
    "an acknowledgement of entries that were never sent",
    "bye 4431",
    ({ client }) => client.send({ type: "stored", logs: [{ yourLog: 99, seq: 1 }] }),
  ],
  [
    "another space under the same number",
    "bye 4431",
    async ({ client }) => client.send(await client.hello(changed, [], { number: 0 })),
  ],
  [
    "a register that was changed",
    "bye 4409",
    async ({ client, number, replica: own }) => {
      const { publicKey: key, bytes: register } = await own.register(1);
      const changedBytes = flipped(register);
      client.send({ type: "register", space: number, publicKey: key, register: changedBytes });
    },
  ],
  [
    "somebody's register under their own key",
    "bye 4409",
    async ({ client, number, replica: own }) => {
      const { bytes: register } = await relay.bystander.replica.register(1);
      client.send({ type: "register", space: number, publicKey: own.pair.publicKey, register });
    },
  ],
  [
    "a register of another space",
    "bye 4409",
    async ({ client, number }) => {
      const { publicKey: key, bytes: register } = await (await changed.newReplica()).register(1);
      client.send({ type: "register", space: number, publicKey: key, register });
    },
  ],
  [
    "a register of a future version",
    "bye 4406",
    async ({ client, number, replica: own }) => {
      const { publicKey: key, bytes: register } = await own.register(1);
      client.send({
        type: "register",
        space: number,
        publicKey: key,
        register: register.with(0, 9),
      });
    },
  ],
  [
    "an ephemeral message in somebody's name",
    "bye 4403",
    async ({ client, number }) =>
      client.send({
        ...{ type: "ephemeral", space: number, publicKey: publicKey() },
        ephemeral: await relay.bystander.replica.sendEphemeral(undefined),
      }),
  ],
  [
    "an ephemeral message of another space",
    "bye 4403",
    async ({ client, number }) => {
      const elsewhere = await changed.newReplica();
      client.send({
        ...{ type: "ephemeral", space: number, publicKey: elsewhere.pair.publicKey },
        ephemeral: await elsewhere.sendEphemeral(undefined),
      });
    },
  ],
  [
    "an ephemeral message of a future version",
    "bye 4406",
    async ({ client, number, replica: own }) =>
      client.send({
        ...{ type: "ephemeral", space: number, publicKey: own.pair.publicKey },
        ephemeral: (await own.sendEphemeral(undefined)).with(0, 9),
      }),
  ],
  [
    "a prune command that no owner has signed",
    "done 4409",
    (own) => sendCommand(own, command(space.write.secret)),
  ],
  [
    "an owner's command for another space",
    "done 4409",
    async (own) => sendCommand(own, command(await adminOf(space), { tag: changed.tag })),
  ],
  [
    "a malformed command",
    "done 4406",
    (own) => sendCommand(own, Promise.resolve(random(90).with(0, 77))),
  ],
  [
    "a self-signed command to erase another member's entries",
    "done 4409",
    (own) => sendCommand(own, bodyDrop(own.replica.pair.secret, "author")),
  ],
  [
    "an erase command that falsely claims to be an owner's",
    "done 4409",
    (own) => sendCommand(own, bodyDrop(own.replica.pair.secret, "owner")),
  ],
  [
    "new keys for the space, signed by themselves",
    "done 4409",
    (own) =>
      sendCommand(
        own,
        changeOf(space, { admin: space.founded.seeds.write }).then((c) => c.command),
      ),
  ],
  [
    "new keys of another space",
    "done 4409",
    (own) =>
      sendCommand(
        own,
        changeOf(unknown).then((change) => change.command),
      ),
  ],
  [
    "a tampered key rotation",
    "done 4409",
    (own) =>
      sendCommand(
        own,
        changeOf(space).then((change) => flipped(change.command)),
      ),
  ],
  [
    "a key rotation, outside of a hello",
    "bye 4431",
    ({ client }) => client.send({ type: "rotation", yourSpace: 0, rotation: random(300) }),
  ],
  [
    "an unsolicited blob response",
    "bye 4431",
    ({ client, number }) =>
      client.send({
        ...{ type: "blob", space: number, request: 1, isAnswer: true },
        bytes: random(40),
      }),
  ],
  [
    "a request for a blob that the space does not have",
    "lacking",
    ({ client, number }) =>
      client.send({ type: "get", space: number, request: 1, blob: testBlob(9).id }),
  ],
];

const adminOf = async ({ founded }: TestSpace) =>
  (await suite.signingPairFromSeed(founded.seeds.admin)).secret;

/** A member of another space, with all its keys. */
const ofNeighbours: readonly Row<Deed>[] = [
  [
    "an invite under a code that is in use",
    "done 4403",
    ({ client, number }) => client.send(invite(number, { codeHash })),
  ],
  [
    "a request for a blob",
    "lacking",
    ({ client, number }) => client.send({ type: "get", space: number, request: 1, blob: kept.id }),
  ],
  [
    "a blob lease renewal",
    "lacking",
    ({ client, number }) =>
      client.send({ type: "keep", space: number, request: 1, blobs: [kept.id] }),
  ],
  [
    "a request for entries",
    "no word",
    ({ client, number }) =>
      client.send({
        ...{ type: "want", space: number, replica: replica(), first: 1, last: 1 },
        form: "entries",
      }),
  ],
];

// Over HTTP

const withPass =
  (
    pass: AccessTokenOptions | (() => AccessTokenOptions | Promise<AccessTokenOptions>),
    init: RequestInit = {},
  ) =>
  async () => {
    const blobs = await BlobClient.open(
      relay.port,
      space,
      typeof pass === "function" ? await pass() : pass,
    );
    return blobs.request(kept.id, init);
  };

const requests: readonly Row<() => Promise<Response>>[] = [
  ["for a blob without a token", "HTTP 401", () => relay.ask(`/blobs/${space.tag}/${kept.id}`)],
  [
    "for a blob with a malformed token",
    "HTTP 401",
    () => relay.ask(`/blobs/${space.tag}/${kept.id}`, { headers: { authorization: "Skein AAAA" } }),
  ],
  ["for a blob with an expired token", "HTTP 401", withPass(() => ({ untilMs: Date.now() - 1 }))],
  [
    "for a blob with a token valid for a year",
    "HTTP 401",
    withPass(() => ({ untilMs: Date.now() + 31_536_000_000 })),
  ],
  [
    "for a blob with a token for another relay",
    "HTTP 401",
    withPass({ origin: "https://elsewhere.example" }),
  ],
  [
    "for a blob with another space's token",
    "HTTP 401",
    withPass(() => ({ key: unknown.write.secret })),
  ],
  [
    "for a blob with a token for another space",
    "HTTP 401",
    withPass(() => ({ space: unknown.tag })),
  ],
  [
    "for a blob with the read key's token for writing",
    "HTTP 401",
    withPass(() => ({ mode: "write", key: space.read.secret })),
  ],
  [
    "for a blob of a space, with the keys that it had before",
    "HTTP 401",
    async () => (await BlobClient.open(relay.port, changed)).request(kept.id),
  ],
  [
    "to upload a blob as a reader",
    "HTTP 403",
    async () => (await BlobClient.open(relay.port, space, { mode: "read" })).put(testBlob(40)),
  ],
  [
    "to upload a blob with the wrong hash",
    "HTTP 409",
    async () =>
      (await BlobClient.open(relay.port, space)).put({ ...testBlob(40), id: testBlob(41).id }),
  ],
  [
    "to upload an oversized blob",
    "HTTP 413",
    async () => (await BlobClient.open(relay.port, space)).put(testBlob(262_161)),
  ],
  [
    "to delete a blob without an owner's signature",
    "HTTP 403",
    async () => (await BlobClient.open(relay.port, space)).drop([kept.id], space.write.secret),
  ],
  ["to delete a blob", "HTTP 405", withPass({}, { method: "DELETE" })],
  [
    "for a blob for a page of another host",
    "HTTP 403",
    withPass({}, { headers: { origin: "https://elsewhere.example" } }),
  ],
  [
    "for a blob by a path that leads out of its folder",
    "HTTP 404",
    async () => (await BlobClient.open(relay.port, space)).request("..%2f..%2fetc%2fpasswd"),
  ],
  ["for a system file", "HTTP 404", () => relay.ask("/..%2f..%2f..%2fetc%2fpasswd")],
  ["for a guessed invite", "HTTP 404", () => relay.ask(`/invites/${"00".repeat(16)}?protocol=2`)],
  [
    "for the keys of a guessed invite",
    "HTTP 404",
    () => relay.ask(`/invites/${"00".repeat(16)}?protocol=2`, { method: "POST" }),
  ],
  [
    "to delete an invite",
    "HTTP 405",
    () => relay.ask(`/invites/${"00".repeat(16)}?protocol=2`, { method: "DELETE" }),
  ],
  [
    "for a new space without the token",
    "HTTP 401",
    () => relay.ask("/spaces", { method: "POST", body: unknown.founded.certificate.slice() }),
  ],
  [
    "for a new space with a guessed token",
    "HTTP 401",
    () =>
      relay.ask("/spaces", {
        method: "POST",
        headers: { authorization: `Bearer ${relay.token}?` },
        body: unknown.founded.certificate.slice(),
      }),
  ],
  [
    "for a new space under a certificate that nobody has signed",
    "HTTP 400",
    () =>
      relay.ask("/spaces", {
        method: "POST",
        headers: { authorization: `Bearer ${relay.token}` },
        body: flipped(unknown.founded.certificate).slice(),
      }),
  ],
  [
    "for the app, with a body",
    "HTTP 413",
    () => relay.ask("/", { method: "POST", body: "x".repeat(1_000) }),
  ],
  ["for the metrics, which are on another port", "HTTP 404", () => relay.ask("/metrics")],
  ["for an overlong URL", "HTTP 414", () => relay.ask(`/${"x".repeat(3_000)}`)],
];

// Refused WebSocket upgrades

const doors: readonly Row<Parameters<typeof RelayClient.connect>[1]>[] = [
  ["the relay from another host's page", "upgrade 403", { origin: "https://elsewhere.example" }],
  ["the relay from a page without a host", "upgrade 403", { origin: "null" }],
  [
    "the relay under a name that is not its own",
    "upgrade 403",
    { headers: { host: "rebound.example" } },
  ],
  ["a Yjs room when rooms are disabled", "upgrade 404", { path: "/yjs/garden" }],
  ["a Yjs room without a name", "upgrade 404", { path: "/yjs/" }],
  ["the app's path", "upgrade 404", { path: "/" }],
];

// The table

describe("a relay and its clients are unaffected by", () => {
  test.each(bytes)("a client whose first message is %s → %s", async (_what, outcome, sent) => {
    const client = await RelayClient.connect(relay.port);
    expect(await comingOf(client, outcome, () => client.socket.send(sent))).toBe(outcome);
  });
  test.each(speech)(
    "an unauthenticated client that sends %s → %s",
    async (_what, outcome, frame) => {
      const client = await relay.greeted();
      expect(await comingOf(client, outcome, () => client.send(frame()))).toBe(outcome);
    },
  );
  test.each(byHello)("a client that presents %s → %s", async (_what, outcome, hello) => {
    const client = await relay.greeted();
    const show = async () => client.send(await hello(client));
    expect(await comingOf(client, outcome, show)).toBe(outcome);
  });
  test.each(byFormerKeys)("a client that presents %s → %s", async (_what, outcome, hello) => {
    const client = await relay.greeted();
    const show = async () => client.send(await hello(client));
    const told = () => relay.told(client, show, outcome, ["rotation"]);
    expect(await relay.undisturbed(told)).toBe(outcome);
  });
  test.each(ofReaders)("a reader who sends %s → %s", async (_what, outcome, deed) => {
    expect(await comingOfInsider(space, "read", outcome, deed)).toBe(outcome);
  });
  test.each(ofWriters)("a member who sends %s → %s", async (_what, outcome, deed) => {
    expect(await comingOfInsider(space, "write", outcome, deed)).toBe(outcome);
  });
  test.each(ofNeighbours)(
    "a member of another space who sends %s → %s",
    async (_what, outcome, deed) => {
      expect(await comingOfInsider(beside, "write", outcome, deed)).toBe(outcome);
    },
  );
  test.each(requests)("an HTTP request %s → %s", async (_what, outcome, request) => {
    const attempt = async (): Promise<Outcome> => `HTTP ${(await request()).status}`;
    expect(await relay.undisturbed(attempt)).toBe(outcome);
  });
  test.each(doors)("a WebSocket upgrade to %s → %s", async (_what, outcome, options) => {
    const attempt = async (): Promise<Outcome> => {
      const refusal = await RelayClient.connect(relay.port, options).catch((e: unknown) => e);
      if (refusal instanceof UpgradeRefused) return `upgrade ${refusal.status}`;
      throw new Error("the door was open");
    };
    expect(await relay.undisturbed(attempt)).toBe(outcome);
  });
});

const comingOf = (client: RelayClient, awaited: Outcome, act: () => unknown) =>
  relay.undisturbed(() => relay.told(client, act, awaited));

async function comingOfInsider(home: TestSpace, mode: Mode, awaited: Outcome, deed: Deed) {
  const insider = await relay.enter(home, mode);
  return comingOf(insider.client, awaited, () => deed(insider));
}

test("this file's lists of hostile inputs contain at least a hundred distinct cases", () => {
  const rows = [
    bytes,
    speech,
    byHello,
    byFormerKeys,
    ofReaders,
    ofWriters,
    ofNeighbours,
    requests,
    doors,
  ].flat();
  expect(new Set(rows.map(([what]) => what)).size).toBeGreaterThanOrEqual(100);
});
