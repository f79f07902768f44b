import { expect, it } from "vitest";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import { type ReplicaId, spaceTag } from "../id/id.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import { OwnRegisterStore } from "./own-register-store.ts";
import { publishedRows } from "./published-rows.ts";
import { decodeVectorRegister, encodeVectorRegister } from "./register-values.ts";

const logAt = (at: number): ReplicaId => at.toString(16).padStart(32, "0") as ReplicaId;
const rowsIn = (from: number, to: number): Map<ReplicaId, number> =>
  new Map(Array.from({ length: to - from }, (_, at) => [logAt(from + at), from + at + 1]));

it("a read receipt is limited to 3,000 devices by omitting those of the members who left earliest", () => {
  const former = rowsIn(0, 3_200);
  expect(publishedRows(rowsIn(0, 3_000), false, former).size).toBe(3_000);
  const bytes = encodeVectorRegister(publishedRows(rowsIn(0, 4_000), false, former));
  const decoded = decodeVectorRegister(bytes);
  expect(decoded instanceof Map && [...decoded]).toEqual([...rowsIn(1_000, 4_000)]);
});

it("a delivery receipt omits former members' logs, even after a restart, until those members are readmitted", async () => {
  const random = { bytes: (length: number) => new Uint8Array(length), fraction: () => 0 };
  const suite = nobleSuite(random);
  const space = spaceTag(new Uint8Array(16));
  const keyring = new Keyring(suite, space, new Uint8Array(32));
  const pair = await suite.signingPairFromSeed(new Uint8Array(32));
  const encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
  let former = rowsIn(0, 4_000);
  const start = (): OwnRegisterStore =>
    new OwnRegisterStore({ clock: { now: () => 0 }, random }, encryptor, undefined, () => former);
  const publish = async (store: OwnRegisterStore) => {
    const [register] = await store.takeDue();
    const plain = register && (await decryptRegister(keyring, register.bytes));
    if (!register || !(plain instanceof Uint8Array)) throw new Error("no clock was published");
    return { register, rows: decodeVectorRegister(plain) };
  };
  const [first, restarted] = [start(), start()];
  first.clockMoved(rowsIn(0, 4_002));
  const { register, rows } = await publish(first);
  expect(rows).toEqual(rowsIn(4_000, 4_002));
  expect(first.isInLargeSpace).toBe(false);

  await restarted.readBack({ kind: "clock" }, register);
  restarted.clockMoved(rowsIn(0, 4_002));
  await restarted.readBack({ kind: "clock" }, register);
  expect(restarted.isWriting).toBe(false);
  former = rowsIn(0, 3_999);
  restarted.clockMoved(rowsIn(0, 4_003));
  expect((await publish(restarted)).rows).toEqual(rowsIn(3_999, 4_003));
});
