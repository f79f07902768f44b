/**
 * Exports and imports a credential: a device's keys and list of spaces, as one line of text. A data
 * folder made from it is a copy of the device that downloads all content, even its own logs.
 */
import { gunzipSync, gzipSync } from "node:zlib";
import { equalBytes } from "@skein/shared/bytes/bytes.ts";
import { beginningWith } from "@skein/shared/device/key.ts";
import type { Key, Kv } from "@skein/shared/device/kv.ts";
import { deviceStores, stores } from "@skein/shared/device/stores.ts";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { rowsVersion } from "../node/peer-folder.ts";
import { bytesOfValue, valueOfBytes } from "../node/value-bytes.ts";
import { DeviceSettingsRecord } from "../engine/core/device-settings.ts";
import { identityRecords, type StoredIdentity } from "../engine/core/identity.ts";
import { type SpaceRecord, spaceRecords } from "../engine/core/space-records.ts";
import { SkeinError } from "./errors.ts";

type Row = readonly [store: string, key: Key, value: unknown];

interface Credential {
  readonly rowsVersion: number;
  readonly identity: StoredIdentity;
  readonly relayOnly: boolean;
  readonly spaces: readonly (readonly [SpaceTag, SpaceRecord])[];
  /** The rows of the personal space (the user's settings), which is written before any sync. */
  readonly rows: readonly Row[];
}

const prefix = "skein1_";
const unpackedBytesMax = 16_000_000;
/** Spaces are listed separately. Spares only repeat the log, and secret stores limit the length. */
const omittedStores: readonly string[] = [stores.spaces, stores.spares];

/** The relay must have everything that the folder has written. */
export async function exportCredential(kv: Kv): Promise<string> {
  const identity = await identityRecords(kv).get("identity");
  if (identity === undefined) throw new SkeinError("not-found", "This folder is in no space yet.");
  const { relayOnly = false } = await new DeviceSettingsRecord(kv).read();
  const records = await spaceRecords(kv).all();
  const personal = records.find(({ value }) => value.kind === "personal")?.key;
  const spaces = records.map(
    ({ key, value }) => [key, key === personal ? value : withoutLog(value)] as const,
  );
  const rows = personal === undefined ? [] : await rowsOf(kv, personal);
  const credential: Credential = { rowsVersion, identity, relayOnly, spaces, rows };
  return prefix + gzipSync(bytesOfValue(credential)).toString("base64url");
}

/** Fills a new folder. One that holds this device already stays as it is. */
export async function importCredential(kv: Kv, text: string): Promise<void> {
  const { identity, relayOnly, spaces, rows } = parse(text.trim());
  const held = await identityRecords(kv).get("identity");
  if (held !== undefined) {
    if (equalBytes(held.deviceCertificate, identity.deviceCertificate)) return;
    throw new SkeinError(
      "invalid-input",
      "The folder holds another device than the `credential`. Use a new folder.",
    );
  }
  await kv.write(deviceStores, "strict", async (tx) => {
    identityRecords(kv).put(tx, "identity", identity);
    new DeviceSettingsRecord(kv).begin(tx, { relayOnly });
    for (const [tag, record] of spaces) spaceRecords(kv).put(tx, tag, record);
    for (const row of rows) tx.put(...row);
  });
}

function withoutLog(record: SpaceRecord): SpaceRecord {
  const { admission } = record;
  if ("isDone" in admission)
    return { ...record, admission: { ...admission, isDone: true }, links: [] };
  const inviteSeed = admission.kind === "joiner" ? admission.inviteSeed : new Uint8Array(32);
  return { ...record, admission: { kind: "joiner", inviteSeed, isDone: true }, links: [] };
}

const rowsOf = (kv: Kv, space: SpaceTag): Promise<Row[]> =>
  kv.read(deviceStores, async (tx) => {
    const rows: Row[] = [];
    for (const store of deviceStores.filter((each) => !omittedStores.includes(each))) {
      const single = await tx.get(store, space);
      if (single !== undefined) rows.push([store, space, single]);
      for (const { key, value } of await tx.range(store, beginningWith(space)))
        rows.push([store, key, value]);
    }
    return rows;
  });

function parse(text: string): Credential {
  try {
    const packed = Buffer.from(text.slice(prefix.length), "base64url");
    const credential = valueOfBytes(
      gunzipSync(packed, { maxOutputLength: unpackedBytesMax }),
    ) as Credential;
    if (text.startsWith(prefix) && credential.rowsVersion <= rowsVersion) return credential;
  } catch {
    // Drop the cause, because it could quote the secret.
  }
  throw new SkeinError("invalid-input", "The `credential` is incomplete, or from a newer Skein.");
}
