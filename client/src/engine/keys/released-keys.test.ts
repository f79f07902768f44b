import { expect, it } from "vitest";
import { epochIdOf } from "@skein/shared/crypto/keyring.ts";
import type { DeviceId, DocumentId, MemberId, ReplicaId } from "@skein/shared/id/id.ts";
import { Prng } from "@skein/shared/simulated/prng.ts";
import { toySuite } from "@skein/shared/simulated/toy-suite.ts";
import { encodeEpoch } from "@skein/shared/space/epoch-operation.ts";
import { Epochs } from "@skein/shared/space/epochs.ts";
import {
  encodeMembershipOperation,
  membershipKinds,
} from "@skein/shared/space/membership-operation.ts";
import { newSpace } from "@skein/shared/space/new-space.ts";
import { newKeys } from "@skein/shared/space/rotation.ts";
import { HandedKeys } from "../core/handed-keys.ts";
import type { SpaceCore } from "../core/space-core.ts";
import { releasedKeys } from "./released-keys.ts";

const random = new Prng(1);
const suite = toySuite(random);
const replica = "a".repeat(32) as ReplicaId;
const [ben, eve] = ["1".repeat(32), "2".repeat(32)] as [MemberId, MemberId];
const [membership, chat] = ["e".repeat(32), "f".repeat(32)] as [DocumentId, DocumentId];

/** Ben's log: a removal of Eve, a message under its key, and an entry in `last` under another key. */
async function isReleased({
  last = membership,
  evaluated = true,
  rival = "at the relay",
  decrypts = true,
}) {
  const { certificate, seeds } = await newSpace(suite, random);
  const rotate = () => newKeys(suite, random, { certificate, admin: seeds.admin }, true);
  const [withheld, other] = [await rotate(), await rotate()];
  const operations = [
    encodeMembershipOperation({ kind: "remove", member: eve, cut: [] }),
    ...withheld.certificates.map((each) => ({
      kind: membershipKinds.epoch,
      payload: encodeEpoch(each, []),
    })),
  ];
  const plain = { deps: [], lamport: 1, document: chat, operations: [] };
  const epoch = epochIdOf(suite, withheld.contentKey);
  const entries = [
    { replica, seq: 1, plain: { ...plain, document: membership, operations } },
    { replica, seq: 2, epoch, plain: decrypts ? plain : undefined },
    { replica, seq: 3, plain: { ...plain, document: last } },
  ];
  const handed = new HandedKeys();
  handed.hear(entries, membership, "d".repeat(32) as DeviceId);
  const record = {
    certificates: [certificate, ...(rival === "none" ? [] : other.certificates)],
    ahead: rival === "undelivered" ? { certificates: 2 } : undefined,
  };
  const actEntries = evaluated ? [{ replica, seq: 1 }] : [];
  const memberByReplica = new Map([[replica, ben]]);
  const core = {
    device: { suite },
    handed,
    record: { get: () => record },
    membership: { get: () => ({ owners: [ben], memberByReplica, actEntries }) },
  } as unknown as SpaceCore;
  return releasedKeys(core, new Epochs(suite), eve, [withheld.contentKey]).length > 0;
}

it("a member whose removal was invalid gets the key created to exclude them if they need it to read a later membership change", async () => {
  expect(await isReleased({})).toBe(true);
});

it.each([
  ["only messages follow", { last: chat }],
  ["an entry names the key without being encrypted with it", { decrypts: false }],
  ["the removal has not been evaluated", { evaluated: false }],
  ["no other rotation has replaced it", { rival: "none" }],
  ["the other rotation has not reached the relay", { rival: "undelivered" }],
])(
  "a member whose removal was invalid does not get the key created to exclude them when %s",
  async (_, options) => {
    expect(await isReleased(options)).toBe(false);
  },
);
