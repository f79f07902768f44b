/**
 * `mixed-links.ts RELEASE`: an offline removal ends the unsynced link of a released program, on a
 * released relay. Both versions list the same members, also after the removed one returns.
 */
import assert from "node:assert/strict";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import * as current from "@skein/client/sdk/index.ts";
import { UserCommand } from "../support/command.ts";
import { freePort } from "../support/free-port.ts";

const [release = ""] = process.argv.slice(2);
const released = (await import(
  pathToFileURL(join(release, "client/src/sdk/index.ts")).href
)) as typeof current;
const signal = AbortSignal.timeout(150_000);
const port = await freePort();
await using folder = await mkdtempDisposable(join(tmpdir(), "skein-mixed-"));
await using running = new AsyncDisposableStack();

async function startRelay(): Promise<UserCommand> {
  const environment = { SKEIN_PORT: String(port), SKEIN_DATA: join(folder.path, "relay") };
  const command = new UserCommand(release, [process.execPath, "server/src/main.ts"], environment);
  running.defer(async () => void (await command.stop("SIGKILL")));
  await command.address();
  return command;
}

async function open(name: string, { openSkein } = current): Promise<current.FullSkein> {
  const relay = `http://localhost:${port}`;
  const device = await openSkein({ data: join(folder.path, name), name, relay, relayOnly: true });
  return running.adopt(device, () => device.close());
}

async function untilListed(names: string, ...devices: current.FullSkein[]): Promise<void> {
  for (const device of devices) {
    const listed = async () => (await device.space().members()).map(({ name }) => name).sort();
    while ((await listed()).join() !== names) await sleep(50, undefined, { signal });
  }
}

const relay = await startRelay();
let ana = await open("Ana");
const [ben, cleo, dan] = [await open("Ben", released), await open("Cleo"), await open("Dan")];
const first = await (await ana.createSpace("Club")).invite({ signal });
for (const each of [ben, cleo]) await each.join(first, { signal });
await untilListed("Ana,Ben,Cleo", ana);
await ana.close();
const missed = await ben.space().invite({ signal });
await dan.join(missed, { signal });
await untilListed("Ana,Ben,Cleo,Dan", ben);
await dan.space().sync({ signal });

await relay.stop("SIGKILL");
ana = await open("Ana");
await ana.space().removeMember("Cleo", { endInvites: true });
await startRelay();
await ana.space().sync({ signal });
const renamed = await open("Clara");
await assert.rejects(renamed.join(missed, { signal }), { code: "invite-refused" });
await untilListed("Ana,Ben,Dan", ana, ben, dan);
await ben.space().sync({ signal });
for (const link of [first, missed])
  await assert.rejects(renamed.join(link, { signal }), { code: "invite-refused" });

await cleo.join(await ben.space().invite({ signal }), { signal });
await untilListed("Ana,Ben,Cleo,Dan", ana, ben, cleo);
console.log("Both versions agree.");
