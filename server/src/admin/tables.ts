/**
 * Every table of a relay, in a form common to SQLite and PostgreSQL. Backup, restore, migration and
 * deletion work from this list alone. A test compares it with both schemas.
 */

export type Cell = Uint8Array | string | number | null;
export type TableRow = readonly Cell[];

export interface Table {
  readonly name: string;
  /** As in PostgreSQL. Rows with a `space` column are deleted with their space. */
  readonly columns: readonly string[];
  /** In SQLite, `space` holds the tag itself instead of a reference to `spaces`. */
  readonly hasPlainTag?: true;
  /** The order of rows matters, and a generated `id` records it. */
  readonly isOrdered?: true;
  /** A row can have megabytes. */
  readonly hasLargeRows?: true;
  /** Where SQLite's layout differs. In `ofSpace`, `?` is the id of the space's row. */
  readonly sqlite?: { readonly select: string; readonly insert: string; readonly ofSpace?: string };
  /** For a database that predates the table: the rows that its schema upgrade would insert. */
  readonly backfill?: { readonly sqlite: string; readonly postgres: string };
}

export const certificates: Table = {
  name: "certificates",
  columns: ["space", "n", "bytes", "hash"],
  sqlite: {
    select: `SELECT tag, certificate_n, certificate, certificate_hash FROM spaces
      WHERE certificate IS NOT NULL`,
    insert: `UPDATE spaces SET certificate_n = ?2, certificate = ?3, certificate_hash = ?4
      WHERE id = ?1`,
  },
};

const logs: Table = {
  name: "logs",
  columns: [
    "space",
    "replica",
    "public_key",
    "first",
    "last",
    "hash",
    "base",
    "body_bytes",
    "signer",
    "branch_seq",
    "branch_hash",
  ],
  sqlite: {
    select: `SELECT tag, replica, public_key, first, last, hash, base,
        (SELECT coalesce(sum(body_bytes), 0) FROM runs WHERE log = logs.id),
        coalesce(branch_signer, replica), coalesce(branch_seq, 0), coalesce(branch_hash, x'')
      FROM logs CROSS JOIN spaces ON spaces.id = space`,
    insert: `INSERT INTO logs (space, replica, public_key, first, last, hash, base,
        branch_signer, branch_seq, branch_hash)
      VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, iif(?10, ?9, NULL), nullif(?10, 0), iif(?10, ?11, NULL))`,
  },
};

const batches: Table = {
  name: "runs",
  columns: ["space", "replica", "first", "last", "body_bytes", "items", "hashes", "signature"],
  sqlite: {
    select: `SELECT tag, replica, runs.first, runs.last, body_bytes, items, hashes, signature
      FROM runs CROSS JOIN logs ON logs.id = log CROSS JOIN spaces ON spaces.id = space`,
    insert: `INSERT INTO runs (log, first, last, body_bytes, items, hashes, signature)
      VALUES ((SELECT id FROM logs WHERE space = ? AND replica = ?), ?, ?, ?, ?, ?, ?)`,
    ofSpace: `log IN (SELECT id FROM logs WHERE space = ?)`,
  },
};

export const blobs: Table = {
  name: "blobs",
  columns: ["space", "blob", "until_ms", "size", "copy"],
};

export const blockedSpaces: Table = { name: "blocked_spaces", columns: ["space", "blocked_ms"] };

export const spaceActivity: Table = { name: "space_activity", columns: ["space", "active_ms"] };

export const sponsoredSpaces: Table = {
  name: "sponsored_spaces",
  columns: ["space", "sponsor"],
  hasPlainTag: true,
  backfill: {
    sqlite: `SELECT tag, tag FROM spaces
      WHERE certificate IS NOT NULL AND id NOT IN (SELECT space FROM invites)`,
    postgres: `SELECT space, space FROM skein.certificates
      WHERE NOT EXISTS (SELECT FROM skein.invites WHERE invites.space = certificates.space)`,
  },
};

export const yjsRooms: Table = {
  name: "yjs_rooms",
  columns: ["room", "name", "last", "bytes"],
  sqlite: {
    select: `SELECT room_address(name), name, last, bytes FROM yjs_rooms`,
    insert: `INSERT INTO yjs_rooms (name, last, bytes) VALUES (?2, ?3, ?4)`,
  },
};

const roomPart = (name: string, position: string): Table => ({
  name,
  columns: ["room", position, "bytes"],
  hasLargeRows: true,
  sqlite: {
    select: `SELECT room_address(name), part.${position}, part.bytes
      FROM ${name} AS part CROSS JOIN yjs_rooms ON id = room`,
    insert: `INSERT INTO ${name} (room, ${position}, bytes)
      VALUES ((SELECT id FROM temp.room_ids WHERE address = ?), ?, ?)`,
  },
});

/** In the order of insertion: parents first, and blocks last because they refuse inserts. */
export const tables: readonly Table[] = [
  certificates,
  logs,
  batches,
  {
    name: "registers",
    columns: ["space", "replica", "name", "public_key", "number", "body_hash", "bytes"],
  },
  blobs,
  { name: "orders", columns: ["space", "number", "due_ms", "done", "bytes"] },
  { name: "expiries", columns: ["space", "replica", "seq", "hash", "body_hash", "due_ms"] },
  {
    name: "invites",
    columns: ["space", "code_hash", "expires_ms", "uses", "used", "revoked", "preview", "keys"],
  },
  { name: "rotations", columns: ["space", "previous", "next", "bytes"], isOrdered: true },
  spaceActivity,
  sponsoredSpaces,
  { name: "push_keys", columns: ["id", "keys"] },
  {
    name: "push_subscriptions",
    columns: ["space", "id", "subscription", "until_ms"],
    hasPlainTag: true,
  },
  {
    name: "scheduled_pushes",
    columns: [
      "space",
      "subscription",
      "id",
      "owner",
      "device",
      "scope",
      "due_ms",
      "expires_ms",
      "attempt",
      "data",
    ],
    hasPlainTag: true,
  },
  yjsRooms,
  roomPart("yjs_updates", "number"),
  roomPart("yjs_snapshots", "last"),
  blockedSpaces,
];

/** The tables that hold rows to delete with a space. */
export const spaceTables: readonly Table[] = tables.filter(
  (table) => table.columns.includes("space") && table !== blockedSpaces,
);
