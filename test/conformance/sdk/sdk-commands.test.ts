import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Message, openSkein } from "@skein/client/sdk/index.ts";
import { expect, it, onTestFinished } from "vitest";
import { programPath } from "../../../scripts/test/programs.ts";
import {
  cleanedPhoto,
  locatedPhoto,
  trimmedVideo,
  unsupportedVideo,
} from "../../support/located-media.ts";
import { startRelay } from "../../support/relay.ts";

const main = programPath("skein");
const patience = { timeout: 60_000 };

it("the send, tail and note commands work from one data folder, and send exits with 3 when the relay is down", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "skein commands "));
  const relay = await startRelay();
  const device = await openSkein({
    data: join(cwd, "owner"),
    relay: relay.address,
    relayOnly: true,
  });
  onTestFinished(async () => {
    await Promise.all([device.close(), relay.close()]);
    rmSync(cwd, { recursive: true });
  });
  const skein = (args: string[], input: string | Buffer = "") => {
    const child = spawn(process.execPath, [main, ...args], { cwd });
    onTestFinished(() => void child.kill());
    const output = { out: "", err: "" };
    child.stdout.setEncoding("utf8").on("data", (text: string) => (output.out += text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (output.err += text));
    child.stdin.end(input);
    return {
      child,
      output,
      done: once(child, "close").then(() => ({ ...output, code: child.exitCode })),
    };
  };
  const space = await device.createSpace("Workshop");

  writeFileSync(join(cwd, "build.txt"), "ok");
  const send = ["send", "-", "--link", await space.invite(), "--name", "CI", "--file", "build.txt"];
  writeFileSync(join(cwd, "walk.jpg"), locatedPhoto());
  writeFileSync(join(cwd, "walk.mp4"), trimmedVideo);
  send.push("--file", "walk.jpg", "--file", "walk.mp4");
  expect(await skein(send, "Build\r\npassed\r\n").done).toMatchObject({ code: 0, err: "" });
  await expect
    .poll(() => space.messages("general"), patience)
    .toMatchObject([
      { text: "Build\npassed", author: { name: "CI" }, files: [{ size: 2 }, {}, {}] },
    ]);
  const downloaded = async (message: Message, index: number) =>
    Buffer.from(await (await space.download(message, index)).arrayBuffer());
  const [build] = await space.messages("general");
  expect(await downloaded(build, 1)).toEqual(cleanedPhoto);
  expect(String(await downloaded(build, 2)).match(/<[a-z]+>|Mill Lane/g)).toEqual(["<red>"]);
  const files = [new File([locatedPhoto()], "walk.jpg"), new File([unsupportedVideo], "old.avi")];
  await expect(space.send("general", "", { files })).rejects.toThrow(/old.avi.*keepLocation/);
  const kept = await space.send("general", "", { files, keepLocation: true });
  expect(await downloaded(kept, 0)).toEqual(locatedPhoto());
  await space.deleteMessage(kept);

  const utf16 = Buffer.from("\uFEFF# Café\r\n\r\n- one\r\n", "utf16le");
  expect(await skein(["note", "put", "Menu", "--create"], utf16).done).toMatchObject({ code: 0 });
  await expect.poll(() => space.readNote("Menu"), patience).toBe("# Café\n\n- one\n");
  await space.updateNote("Menu", (text) => `${text}- two\n`);
  await space.sync();
  expect((await skein(["note", "put", "Menu"]).done).err).toContain("The input is empty");
  expect((await skein(["note", "get", "Menu"]).done).out).toBe("# Café\n\n- one\n- two\n");
  expect(await skein(["note", "get", "Menu", "--output", "menu.md"]).done).toMatchObject({
    code: 0,
    out: "",
  });
  expect(readFileSync(join(cwd, "menu.md"), "utf8")).toBe("# Café\n\n- one\n- two\n");

  const put = (text: string, ...flags: string[]) =>
    skein(["note", "put", "Menu", ...flags], text).done;
  await space.updateNote("Menu", (text) => `${text}\nClosed on Monday.\n`);
  await space.sync();
  for (const word of ["tea", "soup"])
    expect(await put(`# Café\n\n* ${word}\n* two\n`)).toMatchObject({ code: 0, err: "" });
  const merged = "# Café\n\n- soup\n- two\n\nClosed on Monday.\n";
  await expect.poll(() => space.readNote("Menu"), patience).toBe(merged);
  await space.updateNote("Menu", merged.replace("soup", "stew"));
  await space.sync();
  const refused = await put("# Café\n\n- cake\n- two\n");
  expect(refused.code).toBe(1);
  expect(refused.err).toContain("Nothing was written");
  // A look at the note does not change what the earlier file is compared with.
  expect((await skein(["note", "get", "Menu"]).done).out).toContain("Closed on Monday.");
  writeFileSync(join(cwd, "menu.md"), "# Bistro\n\n- one\n- two\n");
  expect(await skein(["note", "put", "Menu", "menu.md"]).done).toMatchObject({ code: 0, err: "" });
  const renamed = merged.replace("soup", "stew").replace("Café", "Bistro");
  await expect.poll(() => space.readNote("Menu"), patience).toBe(renamed);
  expect(await put("Cake\n", "--overwrite")).toMatchObject({ code: 0 });
  await expect.poll(() => space.readNote("Menu"), patience).toBe("Cake\n");

  const tail = skein(["tail", "--json"]);
  const texts = () =>
    tail.output.out
      .trim()
      .split("\n")
      .map((line) => (JSON.parse(line) as Message).text);
  await expect.poll(texts, patience).toEqual(["Build\npassed"]);
  await space.send("general", "\u009b2J");
  await expect.poll(texts, patience).toEqual(["Build\npassed", "\u009b2J"]);
  expect(tail.output.out).not.toContain("\u009b");
  expect((await skein(["send", "hello", "--timeout", "1"]).done).err).toContain(
    "in use by a running peer",
  );
  tail.child.kill();
  expect((await tail.done).code).toBe(0);

  await relay.close();
  const offline = await skein(["send", "later", "--timeout", "1"]).done;
  expect(offline.code).toBe(3);
  expect(offline.err).toContain("Saved, but not sent yet");
}, 240_000);
