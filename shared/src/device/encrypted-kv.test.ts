import { expect, it } from "vitest";
import type { Random } from "../env.ts";
import { TestLog } from "../log/test-log.contract.ts";
import { appStore } from "../read-models/device-store.ts";
import { contractStores, kvContract } from "./kv.contract.ts";
import { MemoryDisk } from "./memory-kv.ts";
import { ana, space } from "./ready-entries.contract.ts";
import { RowCipher, encryptAll, encryptedKv, type EncryptedRow } from "./encrypted-kv.ts";
import { testSuite } from "./store.contract.ts";
import { deviceStores, stores } from "./stores.ts";

const random: Random = {
  bytes: (length) => crypto.getRandomValues(new Uint8Array(length)),
  fraction: () => 0,
};
const keys = [random.bytes(32), random.bytes(32)];
const none = () => false;

kvContract("an encrypted memory", async () => {
  const disk = new MemoryDisk(contractStores);
  const open = () => encryptedKv(disk.open(), new RowCipher(keys, random), none);
  const kv = open();
  return { kv, connect: async () => open(), dispose: async () => kv.close() };
});

const everything = { from: Number.NEGATIVE_INFINITY, before: ["\uffff"] } as const;

it("encrypts a database's existing rows, re-encrypts them with a new key, and reads them back, including a stored CryptoKey", async () => {
  const disk = new MemoryDisk(contractStores);
  const raw = disk.open();
  const made = await crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"]);
  const { privateKey } = made as { readonly privateKey: unknown };
  const rows = Array.from({ length: 100 }, (_, at) => [["space", at], `plums ${at}`] as const);
  await raw.write(["a"], "strict", async (tx) => {
    for (const [key, value] of rows) tx.put("a", key, value);
    tx.put("a", "identity", { name: "plums", key: privateKey, half: "\ud83d" });
    tx.put("a", "open", "plums");
  });
  const isOpen = (_store: string, key: unknown) => key === "open";
  const [first = random.bytes(32)] = keys;
  await encryptAll(raw, "a", new RowCipher([first], random), isOpen);
  // The passphrase is changed later.
  const cipher = new RowCipher(keys, random);
  await encryptAll(raw, "a", cipher, isOpen);
  const stored = await raw.read(["a"], (tx) => tx.range("a", everything));
  expect(stored).toHaveLength(102);
  expect(stored.filter(({ value }) => !cipher.isNewest(value)).map(({ key }) => key)).toEqual([
    "open",
  ]);
  const kv = encryptedKv(raw, cipher, isOpen);
  const read = await kv.read(["a"], (tx) => tx.range("a", everything));
  expect(read.slice(2).map(({ key, value }) => [key, value])).toEqual(rows);
  expect(read[0]?.value).toEqual({ name: "plums", key: privateKey, half: "\ud83d" });
});

it("rejects an encrypted row that was moved or modified", async () => {
  const raw = new MemoryDisk(contractStores).open();
  const kv = encryptedKv(raw, new RowCipher(keys, random), none);
  await kv.write(["a"], "strict", async (tx) => tx.put("a", "mine", "ten"));
  await raw.write(["a"], "strict", async (tx) => tx.put("a", "yours", await tx.get("a", "mine")));
  await expect(kv.read(["a"], (tx) => tx.get("a", "yours"))).rejects.toThrow(
    "an encrypted row of a is corrupted",
  );
  expect(await kv.read(["a"], (tx) => tx.get("a", "mine"))).toBe("ten");
});

it("leaves a row that cannot be decrypted unchanged, and re-encrypts the others", async () => {
  const raw = new MemoryDisk(deviceStores).open();
  const store = stores.segments;
  const [before, cipher] = [new RowCipher(keys.slice(0, 1), random), new RowCipher(keys, random)];
  const spoilt = before.encrypt(store, "elsewhere", "plums");
  await raw.write([store], "strict", async (tx) => {
    tx.put(store, 1, spoilt);
    tx.put(store, 2, before.encrypt(store, 2, "pears"));
  });
  await encryptAll(raw, store, cipher, none);
  const [first, second] = await raw.read([store], (tx) => tx.range(store, everything));
  expect([first?.value, cipher.isNewest(second?.value)]).toEqual([spoilt, true]);
});

it("reading backup copies of entries stops at a corrupted copy, but throws for one encrypted with an unknown key", async () => {
  const raw = new MemoryDisk(deviceStores).open();
  const store = appStore(encryptedKv(raw, new RowCipher(keys, random), none), testSuite);
  const log = new TestLog(ana);
  const base = await store.writerBase(space, ana);
  await store.appendOwn(space, base, [log.batch(1), log.batch(1)], 2, new Map());
  const change = (to: Partial<EncryptedRow>) =>
    raw.write([stores.spares], "strict", async (tx) => {
      const row = (await tx.get(stores.spares, [space, ana, 2])) as EncryptedRow;
      tx.put(stores.spares, [space, ana, 2], { ...row, ...to });
    });
  await change({ bytes: random.bytes(10) });
  expect((await store.readSpares(space, ana, 1, 2))?.entries).toHaveLength(1);
  await change({ sealed: 3 });
  await expect(store.readSpares(space, ana, 1, 2)).rejects.toThrow("encrypted with unknown key 3");
});
