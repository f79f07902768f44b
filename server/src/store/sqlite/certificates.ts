/** Stores each space's newest access certificate (the keys that may sync it) in SQLite. */
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { putRotation } from "./rotations.ts";
import { blob, integer, type Rows } from "./rows.ts";
import { makeSpace } from "./spaces.ts";
import type { StoredCertificate, KeyChange } from "../store.ts";

export function readCertificate(rows: Rows, space: Uint8Array): StoredCertificate | undefined {
  const row = rows.get(
    `SELECT certificate_n, certificate, certificate_hash FROM spaces
     WHERE tag = ? AND certificate IS NOT NULL`,
    space,
  );
  if (row === undefined) return undefined;
  return {
    n: integer(row, "certificate_n"),
    bytes: blob(row, "certificate"),
    hash: blob(row, "certificate_hash"),
  };
}

export function putCertificate(
  rows: Rows,
  space: Uint8Array,
  certificate: StoredCertificate,
  before?: Uint8Array,
): StoredCertificate {
  const known = before && readCertificate(rows, space);
  if (before && known && !equalBytes(known.hash, before)) return known;
  const { n, bytes, hash } = certificate;
  makeSpace(rows, space);
  // SQLite compares blobs as memcmp does: byte by byte, which is what "smaller hash" means.
  rows.run(
    `INSERT INTO spaces (tag, certificate_n, certificate, certificate_hash) VALUES (?, ?, ?, ?)
     ON CONFLICT (tag) DO UPDATE SET certificate_n = excluded.certificate_n,
       certificate = excluded.certificate, certificate_hash = excluded.certificate_hash
     WHERE spaces.certificate_n IS NULL OR spaces.certificate_n < excluded.certificate_n
       OR (spaces.certificate_n = excluded.certificate_n
         AND excluded.certificate_hash < spaces.certificate_hash)`,
    space,
    n,
    bytes,
    hash,
  );
  const held = readCertificate(rows, space);
  if (held === undefined) throw new Error("the certificate is missing after it was stored");
  return held;
}

export function rotateCertificate(rows: Rows, space: Uint8Array, change: KeyChange): boolean {
  const held = readCertificate(rows, space);
  if (held === undefined || !equalBytes(held.hash, change.before)) return false;
  putCertificate(rows, space, change.certificate);
  putRotation(rows, space, change);
  return true;
}
