import { beforeEach, describe, expect, it } from "vitest";
import { Keyring } from "../crypto/keyring.ts";
import { nobleSuite } from "../crypto/noble-suite.contract.ts";
import type { EntryEncryptor } from "../crypto/entry-cipher.ts";
import { decryptRegister } from "../crypto/encrypted-register.ts";
import { blobId, spaceTag } from "../id/id.ts";
import { knownDocument } from "../log/known-document.ts";
import { replicaIdOf } from "../log/replica-key.ts";
import type { StoredRegister } from "../log/store.ts";
import { OwnRegisterStore } from "./own-register-store.ts";
import { noNotice, type Published, type Verdict } from "./snapshot/notice.ts";

let nowMs = 0;
const random = {
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0,
};
const env = { clock: { now: () => nowMs }, random };
const topic = { kind: "snapshot" } as const;

const bytes = (fill: number) => new Uint8Array(32).fill(fill);
const snapshotOf = (entries: number): Published => ({
  digest: bytes(entries),
  root: { key: bytes(1), size: 9, chunks: [blobId(bytes(2))] },
  entries,
});
const verdictOn = (fill: number): Verdict => ({ digest: bytes(fill), agrees: true });

async function encrypted(registerStore: OwnRegisterStore): Promise<StoredRegister> {
  nowMs += 1_000;
  const [register] = await registerStore.takeDue();
  if (register === undefined) throw new Error("nothing is due");
  return register;
}

describe("a device restored from a backup that learns of a snapshot it published after the backup (invariant 3)", () => {
  let encryptor: EntryEncryptor;
  /** The state in the backup, and the notice that the device published afterwards. */
  let copied: StoredRegister;
  let forgotten: StoredRegister;
  let registerStore: OwnRegisterStore;

  beforeEach(async () => {
    const suite = nobleSuite(random);
    const pair = await suite.newSigningPair();
    const space = spaceTag(new Uint8Array(16).fill(1));
    const keyring = new Keyring(suite, space, random.bytes(32));
    encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
    const before = new OwnRegisterStore(env, encryptor);
    before.setNotice({ ...noNotice, published: snapshotOf(10) });
    copied = await encrypted(before);
    before.setNotice({ ...noNotice, published: snapshotOf(40), verdicts: [verdictOn(1)] });
    forgotten = await encrypted(before);
    registerStore = new OwnRegisterStore(env, encryptor);
    await registerStore.readBack(topic, copied);
  });

  it.each(["before", "after"])(
    "advertises that snapshot again, if it learns of it %s sending its next announcement",
    async (when) => {
      registerStore.setNotice({ ...registerStore.notice, wants: true, verdicts: [verdictOn(2)] });
      if (when === "after") await encrypted(registerStore);
      await registerStore.readBack(topic, forgotten);
      const next = await encrypted(registerStore);
      const other = new OwnRegisterStore(env, encryptor);
      await other.readBack(topic, next);
      const verdicts = [verdictOn(1), verdictOn(2)];
      expect(other.notice).toEqual({ published: snapshotOf(40), verdicts, wants: true });
      expect(next.number).toBe(forgotten.number + 1);
      // Receiving either notice again causes no new one.
      for (const register of [copied, forgotten, next])
        await registerStore.readBack(topic, register);
      expect(registerStore.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
    },
  );

  it("keeps advertising a newer snapshot that it made after the restore", async () => {
    registerStore.setNotice({ ...registerStore.notice, published: snapshotOf(50) });
    await registerStore.readBack(topic, forgotten);
    expect(registerStore.notice.published).toEqual(snapshotOf(50));
  });

  it("keeps advertising its newer snapshot even if the received announcement has a higher version number", async () => {
    registerStore.setNotice({ ...registerStore.notice, published: snapshotOf(50) });
    await encrypted(registerStore);
    const elsewhere = new OwnRegisterStore(env, encryptor);
    await elsewhere.readBack(topic, forgotten);
    elsewhere.setNotice({ ...elsewhere.notice, wants: true });
    await registerStore.readBack(topic, await encrypted(elsewhere));
    await elsewhere.readBack(topic, await encrypted(registerStore));
    expect(elsewhere.notice.published).toEqual(snapshotOf(50));
    expect(elsewhere.wakeAtMs()).toBe(Number.POSITIVE_INFINITY);
  });

  it.each([
    ["not published yet", false, 1],
    ["published with the same number", true, 1],
    ["published with a lower number", true, 2],
  ])(
    "does not advertise a snapshot that it has withdrawn (withdrawal %s)",
    async (_, isEncrypted, versions) => {
      const elsewhere = new OwnRegisterStore(env, encryptor);
      await elsewhere.readBack(topic, copied);
      let newest = copied;
      for (let version = 1; version <= versions; version++) {
        elsewhere.setNotice({ ...elsewhere.notice, verdicts: [verdictOn(version)] });
        newest = await encrypted(elsewhere);
      }
      registerStore.setNotice({ ...registerStore.notice, published: undefined });
      if (isEncrypted) await encrypted(registerStore);
      for (const register of [copied, newest]) await registerStore.readBack(topic, register);
      expect(registerStore.notice).toEqual({ ...noNotice, verdicts: [verdictOn(versions)] });
    },
  );
});

it("publishes a new reader's introduction again when its write key changes", async () => {
  const suite = nobleSuite(random);
  const pair = await suite.newSigningPair();
  const space = spaceTag(new Uint8Array(16).fill(1));
  const keyring = new Keyring(suite, space, bytes(1));
  const replica = replicaIdOf(suite, pair.publicKey);
  const registerStore = new OwnRegisterStore(env, { keyring, space, replica, ...pair });
  const others = new Keyring(suite, space, bytes(1));
  others.add(bytes(3));

  keyring.use(keyring.add(bytes(2)));
  const operations = [{ kind: 1, payload: bytes(0) }];
  const document = knownDocument(suite, space, "membership");
  registerStore.introduce({ document, lamport: 1, deps: [], operations });
  expect(await decryptRegister(others, (await encrypted(registerStore)).bytes)).toBe(
    "unknown epoch",
  );
  keyring.use(keyring.add(bytes(3)));
  expect(await decryptRegister(others, (await encrypted(registerStore)).bytes)).toBeInstanceOf(
    Uint8Array,
  );
  expect(registerStore.wakeAtMs()).toBe(Infinity);
});

it.each([false, true])(
  "publishes a register again if its key was a combined one (after a restart: %s)",
  async (restarts) => {
    const suite = nobleSuite(random);
    const pair = await suite.newSigningPair();
    const space = spaceTag(new Uint8Array(16).fill(1));
    const keyring = new Keyring(suite, space, bytes(1));
    const encryptor = { keyring, space, replica: replicaIdOf(suite, pair.publicKey), ...pair };
    const combined = keyring.add(bytes(2));
    const open = () =>
      new OwnRegisterStore(env, encryptor, undefined, undefined, (key) => key === combined);
    const others = new Keyring(suite, space, bytes(1));
    others.add(bytes(3));

    let registerStore = open();
    keyring.use(combined);
    registerStore.setPhoto(bytes(7));
    const first = await encrypted(registerStore);
    expect(await decryptRegister(others, first.bytes)).toBe("unknown epoch");
    if (restarts) registerStore = open();
    await registerStore.readBack({ kind: "photo" }, first);
    expect(registerStore.wakeAtMs()).toBe(Infinity);
    keyring.use(keyring.add(bytes(3)));
    expect(await decryptRegister(others, (await encrypted(registerStore)).bytes)).toEqual(bytes(7));
    keyring.use(keyring.add(bytes(4)));
    expect(registerStore.wakeAtMs()).toBe(Infinity);
  },
);
