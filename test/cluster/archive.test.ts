/** Long-term storage on PostgreSQL and S3. */
import { afterAll, beforeAll, describe } from "vitest";
import type { Settings } from "../support/admin.ts";
import { archiveSuite } from "../support/archive-suite.ts";
import { PostgresServer } from "../support/postgres.ts";
import { startSeaweedfs } from "../support/seaweedfs.ts";

let s3: Awaited<ReturnType<typeof startSeaweedfs>>;
let postgres: PostgresServer;
let count = 0;

beforeAll(async () => {
  [postgres, s3] = await Promise.all([PostgresServer.start(), startSeaweedfs()]);
});
afterAll(() => Promise.all([s3.dispose(), postgres.dispose()]));

async function newDatabase(): Promise<Settings> {
  const name = `archive_${count++}`;
  await postgres.sql(`CREATE DATABASE ${name}`);
  return { SKEIN_DATABASE_URL: postgres.urlOf(name) };
}

describe("PostgreSQL", () => {
  archiveSuite(newDatabase);
});

describe("PostgreSQL with S3", () => {
  archiveSuite(async () => ({
    ...(await newDatabase()),
    ...s3.settings,
    SKEIN_S3_PREFIX: `archive-${count}`,
  }));
});
