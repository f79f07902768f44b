import { deleteDB, openDB } from "idb";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { openReopeningKv } from "./reopening-kv.ts";

afterEach(() => vi.restoreAllMocks());

async function setUp() {
  const name = crypto.randomUUID();
  const open = vi.spyOn(indexedDB, "open");
  const events: string[] = [];
  const opening = await openReopeningKv({
    name,
    onBlocked: () => {},
    onEnd: (end) => events.push(end),
    onLost: () => events.push("lost"),
    isIntact: async (kv) => (await kv.read(["meta"], (tx) => tx.get("meta", "log"))) !== undefined,
  });
  if (opening.kind !== "open") throw new Error(opening.detail);
  const { kv } = opening;
  onTestFinished(async () => {
    kv.close();
    await deleteDB(name);
  });
  const append = (text: string) =>
    kv.write(["meta"], "strict", async (tx) => {
      const log = (((await tx.get("meta", "log")) as string | undefined) ?? "") + text;
      tx.put("meta", "log", log);
      return log;
    });
  await append("a");
  const connection = (open.mock.results[0]!.value as IDBOpenDBRequest).result;
  const transactions = vi.spyOn(connection, "transaction");
  const abort = () => {
    for (const { value } of transactions.mock.results) (value as IDBTransaction).abort();
  };
  return { name, kv, open, events, append, connection, abort };
}

it.each([true, false])(
  "after the database connection is lost, interrupted and later writes commit in order (browser fires a close event: %s)",
  async (hasEvent) => {
    const { append, connection, abort, events } = await setUp();
    const interrupted = [append("b"), append("c")];
    abort();
    connection.close();
    if (hasEvent) connection.dispatchEvent(new Event("close"));
    expect(await Promise.all([...interrupted, append("d")])).toEqual(["ab", "abc", "abcd"]);
    expect(events).toEqual(["lost"]);
  },
);

it("a write succeeds after the database connection is lost, even if the first attempt to reopen it fails", async () => {
  const { append, connection, open } = await setUp();
  open.mockImplementationOnce(() => {
    throw new DOMException("no server", "UnknownError");
  });
  connection.close();
  expect(await append("b")).toBe("ab");
});

it("a write aborted on a healthy database connection fails without a retry, and the next write succeeds", async () => {
  const { append, abort, events } = await setUp();
  const failing = append("b");
  abort();
  await expect(failing).rejects.toMatchObject({ kind: "failed" });
  expect([await append("c"), events]).toEqual(["ac", []]);
});

it.each([
  ["erased", (name: string) => deleteDB(name)],
  ["outdated", async (name: string) => (await openDB(name, 1_000)).close()],
])(
  "after a lost connection, a write fails if the database turns out to be %s",
  async (end, change) => {
    const { name, append, connection, events } = await setUp();
    connection.close();
    await change(name);
    await expect(append("b")).rejects.toMatchObject({ kind: "closed" });
    expect(events).toEqual(["lost", end]);
  },
);

it("a database that the app closed on purpose rejects writes and is not reopened", async () => {
  const { kv, append, open } = await setUp();
  kv.close();
  await expect(append("b")).rejects.toMatchObject({ kind: "closed" });
  expect(open).toHaveBeenCalledOnce();
});
