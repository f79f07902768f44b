/** The TLS parameters of a PostgreSQL URL that `pg` does not read the way `psql` does. */
import { readFileSync } from "node:fs";
import { getCACertificates } from "node:tls";
import type { ClientConfig } from "pg";
import { StoreRefused } from "../store.ts";

/**
 * Adds `sslrootcert=system`, and names a certificate file that cannot be read. Every other URL goes
 * to `pg` unchanged. Throws `StoreRefused`.
 */
export function tlsConfig(connectionString = ""): Pick<ClientConfig, "connectionString" | "ssl"> {
  const url = URL.parse(connectionString);
  if (url === null) return {};
  const parameters = url.searchParams;
  const [cert, key] = [readFile(parameters, "sslcert"), readFile(parameters, "sslkey")];
  if (parameters.get("sslrootcert") !== "system") {
    readFile(parameters, "sslrootcert");
    return {};
  }
  if ((parameters.get("sslmode") ?? "verify-full") !== "verify-full") {
    throw new StoreRefused("SKEIN_DATABASE_URL: sslrootcert=system needs sslmode=verify-full.");
  }
  // Any of these in the URL would replace the whole `ssl` option.
  for (const name of ["ssl", "sslmode", "sslrootcert", "sslcert", "sslkey", "sslnegotiation"]) {
    parameters.delete(name);
  }
  const ca = [...getCACertificates("system"), ...getCACertificates("default")];
  return { connectionString: url.href, ssl: { ca, cert, key, rejectUnauthorized: true } };
}

function readFile(parameters: URLSearchParams, name: string): string | undefined {
  const path = parameters.get(name);
  try {
    return path ? readFileSync(path, "utf8") : undefined;
  } catch (error) {
    const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
    throw new StoreRefused(
      `SKEIN_DATABASE_URL has ${name}=${path}, but that file ` +
        `${isMissing ? "does not exist" : "cannot be read"}. Give the path of a PEM file` +
        `${name === "sslrootcert" ? ", or sslrootcert=system for a public authority" : ""}.`,
    );
  }
}
