/**
 * Defines, checks and migrates the PostgreSQL schema. The first relay to start migrates while the
 * others wait. All tables are in the schema `skein`, so the database can be shared. Errors here
 * reach the operator, so each says what to do.
 *
 * To change the schema, append a script to `migrations`. Unless the protocol version changes too,
 * the previous version keeps running during a rolling upgrade, so a script may only add; remove unused
 * objects one version later. Statements must name their columns, because adding one breaks a prepared
 * `SELECT *`.
 */
import { unescape } from "node:querystring";
import { DatabaseError } from "pg";
import { BytesClient } from "./client.ts";
import { selectRunningRelays } from "./heartbeat.ts";
import { StoreRefused } from "../store.ts";

/**
 * Large tables are hash-partitioned, so that each part is maintained separately and relays write in
 * parallel. Small tables are not, because a statement pays for every partition that it might touch.
 */
const partitions = 8;

const partitionsOf = (table: string): string =>
  Array.from(
    { length: partitions },
    (_, part) =>
      `CREATE TABLE ${table}_${part} PARTITION OF ${table}
         FOR VALUES WITH (MODULUS ${partitions}, REMAINDER ${part});`,
  ).join("\n");

/** Held exclusively to block a space, so that no insert that missed the block commits after it. */
export const blockingLock = 0x53_6b_65_6a;

const refuseBlocked = (...tables: readonly string[]): string =>
  tables
    .map(
      (table) =>
        `CREATE TRIGGER refuse_blocked AFTER INSERT ON ${table}
           FOR EACH ROW EXECUTE FUNCTION refuse_blocked();`,
    )
    .join("\n");

/**
 * Script n migrates from version n to n + 1. Never edit a released script. Encrypted columns are
 * `EXTERNAL`, since compressing them is futile. Frequently updated tables have a low fillfactor, so
 * that updates need no index changes.
 */
const migrations: readonly string[] = [
  `CREATE TABLE logs (
     space uuid, replica uuid, public_key bytea NOT NULL,
     first bigint NOT NULL, last bigint NOT NULL, hash bytea NOT NULL, base bytea NOT NULL,
     body_bytes bigint NOT NULL,
     signer uuid NOT NULL, branch_seq bigint NOT NULL, branch_hash bytea NOT NULL,
     PRIMARY KEY (space, replica)
   ) WITH (fillfactor = 70);
   CREATE TABLE runs (
     space uuid, replica uuid, last bigint, first bigint NOT NULL, body_bytes bigint NOT NULL,
     items bytea NOT NULL, hashes bytea NOT NULL, signature bytea NOT NULL,
     PRIMARY KEY (space, replica, last)
   ) PARTITION BY HASH (space);
   ALTER TABLE runs ALTER COLUMN items SET STORAGE EXTERNAL;
   ${partitionsOf("runs")}
   CREATE TABLE registers (
     space uuid, replica uuid, name uuid, public_key bytea NOT NULL, number bigint NOT NULL,
     body_hash bytea NOT NULL, bytes bytea NOT NULL,
     PRIMARY KEY (space, replica, name)
   ) WITH (fillfactor = 70);
   ALTER TABLE registers ALTER COLUMN bytes SET STORAGE EXTERNAL;
   CREATE TABLE blobs (
     space uuid, blob bytea, until_ms bigint NOT NULL, size bigint NOT NULL,
     copy text COLLATE "C", PRIMARY KEY (space, blob)
   );
   CREATE INDEX blobs_by_lease ON blobs (until_ms);
   CREATE INDEX blobs_by_copy ON blobs (copy);
   CREATE TABLE blob_bytes (
     name text COLLATE "C" PRIMARY KEY, bytes bytea NOT NULL
   ) PARTITION BY HASH (name);
   ALTER TABLE blob_bytes ALTER COLUMN bytes SET STORAGE EXTERNAL;
   ${partitionsOf("blob_bytes")}
   CREATE TABLE certificates (
     space uuid PRIMARY KEY, n bigint NOT NULL, bytes bytea NOT NULL, hash bytea NOT NULL
   );
   CREATE TABLE orders (
     space uuid PRIMARY KEY, number bigint NOT NULL, due_ms bigint NOT NULL, done boolean NOT NULL,
     bytes bytea NOT NULL
   );
   CREATE INDEX orders_by_due ON orders (due_ms, space) WHERE NOT done;
   CREATE TABLE invites (
     code_hash uuid PRIMARY KEY, space uuid NOT NULL, expires_ms bigint NOT NULL,
     uses bigint NOT NULL, used bigint NOT NULL, revoked boolean NOT NULL,
     preview bytea NOT NULL, keys bytea NOT NULL
   );
   CREATE INDEX invites_by_space ON invites (space);`,
  // Generic Yjs rooms, in plaintext unlike the tables above. Snapshots are already compressed.
  `CREATE TABLE yjs_rooms (
     room uuid PRIMARY KEY, name text NOT NULL, last bigint NOT NULL, bytes bigint NOT NULL
   ) WITH (fillfactor = 70);
   CREATE TABLE yjs_updates (
     room uuid, number bigint, bytes bytea NOT NULL, PRIMARY KEY (room, number)
   );
   CREATE TABLE yjs_snapshots (room uuid PRIMARY KEY, last bigint NOT NULL, bytes bytea NOT NULL);
   ALTER TABLE yjs_snapshots ALTER COLUMN bytes SET STORAGE EXTERNAL;`,
  // Key rotations, stored for devices that connect later. Ordered by id.
  `CREATE TABLE rotations (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, space uuid NOT NULL,
     previous bytea NOT NULL, next bytea NOT NULL, bytes bytea NOT NULL
   );
   ALTER TABLE rotations ALTER COLUMN bytes SET STORAGE EXTERNAL;
   CREATE INDEX rotations_by_previous ON rotations (space, previous);`,
  // Every table needs an entry in admin/tables.ts, and one with a `space` column needs the trigger.
  // `runs` is the exception: it only grows together with a row of `logs`.
  `CREATE TABLE store_state (name text PRIMARY KEY, value text NOT NULL);
   CREATE TABLE blocked_spaces (space uuid PRIMARY KEY, blocked_ms bigint NOT NULL);
   CREATE TABLE space_activity (space uuid PRIMARY KEY, active_ms bigint NOT NULL)
     WITH (fillfactor = 70);
   CREATE TABLE sponsored_spaces (space uuid PRIMARY KEY, sponsor uuid NOT NULL);
   CREATE INDEX sponsored_by_sponsor ON sponsored_spaces (sponsor);
   INSERT INTO sponsored_spaces (space, sponsor)
     SELECT space, space FROM certificates
     WHERE NOT EXISTS (SELECT FROM invites WHERE invites.space = certificates.space);
   CREATE TABLE push_keys (id bigint PRIMARY KEY CHECK (id = 1), keys text NOT NULL);
   CREATE TABLE push_subscriptions (
     space uuid, id text, subscription text NOT NULL, until_ms bigint NOT NULL,
     PRIMARY KEY (space, id)
   );
   CREATE INDEX push_subscriptions_by_lease ON push_subscriptions (until_ms);
   CREATE FUNCTION refuse_blocked() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
     PERFORM pg_advisory_xact_lock_shared(${blockingLock});
     IF EXISTS (SELECT FROM skein.blocked_spaces WHERE space = NEW.space) THEN
       RAISE check_violation USING MESSAGE = 'this relay''s operator has blocked the space';
     END IF;
     RETURN NULL;
   END $$;
   ${refuseBlocked("logs", "registers", "blobs", "certificates", "orders", "invites", "rotations")}
   ${refuseBlocked("space_activity", "sponsored_spaces", "push_subscriptions")}`,
  // The foreign key also covers subscriptions that a relay of the previous version deletes.
  // The indexes omit `space`, or a plan cached for the empty table could prefer them to the key.
  `CREATE TABLE scheduled_pushes (
     space uuid, subscription text, id text, owner text NOT NULL, device text NOT NULL,
     scope uuid NOT NULL, due_ms bigint NOT NULL, expires_ms bigint NOT NULL,
     attempt bigint NOT NULL, data text NOT NULL,
     PRIMARY KEY (space, subscription, id),
     FOREIGN KEY (space, subscription) REFERENCES push_subscriptions ON DELETE CASCADE
   );
   ALTER TABLE scheduled_pushes ALTER COLUMN data SET STORAGE EXTERNAL;
   CREATE INDEX scheduled_pushes_by_due ON scheduled_pushes (due_ms);
   CREATE INDEX scheduled_pushes_by_owner ON scheduled_pushes (owner);
   CREATE INDEX scheduled_pushes_by_device ON scheduled_pushes (device);
   ${refuseBlocked("scheduled_pushes")}`,
  // Protocol version 2. No table changes, but older relays refuse the database from now on.
  ``,
  `CREATE TABLE expiries (
     space uuid, replica uuid, seq bigint, hash bytea NOT NULL, body_hash bytea NOT NULL,
     due_ms bigint NOT NULL,
     PRIMARY KEY (space, replica, seq)
   );
   CREATE INDEX expiries_by_due ON expiries (due_ms);
   ${refuseBlocked("expiries")}`,
];

/** The first schema version of the current protocol version. */
const protocolSchema = 6;
/** The first schema version in which relays record that they are running. */
const heartbeatSchema = 4;

/** A running relay never reads the schema version again, so it must stop before the migration. */
class OlderRelayRunning extends StoreRefused {
  constructor() {
    super(
      `A relay with an older protocol version is using the database of SKEIN_DATABASE_URL. Stop ` +
        `all relays, then start the new ones. Nothing was changed.`,
    );
  }
}

/** "Skei" in ASCII. The lock makes relays that start together migrate one at a time. */
const migrationLock = 0x53_6b_65_69;

const startingRetryMs = 500;

/** Makes the database ready for this version. Throws `StoreRefused`. */
export async function prepareDatabase(url: string, startingWithinMs: number): Promise<void> {
  const deadlineMs = performance.now() + startingWithinMs;
  for (;;) {
    const client = new BytesClient({ connectionString: url, connectionTimeoutMillis: 10_000 });
    // The failing call reports the error.
    client.on("error", () => {});
    try {
      await client.connect();
      return await migrate(client);
    } catch (error) {
      if (!isTemporary(error) || performance.now() > deadlineMs)
        throw error instanceof StoreRefused ? error : new StoreRefused(explain(error, url));
    } finally {
      await client.end();
    }
    await new Promise((resolve) => setTimeout(resolve, startingRetryMs));
  }
}

function isTemporary(error: unknown): boolean {
  // The older relay may be draining, or have crashed a moment ago.
  if (error instanceof StoreRefused) return error instanceof OlderRelayRunning;
  if (!(error instanceof DatabaseError)) return !lacksTls(error);
  // Adding triggers locks tables that running relays write to.
  return error.code === sqlStates.starting || error.code === sqlStates.deadlock;
}

/** Connects to an existing database as it is, even while relays use it. Throws `StoreRefused`. */
export async function connectExisting(url: string): Promise<BytesClient> {
  const client = new BytesClient({ connectionString: url, connectionTimeoutMillis: 10_000 });
  client.on("error", () => {});
  try {
    await client.connect();
    if (await versionOf(client)) return client;
    throw new StoreRefused("The database of SKEIN_DATABASE_URL has no Skein tables.");
  } catch (error) {
    await client.end();
    throw error instanceof StoreRefused ? error : new StoreRefused(explain(error, url));
  }
}

async function migrate(client: BytesClient): Promise<void> {
  await client.query("BEGIN");
  await client.query(`SELECT pg_advisory_xact_lock(${migrationLock})`);
  const version = await versionOf(client);
  if (version === migrations.length) return void (await client.query("COMMIT"));
  if (version !== undefined && version >= heartbeatSchema && version < protocolSchema) {
    const running = await client.query(selectRunningRelays);
    if (running.rows.length > 0) throw new OlderRelayRunning();
  }
  // The schema may already exist, created by the database's owner for a user who cannot create one.
  if (version === undefined) await client.query("CREATE SCHEMA skein");
  await client.query("SET LOCAL search_path = skein");
  if (!version) {
    await client.query("CREATE TABLE version (number integer NOT NULL)");
    await client.query("INSERT INTO version VALUES (0)");
  }
  for (const script of migrations.slice(version)) await client.query(script);
  // PostgreSQL refuses to update a published table that has no key or replica identity.
  await client.query("ALTER TABLE version REPLICA IDENTITY FULL");
  await client.query(`UPDATE version SET number = ${migrations.length}`);
  await client.query("COMMIT");
}

/** Returns 0 if the schema is empty, and undefined if it does not exist. */
async function versionOf(client: BytesClient): Promise<number | undefined> {
  const { rows } = await client.query<{ name: string | null }>(
    `SELECT relname AS name
     FROM pg_namespace LEFT JOIN pg_class ON relnamespace = pg_namespace.oid
     WHERE nspname = 'skein'`,
  );
  if (rows.length === 0) return undefined;
  if (rows[0]?.name === null) return 0;
  if (!rows.some(({ name }) => name === "version")) {
    throw new StoreRefused(
      `The schema "skein" in the database of SKEIN_DATABASE_URL belongs to another program. Give ` +
        `Skein a database of its own: createdb skein`,
    );
  }
  const stored = await client.query<{ number: string }>(`SELECT number FROM skein.version`);
  const version = Number(stored.rows[0]?.number);
  if (version > migrations.length) {
    throw new StoreRefused(
      `The database of SKEIN_DATABASE_URL was written by a newer Skein (its format is ${version}, ` +
        `this version knows up to ${migrations.length}). Update Skein, or use another database.`,
    );
  }
  return version;
}

/** The SQLSTATE codes that get special handling. */
const sqlStates = {
  starting: "57P03",
  deadlock: "40P01",
  wrongPassword: "28P01",
  notAllowed: "28000",
  noDatabase: "3D000",
  noPrivilege: "42501",
  readOnly: "25006",
} as const;

/** A message for the operator. It omits the URL, which may contain a password. */
function explain(error: unknown, url: string): string {
  const what = error instanceof Error ? error.message || codeOf(error) : String(error);
  const { hostname, port, username, pathname, searchParams } = new URL(url);
  const server = `${searchParams.get("host") ?? unescape(hostname)}:${searchParams.get("port") ?? (port || 5432)}`;
  const database = decodeURIComponent(pathname.slice(1));
  const user = searchParams.get("user") ?? decodeURIComponent(username);
  if (lacksTls(error)) {
    return (
      `PostgreSQL at ${server} does not offer TLS. Skein never falls back to plaintext, even with ` +
      `sslmode=prefer or allow. Enable TLS on the server, or put sslmode=disable in SKEIN_DATABASE_URL.`
    );
  }
  switch (codeOf(error)) {
    case sqlStates.wrongPassword:
    case sqlStates.notAllowed:
      return `PostgreSQL at ${server} rejected the login of ${user} (${what}). Check SKEIN_DATABASE_URL.`;
    case sqlStates.noDatabase:
      return `PostgreSQL at ${server} has no database ${database}. Create it: createdb ${database}`;
    case sqlStates.noPrivilege:
      return (
        `${user} may not create tables in ${database} (${what}). As its owner, run: ` +
        `CREATE SCHEMA skein AUTHORIZATION "${user}"`
      );
    case sqlStates.readOnly:
      return `PostgreSQL at ${server} is a read-only standby. Point SKEIN_DATABASE_URL at the primary.`;
    default:
      return (
        `PostgreSQL at ${server} cannot be used: ${what}. Check that it runs, and ` +
        `SKEIN_DATABASE_URL.`
      );
  }
}

/** `pg` gives this error no code. */
const lacksTls = (error: unknown): boolean =>
  error instanceof Error && error.message.includes("does not support SSL");

const codeOf = (error: unknown): string | undefined =>
  error instanceof Error && "code" in error && typeof error.code === "string"
    ? error.code
    : undefined;
