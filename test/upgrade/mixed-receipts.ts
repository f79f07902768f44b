/**
 * `mixed-receipts.ts RELEASE RELAY`: three current SDK devices and one from a released checkout exchange
 * receipts in a public and a private channel. Prints each step, and fails if a tick does not arrive.
 */
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { openSkein, type SkeinDevice, type MemberSpace } from "@skein/client/sdk/index.ts";

const [release = "", relay = ""] = process.argv.slice(2);
const sdk = pathToFileURL(join(release, "client/src/sdk/index.ts"));
const released = (await import(sdk.href)) as { openSkein: typeof openSkein };
const signal = AbortSignal.timeout(120_000);
await using folder = await mkdtempDisposable(join(tmpdir(), "skein-mixed-"));
const devices = new Map<string, SkeinDevice>();
const spaces = new Map<string, MemberSpace>();

async function start(
  name: string,
  enter: (device: SkeinDevice) => Promise<MemberSpace>,
): Promise<MemberSpace> {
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

async function readWhileAway(
  name: string,
  author: MemberSpace,
  channel: string,
): Promise<MemberSpace> {
  await until(async () => (await author.members()).length === 4);
  const message = await author.send(channel, name);
  await author.waitFor(message, "sent", { signal });
  await devices.get(name)?.close();
  for (const reader of spaces.values()) {
    if (reader === author) continue;
    await until(async () => (await reader.messages(channel)).some(({ text }) => text === name));
    await reader.markRead(message);
  }
  const back = await start(name, (device) => device.space("Garden"));
  await back.waitFor(message, "read", { signal });
  console.log(`${name}: read in ${channel}`);
  return back;
}

try {
  let current = await start("current", (device) => device.createSpace("Garden"));
  const link = await current.invite({ uses: 3 });
  for (const name of ["Ben", "Cleo"]) await start(name, (device) => device.join(link));
  let older = await start("released", (device) => device.join(link));
  await until(async () => (await current.members()).length === 4);
  await current.createChannel("board", { members: ["Ben", "Cleo", "released"] });
  for (const space of spaces.values()) {
    await until(async () => (await space.channels()).some(({ name }) => name === "board"));
  }
  for (const channel of ["general", "board"]) {
    older = await readWhileAway("released", older, channel);
    current = await readWhileAway("current", current, channel);
  }
} finally {
  await Promise.all([...devices.values()].map((device) => device.close()));
}
