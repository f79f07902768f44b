/** Finds out whether a relay is using a PostgreSQL database. */
import { heartbeatSeconds, selectRunningRelays } from "../store/postgres/heartbeat.ts";
import type { AdminConnection } from "./postgres-connection.ts";

/** Relays of 0.2.0 query their database every five seconds. */
const watchSeconds = 6;

export async function hasHeartbeat(connection: AdminConnection): Promise<boolean> {
  return (await connection.query(selectRunningRelays)).length > 0;
}

/** Relays up to 0.2.0 have no heartbeat, and show only in the names of recently used connections. */
export function hasRelayActivity(connection: AdminConnection, url: string): Promise<boolean> {
  const { isPooled } = connection;
  return connection.transact(async () => {
    // A pooler may have given us the relay's connection. While we hold it, the relay must use another.
    if (isPooled) await connection.query(`SELECT FROM pg_sleep(${watchSeconds})`);
    // PgBouncer can append " - " and the client's address to a name.
    const active = await connection.query(
      `SELECT pid FROM pg_stat_activity
       WHERE datname = current_database() AND pid <> pg_backend_pid()
         AND split_part(application_name, ' - ', 1) IN ('skein', $1::text)
         AND state_change > now() - interval '${isPooled ? 0 : heartbeatSeconds} s'`,
      [new URL(url).searchParams.get("application_name") || null],
    );
    return active.length > 0;
  });
}
