/** SQL on a relay's store of either kind, also while the relay runs. */
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { Client } from "pg";

/** A data folder, or a PostgreSQL URL. */
export type Store = string;

export async function query(store: Store, sql: string): Promise<Record<string, unknown>[]> {
  if (!store.startsWith("postgresql:")) {
    using database = new DatabaseSync(join(store, "skein.db"), { timeout: 10_000 });
    return database.prepare(sql).all();
  }
  const client = new Client({ connectionString: store, options: "-c search_path=skein" });
  await client.connect();
  try {
    return (await client.query<Record<string, unknown>>(sql)).rows;
  } finally {
    await client.end();
  }
}
