/**
 * A pool of databases on one PostgreSQL server, reused across tests. Emptying a returned database
 * takes a few milliseconds, whereas a new one needs its schema created.
 */
import { Client } from "pg";
import type { PostgresServer } from "./postgres.ts";

export class SpareDatabases {
  readonly #server: PostgresServer;
  readonly #spare: string[] = [];
  /** Keyed by database URL. The connections stay open for the server's lifetime. */
  readonly #cleaners = new Map<string, Client>();
  #count = 0;

  constructor(server: PostgresServer) {
    this.#server = server;
  }

  /** Returns a database URL. If the schema is missing, opening a store creates it. */
  async take(): Promise<string> {
    const ready = this.#spare.pop();
    if (ready !== undefined) return ready;
    const name = `test_${this.#count++}`;
    await this.#server.sql(`CREATE DATABASE ${name}`);
    return this.#server.urlOf(name);
  }

  /** Returns a database to the pool. All writes to it must have ended. */
  async giveBack(url: string): Promise<void> {
    const cleaner = this.#cleaners.get(url) ?? (await newCleaner(url));
    this.#cleaners.set(url, cleaner);
    await cleaner.query("SELECT pg_temp.empty()");
    this.#spare.push(url);
  }

  async close(): Promise<void> {
    for (const cleaner of this.#cleaners.values()) await cleaner.end();
  }
}

/** Uses an SQL function, because its query plans are cached for the connection's lifetime. */
async function newCleaner(url: string): Promise<Client> {
  const client = new Client({ connectionString: url });
  await client.connect();
  const { rows } = await client.query<{ name: string }>(
    `SELECT oid::regclass::text AS name FROM pg_class
     WHERE relnamespace = 'skein'::regnamespace AND relkind IN ('r', 'p') AND NOT relispartition
       AND relname <> 'version'`,
  );
  const deletes = rows.map(({ name }) => `DELETE FROM ${name};`).join(" ");
  await client.query(
    `CREATE FUNCTION pg_temp.empty() RETURNS void LANGUAGE plpgsql AS 'BEGIN ${deletes} END'`,
  );
  return client;
}
