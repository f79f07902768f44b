/**
 * Each relay renews a row in `store_state`, so that `skein admin` does not replace its data. Locks and
 * connection names cannot show this through a pooler. All times are the database server's.
 */
import { randomUUID } from "node:crypto";
import { type Database, statement } from "./database.ts";

/** A relay counts as running for this long after its last heartbeat. */
export const heartbeatSeconds = 10;
const renewEveryMs = 3_000;

const now = `extract(epoch FROM clock_timestamp())`;
/** NULL for other rows, whose values are not numbers. */
const age = `CASE WHEN name LIKE 'relay %' THEN abs(${now} - value::numeric) END`;

export const selectRunningRelays = `SELECT name FROM skein.store_state WHERE ${age} < ${heartbeatSeconds}`;

/** A heartbeat need not wait for the disk or a standby. */
const skipFlush = statement(`SET LOCAL synchronous_commit = off`);
const upsert = statement(`
  INSERT INTO store_state (name, value) VALUES ($1::text, ${now}::text)
  ON CONFLICT (name) DO UPDATE SET value = excluded.value`);
const remove = statement(`
  DELETE FROM store_state WHERE name = $1::text OR ${age} >= ${heartbeatSeconds}`);

export class Heartbeat {
  readonly #database: Database;
  readonly #name = `relay ${randomUUID()}`;
  #timer: NodeJS.Timeout | undefined;
  #renewing: Promise<void> | undefined;

  constructor(database: Database) {
    this.#database = database;
  }

  /** Await this before checking for an unfinished import: then either the relay or the import is refused. */
  start(): Promise<void> {
    this.#timer = setInterval(() => void this.#renew(), renewEveryMs).unref();
    return this.#renew();
  }

  /** Also deletes the rows of crashed relays. */
  async stop(): Promise<void> {
    clearInterval(this.#timer);
    await this.#renewing;
    await this.#write(remove);
  }

  #renew(): Promise<void> {
    return (this.#renewing ??= this.#write(upsert).finally(() => (this.#renewing = undefined)));
  }

  /** Never rejects: the relay's other queries report an outage. */
  async #write(sql: typeof upsert): Promise<void> {
    await this.#database
      .transactAtOnce((session) => {
        session.send(skipFlush);
        return session.query(sql, this.#name);
      })
      .catch(() => {});
  }
}
