/**
 * `mixed-documents.ts RELEASE`: the relay and peer of a released checkout hold a program's document.
 * The peer must confirm a snapshot of it, and be its only source after the relay loses its data.
 */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import * as Y from "yjs";
import { documentNamed, StoredDocument } from "@skein/client/runtime/documents/stored-document.ts";
import { openSkein, type SkeinDevice } from "@skein/client/sdk/index.ts";
import { runtimeOf } from "@skein/client/sdk/space.ts";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { UserCommand } from "../support/command.ts";
import { freePort } from "../support/free-port.ts";

const [release = ""] = process.argv.slice(2);
const signal = AbortSignal.timeout(120_000);
const port = await freePort();
await using folder = await mkdtempDisposable(join(tmpdir(), "skein-mixed-"));
await using running = new AsyncDisposableStack();

function run(words: readonly string[], environment = {}): UserCommand {
  const command = new UserCommand(release, [process.execPath, ...words], environment);
  return running.adopt(command, async () => void (await command.stop("SIGKILL")));
}

const startRelay = (name: string): UserCommand =>
  run(["server/src/main.ts"], { SKEIN_PORT: String(port), SKEIN_DATA: join(folder.path, name) });

async function open(name: string): Promise<SkeinDevice> {
  const relay = `http://localhost:${port}`;
  const device = await openSkein({ data: join(folder.path, name), name, relay, relayOnly: true });
  return running.adopt(device, () => device.close());
}

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await sleep(50, undefined, { signal });
}

const relay = startRelay("relay");
await relay.address();
const [ana, ben] = [await open("Ana"), await open("Ben")];
const studio = await ana.createSpace("Studio");
const link = await studio.invite({ signal });
await ben.join(link, { signal });
await ben.close();

const prompt = { idleAfterMs: 0, spreadMs: 0, againAfterMs: 200 };
const policy = pathToFileURL(join(release, "shared/src/device/snapshot/policy.ts"));
// With `publishBytes`, the peer would start from the snapshot instead of replaying the entries.
const script = `import { snapshotPolicy } from ${JSON.stringify(policy)};
  Object.assign(snapshotPolicy, ${JSON.stringify(prompt)}, { publishBytes: undefined });`;

// Each version spans several entries and replaces the last, so the document is compacted.
const versions = 6;
const doc = new Y.Doc();
const provider = studio.connect("plan", doc);
for (let version = 0; version < versions; version++) {
  doc.getMap().set("drawing", randomBytes(50_000).toString("hex"));
  await provider.waitFor("sent", { signal });
}
const { space } = runtimeOf(studio);
await space.core.untilApplied(space.core.head.get());
const stored = new StoredDocument(space.core, documentNamed(space.core, "plan"), space.notePeers);
await stored.read();
assert.ok(stored.updates.length < versions, "The document was not compacted.");
const written = [...space.core.vector.get().values()].reduce((sum, seq) => sum + seq);
Object.assign(snapshotPolicy, prompt, { publishEntries: 1 });

const peer = run([
  `--import=data:text/javascript,${encodeURIComponent(script)}`,
  "client/src/headless/main.ts",
  `--data=${join(folder.path, "peer")}`,
  `--link=${link}`,
  "--relay-only",
]);
await peer.printed(/Connected to/);
await until(() => {
  const offers = space.link.status.get().spaces.get(space.tag)?.snapshots.offers ?? [];
  assert.ok(
    offers.every(({ refusedBy }) => refusedBy === 0),
    "The peer computes another digest.",
  );
  return offers.some(({ entries, witnesses }) => entries >= written && witnesses > 0);
});
console.log("The peer confirms the snapshot");

await ana.close();
await relay.stop("SIGKILL");
await startRelay("empty relay").address();
const copy = new Y.Doc();
(await open("Ben")).space("Studio").connect("plan", copy);
await until(() => copy.getMap().get("drawing") === doc.getMap().get("drawing"));
assert.equal(peer.stderr, "");
console.log("The peer carries the document");
