/** The headless peer as a real process with a real relay: its folder and its output. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import * as Y from "yjs";
import { nameOfObject } from "@skein/shared/crypto/encrypted-object.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { OpenNote } from "@skein/client/runtime/notes/api.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { writeWelcome } from "@skein/client/views/spaces/welcome-note.ts";
import { PeerProcess } from "../../support/peer-process.ts";
import { openPerson } from "../../support/person.ts";
import { startRelayProcess } from "../../support/relay.ts";

// Each test starts several processes in sequence, possibly on a busy machine.
vi.setConfig({ testTimeout: 120_000 });
const eventually = { timeout: 30_000, interval: 50 };

const cleanups: (() => unknown)[] = [];
const bugs: unknown[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).toReversed()) await cleanup();
  if (bugs.length > 0) throw new AggregateError(bugs.splice(0), "the app reported bugs");
});

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "skein-peer-"));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

function startPeer(...args: readonly string[]): PeerProcess {
  const peer = new PeerProcess(args);
  cleanups.push(() => peer.kill("SIGKILL"));
  return peer;
}

/** The output of a process that exits by itself. */
async function run(...args: readonly string[]): Promise<string> {
  const peer = startPeer(...args);
  expect([await peer.exited, peer.stderr]).toEqual([0, ""]);
  return peer.stdout;
}

async function startRelay(environment: Record<string, string> = {}) {
  const data = newFolder();
  const started = await startRelayProcess({ SKEIN_DATA: data, ...environment });
  cleanups.push(() => started.relay.kill("SIGKILL"));
  return { ...started, data, origin: `http://localhost:${started.port}` };
}

interface Founded {
  readonly app: Engine;
  readonly space: Space;
  readonly link: string;
}

/** Ana, with a space and a link to it. */
async function found(origin: string, uses?: number): Promise<Founded> {
  const app = await openPerson(origin, (error) => bugs.push(error));
  cleanups.push(() => app.close());
  await app.introduce("Ana");
  const space = app.space(await app.createSpace("Garden: ours"));
  if (space === undefined) throw new Error("no space");
  await vi.waitFor(() => expect(space.sync.get().network.kind).toBe("connected"), eventually);
  const invite = await space.createInvite({ role: "editor", expiresMs: undefined, uses });
  if (invite.kind === "failed") throw new Error(invite.detail);
  return { app, space, link: invite.url };
}

async function say(space: Space, ...texts: readonly string[]): Promise<void> {
  const [general] = space.chat.channels.get();
  if (general === undefined) throw new Error("no channel");
  const channel = await space.chat.open(general.id);
  for (const text of texts) await channel.post(text);
  channel.close();
}

/** Sends a message with no text and two files of the same name, one shown as an image. */
async function sendFiles(
  space: Space,
  name: string,
  ...contents: readonly Uint8Array<ArrayBuffer>[]
) {
  const [general] = space.chat.channels.get();
  if (general === undefined) throw new Error("no channel");
  const channel = await space.chat.open(general.id);
  const files = await space.files();
  const { signal } = new AbortController();
  const keep = (bytes: BlobPart) => files.keep(new Blob([bytes]), () => {}, signal);
  const attached = await Promise.all(
    contents.map(async (bytes, at) => {
      const small = at === 0 && { width: 8, height: 6, object: await keep("small") };
      return { name, object: await keep(bytes), preview: small || undefined };
    }),
  );
  await files.say(attached);
  await channel.post("", undefined, attached);
  channel.close();
}

/** Adds an image and a link to another note to a note. */
async function illustrate(space: Space, note: OpenNote, other: DocumentId): Promise<void> {
  const files = await space.files();
  const object = await files.keep(new Blob(["bees"]), () => {}, new AbortController().signal);
  const picture = { name: "bees.png", object, preview: undefined };
  await files.say([picture]);
  await note.files.attach([picture]);
  const [line, file] = [new Y.XmlElement("paragraph"), new Y.XmlElement("file")];
  const link = new Y.XmlElement("noteLink");
  const put = (element: Y.XmlElement, attributes: Readonly<Record<string, string | number>>) => {
    for (const [name, value] of Object.entries(attributes)) {
      element.setAttribute(name, value as string);
    }
  };
  put(link, { note: other, title: "Old" });
  put(file, { file: nameOfObject(object), name: "bees.png", caption: "Ours", pictureWidth: 8 });
  line.insert(0, [link]);
  note.doc.getXmlFragment(note.fragment).push([line, file]);
}

/** Edits the first message and deletes the second. */
async function correct(space: Space): Promise<void> {
  const [general] = space.chat.channels.get();
  if (general === undefined) throw new Error("no channel");
  const channel = await space.chat.open(general.id);
  const keys = () => channel.messages.get().flatMap(({ key, pending }) => (pending ? [] : key));
  await vi.waitFor(() => expect(keys()).toHaveLength(3), eventually);
  const [first = "", second = ""] = keys();
  expect(await channel.edit(first, "Tomatoes")).toMatchObject({ kind: "posted" });
  expect(channel.messages.get().map(({ text }) => text)[0]).toBe("Tomatoes");
  channel.remove(second);
  space.removals.finish();
  channel.close();
}

const says = (peer: PeerProcess, words: string | RegExp) =>
  vi.waitFor(() => expect(peer.stdout + peer.stderr).toMatch(words), eventually);

const savedSpace = (folder: string): Record<string, unknown> =>
  JSON.parse(readFileSync(join(folder, "space.json"), "utf8")) as Record<string, unknown>;

test("a headless peer joins by link, survives kill -9, catches up, and round-trips its export", async () => {
  const { origin } = await startRelay();
  const { space, link } = await found(origin, 1);
  const note = await space.catalog.createNote("What we / plant?");
  const open = await space.notes.open(note);
  writeWelcome(open.doc, open.fragment);
  const old = await space.catalog.createNote("Old");
  await space.catalog.trashNote(old, true);
  await illustrate(space, open, old);
  await open.close();
  await say(space, "Tomatos", "Never mind", "And beans\nin rows");
  await correct(space);
  const harvest = await space.catalog.createChannel("harvest", "All of it");
  await space.catalog.setStays(harvest, 30);
  await space.chat.archive(harvest, true);

  const data = join(newFolder(), "peer");
  const first = startPeer("--link", link, "--data", data, "--name", "Shed");
  await says(first, "“Garden: ours” is here in whole: 2 notes, 2 channels");
  await vi.waitFor(
    () => expect(space.members.get().map(({ name }) => name)).toEqual(["Ana", "Shed"]),
    eventually,
  );
  for (const name of readdirSync(data)) expect(statSync(join(data, name)).mode & 0o077).toBe(0);

  await first.kill("SIGKILL");
  await say(space, "Said while it was off");
  const film = Buffer.alloc(3_000_000, "film");
  await sendFiles(space, "garden: plan.png", film, new Uint8Array());
  // The single-use link is now used up.
  const second = startPeer("--link", link, "--data", data);
  await says(second, "is here in whole");

  const target = newFolder();
  const exported = await vi.waitFor(async () => {
    const said = await run("--export", target, "--data", data);
    expect(said).not.toContain("without");
    return said;
  }, eventually);
  const [folder = ""] = /(?<=to ).*$/m.exec(exported) ?? [];
  const saved = savedSpace(folder);
  expect(saved).toMatchObject({
    name: "Garden: ours",
    members: [{ name: "Ana" }, { name: "Shed" }],
    notes: [
      { title: "What we / plant?", createdBy: "Ana" },
      { title: "Old", trashed: true },
    ],
    channels: [
      {
        name: "general",
        messages: [
          { author: "Ana", text: "Tomatoes" },
          { author: "Ana", text: "And beans\nin rows" },
          { author: "Ana", text: "Said while it was off" },
          { author: "Ana", text: "", files: [{ name: "garden: plan.png", size: 3_000_000 }, {}] },
        ],
      },
      {
        ...{ name: "harvest", topic: "All of it", archived: true, disappearAfterDays: 30 },
        messages: [],
      },
    ],
  });
  expect(readdirSync(join(folder, "notes"))).toEqual(["What we plant.md", "bin"]);
  const markdown = readFileSync(join(folder, "notes", "What we plant.md"), "utf8");
  expect(markdown).toContain("# What we / plant?\n\nThis space holds notes");
  expect(markdown).toContain("\n- [ ] Invite someone with the button in the sidebar\n");
  expect(markdown).toContain("\n\n[Old](../notes/bin/Old.md)\n");
  expect(markdown).toContain('\n\n![bees.png](../files/notes/bees.png "Ours")\n');
  const filesIn = (from: string) =>
    ["general/garden plan.png", "general/garden plan 2.png", "notes/bees.png"].map((path) =>
      readFileSync(join(from, "files", path)),
    );
  expect(filesIn(folder)).toEqual([film, Buffer.alloc(0), Buffer.from("bees")]);
  expect(readFileSync(join(folder, "channels", "general.md"), "utf8")).toContain(
    "\n\n![garden: plan.png](../files/general/garden%20plan.png)\n\n",
  );
  expect(await second.kill("SIGTERM")).toBe(0);
  expect(second.stderr).toBe("");

  const other = join(newFolder(), "other");
  const imported = await run("--import", target, "--data", other, "--relay", origin);
  expect(imported).toMatch(/Who opens this link within a week owns “Garden: ours”: http/);
  const again = newFolder();
  const [copy = ""] = /(?<=to ).*$/m.exec(await run("--export", again, "--data", other)) ?? [];
  const content = ({ notes, channels }: Record<string, unknown>) =>
    JSON.parse(
      JSON.stringify([notes, channels], (name, value: unknown) =>
        ["author", "createdBy", "id", "note", "file"].includes(name) ? undefined : value,
      ),
    ) as unknown;
  expect(content(savedSpace(copy))).toEqual(content(saved));
  expect(filesIn(copy)).toEqual(filesIn(folder));
});

test("exports private conversations only on request, and does not import them", async () => {
  const { origin } = await startRelay();
  const { app, space, link } = await found(origin);
  const [data, target, copy] = [newFolder(), newFolder(), newFolder()];
  startPeer("--link", link, "--data", data);
  const { id } = await vi.waitUntil(
    () => space.members.get().find(({ isMe }) => !isMe),
    eventually,
  );
  for (const kind of ["private", "direct"] as const) {
    const inner = app.space(
      await app.conversations.start(space.tag, { kind, name: "board", others: [id] }),
    );
    const channel = await inner?.chat.open(inner.core.documents.general);
    await channel?.post(`A ${kind} secret`);
    await expect
      .poll(() => channel?.receipt(channel.messages.get()[0]?.key ?? "").get().level, eventually)
      .toBe("delivered");
  }
  const secretsIn = (folder: string): string[] =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((path) => /\.(md|json)$/.test(path))
      .filter((path) => readFileSync(join(folder, path), "utf8").includes(" secret"))
      .toSorted();

  await run("--export", target, "--data", data);
  expect(secretsIn(target)).toEqual([]);
  await run("--export", target, "--private", "--data", data);
  expect(secretsIn(target)).toEqual([
    "Garden ours/private/Ana/channels/Ana.md",
    "Garden ours/private/Ana/skein-conversation.json",
    "Garden ours/private/board/channels/board.md",
    "Garden ours/private/board/skein-conversation.json",
  ]);
  expect(await run("--import", target, "--relay", origin, "--data", copy)).toContain(
    "Its private conversations were not imported.",
  );
  await run("--export", target, "--private", "--data", copy);
  expect(secretsIn(target)).toEqual([]);
});

test("waits for an unreachable relay, and reports it", async () => {
  const { relay, port, data, origin } = await startRelay();
  const { link } = await found(origin);
  await relay.kill("SIGTERM");
  const peer = startPeer("--link", link, "--data", newFolder());
  await says(peer, /^The server is not responding .*: retrying\n$/);
  await startRelay({ SKEIN_DATA: data, SKEIN_PORT: String(port) });
  await says(peer, "Joined “Garden: ours”");
  expect(peer.stderr).toBe("");
});

test("rejects invalid usage with an explanation", async () => {
  const { origin } = await startRelay();
  const { app, link } = await found(origin, 1);
  const folder = newFolder();
  const peer = startPeer("--link", link, "--data", folder);
  await says(peer, "Joined");
  // Existing content is not overwritten, unless it is an export.
  const target = newFolder();
  mkdirSync(join(target, "Garden ours"));
  writeFileSync(join(target, "Garden ours", "mine.txt"), "");
  const refusals: [string[], RegExp][] = [
    [["--data", folder], /^Another peer is running in /],
    [["--link", link, "--data", newFolder()], /^This invite has expired\./],
    [["--link", link.slice(0, -3)], /^--link is not a complete invite link/],
    [["--data", newFolder()], /has not joined a space yet/],
    [["--export", newFolder(), "--data", newFolder()], /^There is no peer in /],
    [["--export", target, "--data", folder], /contains files that are not a Skein export/],
  ];
  await Promise.all(
    refusals.map(async ([args, words]) => {
      const refused = startPeer(...args);
      expect([await refused.exited, refused.stdout]).toEqual([1, ""]);
      expect(refused.stderr).toMatch(words);
    }),
  );
  app.close();
});

test("imports to a private relay with its token, and names the original authors", async () => {
  const { origin } = await startRelay({ SKEIN_SPACE_TOKEN: "open-sesame-and-let-me-in" });
  const source = newFolder();
  const message = { at: "2026-01-02T03:04:05.678Z", author: "Ben", text: "Hello" };
  const file = { format: "skein space", version: 1, name: "Old", members: [], notes: [] };
  const write = (more: object): void =>
    writeFileSync(join(source, "space.json"), JSON.stringify({ ...file, ...more }));
  const args = ["--import", source, "--authors", "--relay", origin, "--data", newFolder()];
  write({ channels: [{ name: "general", messages: [{ ...message, text: 1 }] }] });
  const damaged = startPeer(...args);
  expect(await damaged.exited).toBe(1);
  expect(damaged.stderr).toMatch(/space\.json cannot be read: a channel in it is damaged/);

  write({ channels: [{ name: "general", messages: [message] }] });
  const peer = new PeerProcess(args, { SKEIN_SPACE_TOKEN: "open-sesame-and-let-me-in" });
  cleanups.push(() => peer.kill("SIGKILL"));
  expect([await peer.exited, peer.stderr]).toEqual([0, ""]);
  const [link = ""] = /http\S+/.exec(peer.stdout) ?? [];
  const app = await openPerson(origin, (error) => bugs.push(error));
  cleanups.push(() => app.close());
  await app.introduce("Ana");
  const tag = await app.join(link);
  if (typeof tag !== "string") throw new Error(tag.reason);
  const [general] = app.space(tag)?.chat.channels.get() ?? [];
  if (general === undefined) throw new Error("no channel");
  const channel = await app.space(tag)?.chat.open(general.id);
  await vi.waitFor(
    () =>
      expect(channel?.messages.get()).toMatchObject([
        { text: "Ben: Hello", atMs: Date.parse(message.at) },
      ]),
    eventually,
  );
  channel?.close();
});

test("a peer started by npx shuts down cleanly when npx is terminated", async () => {
  const token = `${"A".repeat(11)}.${"A".repeat(22)}`;
  const link = `http://localhost:1/#/join/${token}`;
  const args = ["pnpm", "peer", "--link", link, "--data", newFolder()];
  const npx = spawn("npx", args, {
    ...{ cwd: join(import.meta.dirname, "../../.."), detached: true },
    stdio: ["ignore", "pipe", "ignore"],
  });
  const { pid } = npx;
  if (pid === undefined) throw new Error("no npx");
  let said = "";
  npx.stdout.setEncoding("utf8").on("data", (text: string) => (said += text));
  // Resolves when all the processes have closed stdout.
  const ended = once(npx.stdout, "close");
  cleanups.push(() => {
    try {
      process.kill(-pid, "SIGKILL");
    } catch {
      // All the processes have already exited.
    }
  });
  await vi.waitFor(() => expect(said).toContain(": retrying"), eventually);
  npx.kill("SIGTERM");
  await ended;
  expect(said).toMatch(/Stopped\n$/);
});

test("a headless peer follows its space to a new relay, and can be moved with --move-to when its relay is gone", async () => {
  const token = { SKEIN_SPACE_TOKEN: "open-sesame-and-let-me-in" };
  const [first, second, third] = await Promise.all([startRelay(), startRelay(), startRelay(token)]);
  const { space, link } = await found(first.origin);
  const data = newFolder();
  const peer = startPeer("--data", data, "--link", link, "--relay-only");
  await expect.poll(() => peer.stdout, eventually).toContain("Joined");
  await (await space.relay()).announce(second.origin);
  await expect
    .poll(() => peer.stdout, eventually)
    .toContain(`Connected to localhost:${second.port}`);
  await Promise.all([
    peer.kill("SIGTERM"),
    first.relay.kill("SIGKILL"),
    second.relay.kill("SIGKILL"),
  ]);

  const mistaken = startPeer("--data", data, "--move-to", first.origin);
  expect([await mistaken.exited, mistaken.stderr]).toEqual([
    1,
    expect.stringContaining("No relay"),
  ]);
  const moving = new PeerProcess(["--data", data, "--move-to", third.origin], token);
  expect([await moving.exited, moving.stderr]).toEqual([0, ""]);
  const moved = startPeer("--data", data);
  await expect
    .poll(() => moved.stdout, eventually)
    .toContain(`Connected to localhost:${third.port}`);
});
