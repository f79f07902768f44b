/** A PgBouncer on loopback in front of all databases of a test's PostgreSQL server. */
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort } from "./free-port.ts";
import { findProgram, isListening, LocalServer } from "./local-server.ts";
import { type PostgresServer, serverUser } from "./postgres.ts";

export interface PgBouncer {
  /** The same database through the pooler. */
  pooled(url: string): string;
  stop(): Promise<void>;
}

/** @param settings lines of pgbouncer.ini. */
export async function startPgBouncer(
  postgres: PostgresServer,
  settings: readonly string[],
): Promise<PgBouncer> {
  const folder = mkdtempSync(join(tmpdir(), "skein-pgbouncer-"));
  const port = await freePort();
  const path = join(folder, "pgbouncer.ini");
  const lines = [
    ...["[databases]", `* = host=127.0.0.1 port=${postgres.port} user=skein`, "[pgbouncer]"],
    ...["listen_addr = 127.0.0.1", `listen_port = ${port}`, "unix_socket_dir =", "auth_type = any"],
    ...settings,
  ];
  writeFileSync(path, `${lines.join("\n")}\n`);
  chmodSync(folder, 0o755);
  const { ids } = serverUser();
  const server = new LocalServer({
    command: findProgram("pgbouncer") ?? "pgbouncer",
    args: [path],
    ...(ids && { user: ids }),
    isReady: () => isListening(port),
  });
  await server.start();
  return {
    pooled: (url) => url.replace(`:${postgres.port}`, `:${port}`),
    async stop() {
      await server.stop("SIGKILL");
      rmSync(folder, { recursive: true });
    },
  };
}
