/**
 * The app must read the data of all earlier versions. `fixtures/` has the rows of each released
 * schema version. The newest must match what the current code writes, so that no row format changes
 * without a new version.
 */
import { deleteDB, openDB, wrap } from "idb";
import type { Kv } from "@skein/shared/device/kv.ts";
import { dump } from "@skein/shared/device/store.contract.ts";
import { afterEach, describe, expect, test } from "vitest";
import {
  asJson,
  fillDevice,
  fixtureText,
  fromJson,
  readDevice,
  type Rows,
} from "./fixture.contract.ts";
import version13 from "./fixtures/version-13.json";
import version14 from "./fixtures/version-14.json";
import version15 from "./fixtures/version-15.json";
import { openIdbKv } from "./idb-kv.ts";
import { databaseVersion, type Migration, migrations } from "./schema.ts";

/** By schema version. */
const fixtures: Readonly<Record<number, unknown>> = { 13: version13, 14: version14, 15: version15 };
const versions = migrations.map(({ version }) => version);

const name = "schema-test";
const connections: Kv[] = [];

async function opened(steps: readonly Migration[] = migrations): Promise<Kv> {
  const nothing = () => undefined;
  const options = { name, onEnd: nothing, onBlocked: nothing, migrations: steps };
  const opening = await openIdbKv(options);
  if (opening.kind !== "open") throw new Error(`${opening.kind}: ${opening.detail}`);
  connections.push(opening.kv);
  return opening.kv;
}

/** Creates a database as an app version left it, using no current code except the schema. */
async function leave(version: number): Promise<void> {
  (await opened(migrations.filter((step) => step.version <= version))).close();
  const database = await openDB(name);
  const rows = fromJson(fixtures[version]) as Rows;
  for (const [store, kept] of Object.entries(rows)) {
    for (const { key, value } of kept) await database.put(store, value, key as IDBValidKey);
  }
  database.close();
}

/** A hypothetical next version, which adds a time to drafts and one more store. */
const next: Migration = {
  version: databaseVersion + 1,
  async migrate(database, transaction) {
    database.createObjectStore("added");
    const drafts = wrap(transaction.objectStore("drafts"));
    let cursor = await drafts.openCursor();
    while (cursor !== null) {
      await cursor.update({ text: cursor.value as string, atMs: 0 });
      cursor = await cursor.continue();
    }
  },
};

describe("the schema", () => {
  afterEach(async () => {
    for (const kv of connections.splice(0)) kv.close();
    await deleteDB(name);
  });

  test("has a fixture of each version", () => {
    expect(Object.keys(fixtures).map(Number)).toEqual(versions);
  });

  test("matches the newest fixture, so that a changed row format requires a new version", async () => {
    const kv = await opened();
    await fillDevice(kv);
    const rows = (await dump(kv)) as Rows;
    expect(asJson(rows)).toEqual(fixtures[databaseVersion]);
    expect(JSON.parse(await fixtureText())).toEqual(fixtures[databaseVersion]);
    // A store that the fixture leaves empty would not be pinned.
    const empty = Object.keys(rows).filter((store) => rows[store]?.length === 0);
    expect(empty).toEqual([]);
  });

  test("can be read by the current code in every version", async () => {
    const renew = async () => {
      for (const kv of connections.splice(0)) kv.close();
      await deleteDB(name);
    };
    for (const version of versions) {
      const fresh = await opened();
      await fillDevice(fresh);
      const expected = await readDevice(fresh, version);
      await renew();
      await leave(version);
      expect(await readDevice(await opened(), version)).toEqual(expected);
      await renew();
    }
  });

  test.each([13, 14])(
    "drops the stored search index when migrating from version %i",
    async (version) => {
      await leave(version);
      expect(((await dump(await opened())) as Rows)["words"]).toEqual([]);
    },
  );

  test("keeps and converts every row when migrating to a future version", async () => {
    await leave(databaseVersion);
    const before = (await dump(await opened())) as Rows;
    connections.splice(0).forEach((kv) => kv.close());
    const kv = await opened([...migrations, next]);
    const after = (await dump(kv)) as Rows;
    const drafts = before["drafts"]?.map(({ key, value }) => ({
      key,
      value: { text: value, atMs: 0 },
    }));
    expect(drafts).toHaveLength(1);
    expect(after).toEqual({ ...before, drafts });
    expect(await kv.read(["added"], (tx) => tx.get("added", "x"))).toBeUndefined();
  });
});
