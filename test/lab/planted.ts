/** Planted bugs. `pnpm lab` must detect each of them, or a passing run would prove nothing. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, type Plugin } from "vite";
import type { Device } from "./company.ts";

const root = join(import.meta.dirname, "../..");

interface Mutation {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** Bugs in the app's code, which affect every device. */
const mutations: Readonly<Record<string, Mutation>> = {
  /** Drops one message per batch. Authors apply theirs singly, but devices that catch up do not. */
  "catching-up": {
    file: "shared/src/read-models/projection.ts",
    from: "insertMessages(tx, space, channel, batch)",
    to: "insertMessages(tx, space, channel, batch.length > 1 ? batch.slice(1) : batch)",
  },
};

/** Alters the database of one device. */
export const tampering = "tampering";
export const plants: readonly string[] = [tampering, ...Object.keys(mutations)];

export interface AppBuild {
  readonly folder: string;
  remove(): Promise<void>;
}

/** Builds the app with this bug. Returns undefined if the bug is not a code mutation. */
export async function buildWith(plant: string): Promise<AppBuild | undefined> {
  const mutation = mutations[plant];
  if (mutation === undefined) return undefined;
  const { file, from, to } = mutation;
  const source = await readFile(join(root, file), "utf8");
  if (source.split(from).length !== 2)
    throw new Error(`${file} has no longer what “${plant}” changes`);
  const folder = await mkdtemp(join(tmpdir(), "skein-planted-"));
  const mistake: Plugin = {
    name: "planted-bug",
    enforce: "pre",
    transform: (code, id) => (id.endsWith(file) ? code.replace(from, to) : undefined),
  };
  process.env["NODE_ENV"] = "production";
  await build({
    root: join(root, "client"),
    mode: "production",
    logLevel: "error",
    plugins: [mistake],
    build: { outDir: folder, emptyOutDir: true },
  });
  return { folder, remove: () => rm(folder, { recursive: true, force: true }) };
}

/** Alters a message directly in the device's database. Returns the original text. */
export async function tamperWith(device: Device, texts: ReadonlySet<string>): Promise<string> {
  const page = device.seats[0]?.tab.page;
  const changed = await page?.evaluate(
    async (known) => {
      const wanted = new Set(known);
      let found: string | undefined;
      const change = (value: unknown): unknown => {
        if (typeof value === "string" && wanted.has(value) && (found ?? value) === value) {
          found = value;
          return value.toUpperCase();
        }
        if (Array.isArray(value)) return value.map(change);
        if (Object.prototype.toString.call(value) !== "[object Object]") return value;
        return Object.fromEntries(
          Object.entries(value as object).map(([key, part]) => [key, change(part)]),
        );
      };
      const asked = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve, reject) => {
          request.addEventListener("success", () => resolve(request.result));
          request.addEventListener("error", () => reject(new Error("the database refused")));
        });
      const database = await asked(indexedDB.open("skein"));
      const messages = database.transaction("messages", "readwrite").objectStore("messages");
      const keys = await asked(messages.getAllKeys());
      for (const key of keys) {
        const row: unknown = await asked(messages.get(key));
        messages.put(change(row), key);
        if (found !== undefined) break;
      }
      database.close();
      return found;
    },
    [...texts],
  );
  if (changed === undefined) throw new Error("nothing was found to tamper with");
  return changed;
}
