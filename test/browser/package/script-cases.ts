/** Bots, CI jobs and peers, as users run them with the installed package. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "@playwright/test";
import { snapshotPolicy } from "@skein/shared/device/snapshot/policy.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { test as base } from "../harness/test.ts";
import { sdkExamples } from "./doc-examples.ts";
import type { Installed } from "./installed.ts";
import { type ScriptWorld, startWorld, token } from "./script-world.ts";

const numbered = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, at) => `${prefix} ${at}`);
const soon = () => ({ signal: AbortSignal.timeout(25_000) });
const poll = <Value>(read: () => Value | Promise<Value>) => expect.poll(read, { intervals: [50] });

export function scriptCases(installed: Installed): void {
  const test = (title: string, body: (world: ScriptWorld) => Promise<void>) =>
    base(title, async () => {
      const world = await startWorld(installed);
      try {
        await body(world);
      } finally {
        await world.end();
      }
    });

  test("a valid invite works on a private relay that has refused another of the device's spaces", async ({
    open,
    link,
  }) => {
    for (const [at, name] of numbered("Guest", 6).entries()) {
      const device = await open(name);
      if (at % 2 === 1) {
        await expect((await device.createSpace("Mine")).sync()).rejects.toMatchObject({
          code: "refused",
        });
      }
      expect((await device.join(link, soon())).name).toBe("Workshop");
    }
  });

  test("the documented bot replies exactly once across stops and kills, and survives an error", async ({
    space,
    link,
    folder,
    texts,
  }) => {
    writeFileSync(join(folder, "bot.mjs"), sdkExamples.bot);
    const start = () => installed.run("env", "-C", folder, "node", "bot.mjs", link);
    const replies = async () => (await texts()).filter((text) => text.startsWith("Added"));
    // One wait per reply: on a busy machine, the whole backlog takes longer than one wait allows.
    const untilReplies = async (count: number) => {
      for (let seen = 0; seen < count; seen++)
        await poll(async () => (await replies()).length).toBeGreaterThan(seen);
    };
    await space.waitFor(await space.send("general", "!todo from before the bot"), "sent");
    const first = start();
    await first.printed(/Listening/);
    expect(await first.stop("SIGINT")).toBe(0);

    for (const text of numbered("!todo task", 24)) await space.send("general", text);
    for (const signal of ["SIGINT", "SIGKILL"] as const) {
      const [bot, { length }] = [start(), await replies()];
      await bot.printed(/Listening/);
      await untilReplies(Math.min(length + 4, 24));
      await bot.stop(signal);
    }
    await space.send("general", "!todo ".padEnd(limits.postBytesMax, "x"));
    await space.send("general", "!todo task 24");
    const last = start();
    await last.printed(/Listening/);
    await untilReplies(25);
    await poll(replies).toEqual(numbered("Added: task", 25));
    await last.printed(/too long/);
    expect((await space.readNote("Todo")).match(/task \d+/g)).toEqual(numbered("task", 25));
  });

  test("the examples for events and changes in docs/sdk.md of 0.6.0 run unchanged", async ({
    open,
    link,
    folder,
    texts,
  }) => {
    const program = `
      import { openSkein } from "skein";
      const skein = await openSkein({ data: "events", relayOnly: true });
      const space = await skein.join(process.argv[2]);
      ${sdkExamples.events}
      setImmediate(() => console.log("Listening"));
      ${sdkExamples.changes}`;
    writeFileSync(join(folder, "events.mjs"), program);
    const command = installed.run("env", "-C", folder, "TZ=UTC", "node", "events.mjs", link);
    await command.printed(/Listening/);
    const days = ["02T18", "09T18", "16T18", "23T18", "30T17"];
    expect(command.stdout.match(/^Choir .*/gm)).toEqual(
      days.map((day) => `Choir 2027-03-${day}:00:00.000Z`),
    );
    await (await open("Cy")).join(link);
    await poll(texts).toContain("Welcome, Cy");
  });

  test("the example for lists in docs/sdk.md of 0.6.0 runs unchanged", async ({ link, folder }) => {
    const program = `
      import { openSkein } from "skein";
      const skein = await openSkein({ data: "lists", relayOnly: true });
      const space = await skein.join(process.argv[2]);
      ${sdkExamples.lists}
      console.log(JSON.stringify(rows));
      await skein.close();`;
    writeFileSync(join(folder, "lists.mjs"), program);
    const printed = await installed.run("env", "-C", folder, "node", "lists.mjs", link).output();
    expect(JSON.parse(printed)).toMatchObject([
      { title: "Seeds", cells: { Amount: 12.5, Paid: true } },
    ]);
  });

  test("the commands in docs/sdk.md of 0.6.0 run unchanged", async ({ space, link, texts }) => {
    const shell = (line: string, ...variables: string[]) => {
      const script = `exec ${line.replace("INVITE_LINK", link)}`;
      return installed.run("env", ...variables, "sh", "-c", script);
    };
    const at = (file: string) => join(installed.folder, file);
    for (const data of ["peer", "ci"]) rmSync(at(data), { recursive: true, force: true });
    writeFileSync(at("build.txt"), "Passed");
    writeFileSync(at("after.md"), "Dig deep\n");
    await space.createNote("Todo", "Dig");
    await space.sync();
    for (const line of sdkExamples.commands.trim().split("\n")) {
      const command = shell(line);
      if (!line.includes("skein tail")) await command.output();
      else {
        // It prints only the messages that arrive after it has started.
        const hasPrinted = command.printed(/"text":"Ping"/);
        while (!(await Promise.race([hasPrinted, sleep(500)]))) await space.send("general", "Ping");
        await command.stop();
      }
    }
    const secret = await shell(sdkExamples.credential).output();
    await shell(
      sdkExamples.job,
      `SKEIN_CREDENTIAL=${secret}`,
      `TMPDIR=${installed.folder}`,
    ).output();

    expect(readFileSync(at("before.md"), "utf8")).toBe("Dig\n");
    await poll(() => space.readNote("Todo")).toBe("Dig deep\n");
    const sent = async () => (await texts()).filter((text) => text !== "Ping");
    await poll(sent).toEqual(["Build passed", "Log attached", "Released 1.4", "Build passed"]);
  });

  test("`skein tail` prints missed messages after the relay has pruned its logs, and a credential issued before the pruning still works", async ({
    open,
    owner,
    link,
    logs,
    command,
  }) => {
    // The thresholds below apply only to devices that run from the sources.
    const source = await import("@skein/client/sdk/index.ts");
    const reader = await open("Log");
    const stream = (await reader.join(link)).subscribe({ name: "log" });
    for (const text of ["handled", "in hand"]) await owner.space().send("general", text);
    for await (const { text } of stream) if (text === "in hand") break;
    const credential = await reader.credential();
    await Promise.all([reader.close(), owner.close()]);

    const usual = { ...snapshotPolicy };
    Object.assign(snapshotPolicy, {
      publishEntries: 20,
      pruneEntries: 10,
      witnesses: 1,
      idleAfterMs: 200,
      spreadMs: 0,
      againAfterMs: 300,
    });
    try {
      const space = (await open("Ana", {}, source)).space();
      // Either device may publish the snapshot, and only an owner prunes.
      await (await open("Witness", {}, source)).join(await space.invite({ role: "owner" }));
      for (const text of numbered("missed", 25)) await space.send("general", text);
      await poll(async () => Math.max(...(await logs()).map(({ from }) => from))).toBeGreaterThan(
        10,
      );
    } finally {
      Object.assign(snapshotPolicy, usual);
    }
    const tail = command("Log", ["tail", "--subscription", "log"]);
    await tail.printed(/missed 24\n/);
    expect(tail.stdout.match(/(?<=Ana: ).*/g)).toEqual(["in hand", ...numbered("missed", 25)]);
    await tail.stop();

    const job = (await open("job", { name: undefined, credential })).space();
    await job.sync(soon());
    await job.waitFor(await job.send("general", "Built"), "sent", soon());
    expect(await logs()).toHaveLength(3);
  });

  test("a message's “delivered” status waits for a stopped bot, but not for a member that only ran `skein send`", async ({
    space,
    open,
    link,
    command,
  }) => {
    const bot = await open("Bot");
    await Promise.all([bot.join(link), open("Ben").then((ben) => ben.join(link))]);
    await command("once", ["send", "--link", link, "--name", "CI", "Built"]).output();
    await poll(() => space.members()).toContainEqual(
      expect.objectContaining({ name: "CI", isProgram: true }),
    );
    await space.waitFor(await space.send("general", "Thanks"), "delivered", soon());
    await bot.close();
    const later = await space.send("general", "Bot?");
    await expect(
      space.waitFor(later, "delivered", { signal: AbortSignal.timeout(1_500) }),
    ).rejects.toMatchObject({ name: "TimeoutError" });
  });

  test("CI jobs that share a credential appear as one member and write to one log", async ({
    space,
    command,
    logs,
    texts,
  }) => {
    const link = await space.invite({ uses: 1 });
    const secret = await command("ci", ["credential", "--link", link, "--name", "CI"]).output();
    expect(secret.length).toBeLessThan(8_000);
    for (const job of numbered("job", 2))
      await command(job, ["send", job], `SKEIN_CREDENTIAL=${secret}`).output();
    await poll(texts).toEqual(numbered("job", 2));
    expect([(await space.members()).length, (await logs()).length]).toEqual([2, 2]);
  });

  test("concurrent commands on one data folder run in turn, and a repeated --key sends only once", async ({
    open,
    link,
    command,
    texts,
    space,
  }) => {
    const held = command("Ana", ["send", "never", "--timeout", "1"]);
    const send = (key: string) =>
      command("shared", ["send", key, "--key", key, "--link", link, "--timeout", "120"]).output();
    const ids = await Promise.all(["a", "b", "a"].map(send));
    expect(ids[2]).toBe(ids[0]);
    await poll(async () => (await texts()).sort()).toEqual(["a", "b"]);
    expect(await space.members()).toHaveLength(2);
    expect([await held.closed, held.stderr]).toEqual([1, expect.stringContaining("is in use")]);
    await expect(open("Ana")).rejects.toMatchObject({ code: "folder-in-use" });
  });

  test("`skein send` can reuse the data folder and spent invite of `skein peer`, and `skein peer` re-uploads the data of a wiped private relay", async (world) => {
    const { space, owner, command, texts, logs } = world;
    const link = await space.invite({ uses: 1 });
    const peer = command("peer", ["peer", "--link", link, "--relay-only"]);
    await peer.printed(/Joined/);
    await peer.stop();
    await command("peer", ["send", "Hello", "--link", link]).output();
    await poll(texts).toEqual(["Hello"]);

    await owner.close();
    const lengths = async () => new Map((await logs()).map(({ replica, to }) => [replica, to]));
    const before = await lengths();
    await world.emptyRelay();
    command("peer", ["peer"], `SKEIN_SPACE_TOKEN=${token}`);
    await poll(lengths).toEqual(before);
  });

  test("no space is created when the relay token is rejected", async ({ open }) => {
    const device = await open("Ben");
    for (const wrong of ["wrong", "", "鍵"])
      await expect(device.createSpace("Shed", { token: wrong })).rejects.toMatchObject({
        code: "refused",
      });
    await device.createSpace("Shed", { token });
    await device.close();
    expect((await open("Ben")).spaces().map(({ name }) => name)).toEqual(["Shed"]);
  });

  test("an invalid argument is named in the error and changes nothing", async ({
    sdk,
    owner,
    space,
    logs,
  }) => {
    await space.createNote("Plan", "Dig deep");
    const message = await space.send("general", "Hello");
    await space.sync();
    const before = await logs();
    const missing = undefined as never;
    const calls: [string, () => unknown][] = [
      ["options", () => sdk.openSkein(missing)],
      ["data", () => sdk.openSkein({ data: missing })],
      ["link", () => owner.join(missing)],
      ["name", () => owner.createSpace(missing)],
      ["role", () => space.invite({ role: "admin" as never })],
      ["expiresAt", () => space.invite({ expiresAt: "tomorrow" as never })],
      ["signal", () => space.sync({ signal: 5 as never })],
      ["channel", () => space.send(missing, "Hi")],
      ["text", () => space.send("general", missing)],
      ["files[0]", () => space.send("general", "Hi", { files: ["a.txt" as never] })],
      ["limit", () => space.messages("general", { limit: Number.NaN })],
      ["message", () => space.markRead(missing)],
      ["level", () => space.waitFor(message, "seen" as never)],
      ["emoji", () => space.react(message, "yes")],
      ["listener", () => space.onPresence(missing)],
      ["options", () => space.subscribe("general" as never)],
      ["title", () => space.createNote(missing)],
      ["note", () => space.readNote(missing)],
      ["note", () => space.updateNote(missing, "Gone")],
      ["markdown", () => space.updateNote("Plan", missing)],
      ["markdown", () => space.updateNote("Plan", () => missing)],
      ["note", () => space.trashNote(missing)],
      ["member", () => space.removeMember(missing)],
    ];
    for (const [name, call] of calls) {
      const error: unknown = await Promise.resolve()
        .then(call)
        .catch((thrown: unknown) => thrown);
      expect(error, name).toBeInstanceOf(sdk.SkeinError);
      expect(error).toMatchObject({
        code: "invalid-input",
        message: expect.stringContaining(`\`${name}\``),
      });
    }
    await space.sync();
    expect(await logs()).toEqual(before);
    expect(await space.search("deep")).toMatchObject([{ note: { title: "Plan" } }]);
  });
}
