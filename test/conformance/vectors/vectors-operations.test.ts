/**
 * Operations and presence updates against the golden vectors. Our code encodes the values to
 * exactly these bytes, decodes them, and verifies the independently made signatures.
 */
import { describe, expect, it } from "vitest";
import { fromHex, toHex } from "@skein/shared/bytes/bytes.ts";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encodeAmendment, isAmendment } from "@skein/shared/chat/amendment.ts";
import { encodeFile, fileOf } from "@skein/shared/chat/file.ts";
import { draftPost, postKind, understandChannel } from "@skein/shared/chat/post.ts";
import type { RawOperation, Stamp } from "@skein/shared/crdt/crdt.ts";
import { nobleSuite } from "@skein/shared/crypto/noble-suite.contract.ts";
import {
  readPresenceUpdate,
  type PresenceUpdate,
  verifyPresenceUpdate,
  writePresenceUpdate,
} from "@skein/shared/gossip/presence-update.ts";
import {
  decodeEphemeralContent,
  encodeEphemeralContent,
} from "@skein/shared/gossip/ephemeral-content.ts";
import { type DocumentId, replicaId, spaceTag } from "@skein/shared/id/id.ts";
import { knownDocument } from "@skein/shared/log/known-document.ts";
import {
  encodeNamedVersion,
  encodeVersionName,
  type NamedVersion,
  namedVersionsIn,
} from "@skein/shared/note/named-version.ts";
import { replicaIdOf } from "@skein/shared/log/replica-key.ts";
import { decodeIntroduction, encodeIntroduction } from "@skein/shared/device/register-values.ts";
import { MembershipGate } from "@skein/shared/space/membership-gate.ts";
import {
  encodeMembershipOperation,
  type MembershipOperation,
  understandMembership,
} from "@skein/shared/space/membership-operation.ts";
import { encodeSetting, setKind, understandSetting } from "@skein/shared/space/setting.ts";
import { S } from "../../support/open-ssl.ts";
import {
  bytesOf,
  type Field,
  fieldOf,
  hexOf,
  loadVectors,
  type SeedVector,
} from "../../support/vectors.ts";

interface OperationVector {
  readonly name: string;
  readonly kind: number;
  /** The decoded value without byte strings, or null if this version defers the operation. */
  readonly value: Readonly<Record<string, unknown>> | null;
  readonly payload: readonly Field[];
}

interface PresenceUpdateVector {
  readonly name: string;
  readonly label: string;
  readonly signer: SeedVector;
  readonly space: string;
  readonly value: Omit<PresenceUpdate, "replica" | "signature" | "where"> & {
    readonly where: string | null;
  };
  readonly bytes: readonly Field[];
}

interface AdmissionVector {
  readonly name: string;
  readonly signer: SeedVector;
}

const suite = nobleSuite({ bytes: (length) => new Uint8Array(length), fraction: () => 0 });
interface IntroductionVector {
  readonly name: string;
  readonly value: {
    readonly deps: readonly (readonly [replica: string, seq: number])[];
    readonly lamport: number;
    readonly document: string;
  };
  readonly bytes: readonly Field[];
}

const operations = loadVectors<OperationVector>("operations.json");
const files = loadVectors<OperationVector>("files.json");
const presenceUpdates = loadVectors<PresenceUpdateVector>("presence-updates.json");

const rawOf = ({ kind, payload }: OperationVector): RawOperation => ({
  kind,
  payload: bytesOf(payload),
});
const operationOf = (name: string): RawOperation => {
  const found = operations.find((each) => each.name === name);
  if (found === undefined) throw new Error(`no vector ${name}`);
  return rawOf(found);
};

/** These vectors record no value, because they predate their operations' meaning. */
const laterValues: Readonly<Record<string, OperationVector["value"]>> = {
  remove: {
    kind: "remove",
    member: "f525bec627ad35c04e98c0ee66ad8801",
    cut: [{ replica: "b60fab3373f9239d265ebdfbd18f79a7", seq: 300 }],
  },
  role: { kind: "role", member: "f525bec627ad35c04e98c0ee66ad8801", role: "reader" },
};

describe.each(operations.map((vector) => [vector.name, vector] as const))("%s", (_, vector) => {
  const raw = rawOf(vector);

  it("the test vector's operation decodes to the expected value", () => {
    expect(meaningOf(raw)).toEqual(laterValues[vector.name] ?? vector.value);
  });

  it("encodes to the golden bytes", () => {
    expect(toHex(rewritten(raw).payload)).toBe(hexOf(vector.payload));
    expect(rewritten(raw).kind).toBe(vector.kind);
  });
});

describe.each(files.map((vector) => [vector.name, vector] as const))("%s", (_, vector) => {
  const raw = rawOf(vector);

  it("the test vector's file attachment decodes to the expected value", () => {
    expect(inHex(fileOf(raw))).toEqual(vector.value);
  });

  it("encodes to the golden bytes, and is ignored when malformed", () => {
    const file = fileOf(raw);
    if (file === undefined) throw new Error("not understood");
    expect(encodeFile(file)).toEqual({ kind: vector.kind, payload: raw.payload });
    for (const payload of [raw.payload.slice(0, -1), Uint8Array.of(...raw.payload, 0)]) {
      expect(fileOf({ ...raw, payload })).toBeUndefined();
    }
  });
});

interface VersionVector {
  readonly kind: number;
  readonly value: NamedVersion;
  readonly payload: readonly Field[];
}

it("named note versions round-trip to the golden bytes", () => {
  const [version, rename] = loadVectors<VersionVector>("named-versions.json");
  if (version === undefined || rename === undefined) throw new Error("no vectors");
  const replica = replicaId(new Uint8Array(16));
  const [raw, renamed] = [version, rename].map(({ kind, payload }, index) => ({
    ...{ kind, payload: bytesOf(payload), lamport: 1 },
    id: { replica, seq: 1, index },
  })) as [RawOperation & Stamp, RawOperation & Stamp];
  expect(namedVersionsIn([raw])).toMatchObject([version.value]);
  expect(namedVersionsIn([raw, renamed])).toMatchObject([{ ...version.value, ...rename.value }]);
  const series = raw.payload.subarray(0, 8);
  const written = encodeNamedVersion(version.value, series) ?? [];
  expect([...written, encodeVersionName(series, rename.value.name)]).toMatchObject([
    { kind: raw.kind, payload: raw.payload },
    { kind: renamed.kind, payload: renamed.payload },
  ]);
});

/** Converts to JSON: bytes become hexadecimal, and undefined becomes null. */
const inHex = (value: unknown): unknown =>
  JSON.parse(
    JSON.stringify(value, (_, item: unknown) =>
      item instanceof Uint8Array ? toHex(item) : (item ?? null),
    ),
  );

/** An operation's decoded value, without its keys, hashes and signatures. */
function meaningOf(raw: RawOperation): Readonly<Record<string, unknown>> | null {
  const understood = understand(raw);
  if (understood.kind === "void") throw new Error(understood.reason);
  if (understood.kind === "deferred") return null;
  const said = Object.entries(understood.op);
  if (raw.kind === setKind) {
    return Object.fromEntries(
      said.map(([key, value]) => [key, value instanceof Uint8Array ? toHex(value) : (value ?? "")]),
    );
  }
  return Object.fromEntries(
    said
      .filter(([, value]) => !(value instanceof Uint8Array))
      .map(([key, value]) => [key, (value as unknown) ?? null]),
  );
}

function understand(raw: RawOperation) {
  if (raw.kind === postKind || isAmendment(raw.kind)) return understandChannel(raw);
  return raw.kind === setKind ? understandSetting(raw) : understandMembership(raw);
}

/** Decodes and re-encodes an operation. Deferred operations are returned unchanged. */
function rewritten(raw: RawOperation): RawOperation {
  if (raw.kind === postKind || isAmendment(raw.kind)) {
    const understood = understandChannel(raw);
    if (understood.kind !== "known") throw new Error("not understood");
    if (understood.op.kind !== "post") return encodeAmendment(understood.op);
    const draft = draftPost(understood.op.text, understood.op.timeMs);
    if (draft.kind !== "ready") throw new Error(draft.reason);
    return draft.operation;
  }
  if (raw.kind === setKind) {
    const understood = understandSetting(raw);
    if (understood.kind !== "known") throw new Error("not understood");
    return encodeSetting(understood.op);
  }
  const understood = understandMembership(raw);
  if (understood.kind === "void") throw new Error(understood.reason);
  if (understood.kind === "deferred") return understood.raw;
  const op: MembershipOperation = understood.op;
  return encodeMembershipOperation(op);
}

it("the golden first entry of a space admits the space's creator and sets its name", async () => {
  const [genesis] = loadVectors<AdmissionVector>("admissions.json");
  const [first] = presenceUpdates;
  if (genesis === undefined || first === undefined) throw new Error("vectors are missing");
  const space = spaceTag(fromHex(first.space));
  const replica = replicaIdOf(suite, fromHex(first.signer.public));
  const gate = new MembershipGate({
    suite,
    space,
    adminKey: fromHex(genesis.signer.public),
    salt: new Uint8Array(16),
  });
  const plain = {
    deps: [],
    lamport: 1,
    document: knownDocument(suite, space, "membership"),
    operations: [operationOf("introduce"), operationOf("genesis of a shared space")],
  };
  await gate.examine([{ replica, seq: 1, hash: new Uint8Array(32), plain }]);
  expect(gate.unfounded).toEqual([]);
  expect(gate.admitted(replica)).toBe(true);
  expect(gate.membership.spaceName).toBe("Gärtchen");
});

describe.each(presenceUpdates.map((vector) => [vector.name, vector] as const))(
  "a presence update: %s",
  (_, vector) => {
    const presenceUpdate: PresenceUpdate = {
      ...vector.value,
      where: (vector.value.where ?? undefined) as DocumentId | undefined,
      replica: replicaId(fieldOf(vector.bytes, "replica")),
      signature: fieldOf(vector.bytes, "signature"),
    };

    it("matches the golden bytes", () => {
      const writer = new Writer();
      writePresenceUpdate(writer, presenceUpdate);
      expect(toHex(writer.finish())).toBe(hexOf(vector.bytes));
      expect(decode(bytesOf(vector.bytes), readPresenceUpdate)).toEqual(presenceUpdate);
    });

    it("is signed as OpenSSL signs it", async () => {
      const said = fromHex(vector.space + hexOf(vector.bytes.slice(0, -1)));
      const signature = S(fromHex(vector.signer.seed), vector.label, said);
      expect(toHex(signature)).toBe(toHex(presenceUpdate.signature));
      const [key, space] = [fromHex(vector.signer.public), spaceTag(fromHex(vector.space))];
      expect(await verifyPresenceUpdate(suite, key, space, presenceUpdate)).toBe(true);
    });

    it("round-trips in an ephemeral message", () => {
      const plain = encodeEphemeralContent({ kind: "presence", presenceUpdates: [presenceUpdate] });
      expect(toHex(plain)).toBe(`0101${hexOf(vector.bytes)}`);
      expect(decodeEphemeralContent(plain)).toEqual({
        kind: "presence",
        presenceUpdates: [presenceUpdate],
      });
    });
  },
);

describe.each(loadVectors<IntroductionVector>("introductions.json"))("$name", (vector) => {
  it("decodes to the expected operation and dependencies, and encodes back to the golden bytes", () => {
    const { deps, lamport, document } = vector.value;
    const plain = decodeIntroduction(bytesOf(vector.bytes));
    if (isMalformed(plain)) throw plain;
    const { operations: said, ...rest } = plain;
    const named = deps.map(([replica, seq]) => ({ replica, seq }));
    expect(rest).toEqual({ deps: named, lamport, document });
    expect(said.map(({ kind }) => kind)).toEqual([0x15]);
    expect(toHex(encodeIntroduction(plain))).toBe(hexOf(vector.bytes));
  });
});
