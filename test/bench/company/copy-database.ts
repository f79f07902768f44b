/** Copies every row of a device in Node into a new IndexedDB database. */
import { KeyObject } from "node:crypto";
import type { BrowserContext } from "@playwright/test";
import { migrations } from "@skein/client/storage/schema.ts";
import type { Kv } from "@skein/shared/device/kv.ts";
import { deviceStores } from "@skein/shared/device/stores.ts";
import { loadBrowserData } from "../../upgrade/browser-data.ts";

export async function copyDatabase(
  kv: Kv,
  browser: BrowserContext,
  origin: string,
  name: string,
): Promise<void> {
  const stores: Record<string, unknown[]> = {};
  for (const store of deviceStores) {
    const rows = await kv.read([store], (tx) =>
      tx.range(store, { from: -Infinity, before: ["\uffff"] }),
    );
    stores[store] = rows.map(({ key, value }) => encode([key, value]));
  }
  const databases = [{ name, version: migrations.at(-1)?.version, stores }];
  await loadBrowserData(browser, origin, JSON.stringify({ local: [], databases }));
}

/** As `saveBrowserData` does in a page. */
function encode(value: unknown): unknown {
  if (value === undefined) return ["undefined", 0];
  if (typeof value === "number" && !Number.isFinite(value)) return ["Number", String(value)];
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Uint8Array) return ["Uint8Array", Buffer.from(value).toString("base64")];
  if (value instanceof CryptoKey) {
    return [
      "CryptoKey",
      [KeyObject.from(value).export({ format: "jwk" }), value.algorithm, value.usages],
    ];
  }
  const type = value.constructor.name;
  return [
    type,
    Array.from(type === "Object" ? Object.entries(value) : (value as Iterable<unknown>), encode),
  ];
}
