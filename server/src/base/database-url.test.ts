import { expect, test } from "vitest";
import { parseDatabaseUrl } from "./setting-values.ts";

test.each([
  [
    "postgresql://u:p%40+s@:5433/db?host=/run/pg",
    "postgresql://u:p%40+s@localhost:5433/db?host=/run/pg",
  ],
  ["postgresql://u@db.example?dbname=skein", "postgresql://u@db.example/skein?dbname=skein"],
  ["postgresql://u:a,b@[::1]:5433/db", "postgresql://u:a,b@[::1]:5433/db"],
  ["postgresql:///db", "postgresql:///db"],
])("accepts the database URL %s", (text, url) => {
  expect(parseDatabaseUrl(text)).toBe(url);
});

test.each([
  ["postgresql://u:secret@a:5432,b:5432/db", "several hosts"],
  ["postgresql://a,b/db", "several hosts"],
  ["postgresql:///db?host=a,b", "several hosts"],
  ["postgresql://u:secret@/db", "?host=/var/run/postgresql"],
  ["postgresql://u:secret@a", "database name"],
  ["host=a dbname=db password=secret", "postgresql://"],
  ["postgresql://u:secret,1/2@a/db", "in a password"],
])("rejects the database URL %s with a reason", (text, reason) => {
  const result = JSON.stringify(parseDatabaseUrl(text));
  expect(result).toContain(reason);
  expect(result).not.toContain("secret");
});
