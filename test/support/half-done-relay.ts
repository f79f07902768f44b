/**
 * Simulates a relay that hangs while appending to a log, for a test to kill or freeze. The
 * arguments are the database URL and the log's space and replica.
 */
import { Database, statement } from "@skein/server/store/postgres/database.ts";
import { systemEnv } from "@skein/server/base/system-env.ts";
import { fromHex } from "@skein/shared/bytes/bytes.ts";

const [url = "", space = "", replica = ""] = process.argv.slice(2);
const database = new Database({ url, clock: systemEnv.clock, deadlineMs: 3_000 });
const lock = statement(`
  SELECT 1::bigint FROM logs WHERE space = $1::uuid AND replica = $2::uuid FOR UPDATE`);

await database.transact(async (session) => {
  await session.query(lock, fromHex(space), fromHex(replica));
  process.send?.("half done");
  await new Promise(() => {});
});
