/**
 * `mixed-receipts.ts RELEASE RELAY`: three current SDK devices and one from a released checkout exchange
 * receipts. Prints each step, and fails if a tick does not arrive.
 */
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { openSkein, type Skein, type SkeinSpace } from "@skein/client/sdk/index.ts";

const [release = "", relay = ""] = process.argv.slice(2);
const sdk = pathToFileURL(join(release, "client/src/sdk/index.ts"));
const released = (await import(sdk.href)) as { openSkein: typeof openSkein };
const signal = AbortSignal.timeout(120_000);
await using folder = await mkdtempDisposable(join(tmpdir(), "skein-mixed-"));
const devices = new Map<string, Skein>();
const spaces = new Map<string, SkeinSpace>();

async function start(
  name: string,
  enter: (device: Skein) => Promise<SkeinSpace>,
): Promise<SkeinSpace> {
  const open = name === "released" ? released.openSkein : openSkein;
  const device = await open({ data: join(folder.path, name), name, relay, relayOnly: true });
  devices.set(name, device);
  const space = await enter(device);
  spaces.set(name, space);
  return space;
}

async function until(isDone: () => Promise<boolean>): Promise<void> {
  while (!(await isDone())) await sleep(50, undefined, { signal });
}

async function readWhileAway(name: string, author: SkeinSpace): Promise<void> {
  await until(async () => (await author.members()).length === 4);
  const message = await author.send("general", name);
  await author.waitFor(message, "sent", { signal });
  await devices.get(name)?.close();
  for (const reader of spaces.values()) {
    if (reader === author) continue;
    await until(async () => (await reader.messages("general")).some(({ text }) => text === name));
    await reader.markRead(message);
  }
  const back = await start(name, (device) => device.space("Garden"));
  await back.waitFor(message, "read", { signal });
  console.log(`${name}: read`);
}

try {
  const current = await start("current", (device) => device.createSpace("Garden"));
  const link = await current.invite({ uses: 3 });
  for (const name of ["Ben", "Cleo"]) await start(name, (device) => device.join(link));
  await readWhileAway("released", await start("released", (device) => device.join(link)));
  await readWhileAway("current", current);
} finally {
  await Promise.all([...devices.values()].map((device) => device.close()));
}
