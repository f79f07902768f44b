/** Measures a reconnect and a file's deletion on a device that holds few and many files. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as yieldNow, setTimeout as sleep } from "node:timers/promises";
import type { Space } from "@skein/client/engine/space.ts";
import { openFolder } from "@skein/client/node/peer-folder.ts";
import type { OpenChannel } from "@skein/client/runtime/chat/api.ts";
import { openSkein } from "@skein/client/sdk/index.ts";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import { DeviceFileStore } from "@skein/shared/device/file-store.ts";
import { RelayProcess } from "../browser/harness/relay-process.ts";
import type { Bench } from "./figure.ts";
import { general, Person, until } from "./file-device.ts";

const rounds = 9;
/** The daily renewal lists every file, ten seconds after a device first connects. */
const renewalMs = 15_000;
const reconnectMs = 1_000;

interface Costs {
  readonly reconnectBytes: number;
  readonly deletionMs: number;
}

export const heldFilesBench: Bench = {
  name: "held-files",
  about: "a reconnect and a deletion with 2,000 files on the device, against 200",
  async run(say, isShort) {
    const relay = await RelayProcess.start({ SKEIN_LIMITS: "off" });
    try {
      const few = await costsWith(relay, isShort ? 20 : 200);
      say("the smaller space is measured");
      const many = await costsWith(relay, isShort ? 200 : 2_000);
      const fewInSdk = await sdkCostsWith(relay, isShort ? 20 : 200);
      const manyInSdk = await sdkCostsWith(relay, isShort ? 200 : 2_000);
      return [
        {
          figure: "upload at a reconnect, after one new file",
          value: many.reconnectBytes,
          unit: "B",
          reference: few.reconnectBytes,
          goal: "<= 1.5 ×",
        },
        {
          figure: "deleting a file",
          value: many.deletionMs,
          unit: "ms",
          reference: few.deletionMs,
          goal: "<= 1.5 ×",
        },
        ...(["deleteFile", "getFile"] as const).map((call) => ({
          figure: `the SDK's ${call}`,
          value: manyInSdk[call],
          unit: "ms",
          reference: fewInSdk[call],
          goal: "<= 1.5 ×",
        })),
      ];
    } finally {
      await relay.remove();
    }
  },
};

async function costsWith(relay: RelayProcess, fileCount: number): Promise<Costs> {
  const path = mkdtempSync(join(tmpdir(), "skein-held-files-"));
  const folder = openFolder(path);
  const ana = new Person(relay.origin, `ana-${fileCount}`, folder.kv);
  const app = await ana.open();
  try {
    await app.introduce("Ana");
    const space = ana.space(await app.createSpace("Garden"));
    const channel = await general(space);
    const isSettled = (): boolean => space.sync.get().equal && space.core.outgoing.get().size === 0;
    for (let count = 0; count < fileCount; count++) await sendFile(space, channel);
    await sleep(renewalMs);

    const [bytes, times]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round++) {
      await sendFile(space, channel);
      await until(isSettled);
      await app.setOffline(true);
      const before = ana.uploadedBytes;
      await app.setOffline(false);
      await sleep(reconnectMs);
      await until(isSettled);
      bytes.push(ana.uploadedBytes - before);
      times.push(await deleteLastFile(space, channel));
    }
    return { reconnectBytes: median(bytes), deletionMs: median(times) };
  } finally {
    app.close();
    await folder.close();
    rmSync(path, { recursive: true });
  }
}

/** A deletion lasts until the relay has it, which includes dropping the local copy. */
async function sdkCostsWith(
  relay: RelayProcess,
  fileCount: number,
): Promise<Record<"deleteFile" | "getFile", number>> {
  const data = mkdtempSync(join(tmpdir(), "skein-held-files-"));
  const skein = await openSkein({ data, name: "Ana", relay: relay.origin });
  try {
    const space = await skein.createSpace("Garden");
    const ids: string[] = [];
    while (ids.length < fileCount) ids.push((await space.addFile(new Blob(["Plums"]))).id);
    await space.sync();
    await sleep(renewalMs);

    const [reads, deletions]: [number[], number[]] = [[], []];
    for (const id of ids.slice(0, rounds)) {
      const startedMs = performance.now();
      await space.getFile(id);
      const readMs = performance.now();
      await space.deleteFile(id);
      await space.sync();
      reads.push(readMs - startedMs);
      deletions.push(performance.now() - readMs);
      await sleep(reconnectMs);
    }
    return { deleteFile: median(deletions), getFile: median(reads) };
  } finally {
    await skein.close();
    rmSync(data, { recursive: true });
  }
}

async function sendFile(space: Space, channel: OpenChannel): Promise<void> {
  const files = await space.files();
  const object = await files.keep(new Blob(["Plums"]), () => {}, new AbortController().signal);
  const file = { name: "list.txt", object, preview: undefined };
  await files.say([file]);
  await channel.post("", undefined, [file]);
}

/** Returns the time until the device has dropped the file. */
async function deleteLastFile(space: Space, channel: OpenChannel): Promise<number> {
  const message = channel.messages.get().at(-1);
  const [file] = message?.files ?? [];
  if (message === undefined || file === undefined) throw new Error("The last message has no file.");
  const stored = new DeviceFileStore(space.core.device.kv, space.tag);
  const startedMs = performance.now();
  channel.remove(message.key);
  space.removals.finish();
  while ((await stored.kept(nameOfObject(file.object))) !== undefined) await yieldNow();
  return performance.now() - startedMs;
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? Number.NaN;
