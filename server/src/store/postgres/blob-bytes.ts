/** Stores file chunks (blobs) in PostgreSQL, so that all relays and database backups have them. */
import type { BlobBytes, CopyName } from "../../blobs/blob-bytes.ts";
import { type Database, statement } from "./database.ts";
import { texts } from "./values.ts";

const insert = statement(`
  INSERT INTO blob_bytes (name, bytes) VALUES ($1::text, $2::bytea) ON CONFLICT DO NOTHING`);

const select = statement<readonly [bytes: Uint8Array]>(`
  SELECT bytes FROM blob_bytes WHERE name = $1::text`);

const remove = statement(`DELETE FROM blob_bytes WHERE name = ANY ($1::text[])`);

const list = statement<readonly [name: CopyName]>(`
  SELECT name FROM blob_bytes WHERE name > $1::text ORDER BY name LIMIT $2::bigint`);

export const postgresBlobBytes = (database: Database): BlobBytes => ({
  async put(name, bytes) {
    await database.query(insert, name, bytes);
  },
  async get(name) {
    return (await database.query(select, name))[0]?.[0];
  },
  async delete(names) {
    if (names.length > 0) await database.query(remove, texts(names));
  },
  list: async (countMax, after = "" as CopyName) =>
    (await database.query(list, after, countMax)).map(([name]) => name),
});
