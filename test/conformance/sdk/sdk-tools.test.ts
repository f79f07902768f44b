/** Recovery, files and erasure with device folders and a real relay. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { sdkPair } from "../../support/sdk-world.ts";

it("erase() leaves unrelated files in the data folder, and the recovery words restore the account into that folder", async () => {
  const { folder, open, ana, anaDevice } = await sdkPair();
  const words = await anaDevice.recoveryWords();
  const { id } = await ana.addFile(new Blob(["picture"]));
  await ana.send("general", "Hello");
  writeFileSync(join(folder, "Ana/mine.txt"), "");
  await anaDevice.erase();
  expect(readdirSync(join(folder, "Ana"))).toEqual(["mine.txt"]);

  const [space] = await (await open("Ana")).recover(words);
  expect(await space!.messages("general")).toMatchObject([{ text: "Hello", isMine: true }]);
  expect(await (await space!.getFile(id)).text()).toBe("picture");
  await expect(anaDevice.erase()).rejects.toMatchObject({ code: "closed" });
});

it("spaces and their files are available as soon as recover() resolves", async () => {
  const { open, ana, anaDevice } = await sdkPair();
  const { id } = await ana.addFile(new Blob(["picture"]));
  await ana.sync();
  const words = await anaDevice.recoveryWords();
  const recoveries = ["One", "Two", "Three", "Four"].map(async (name) => {
    const device = await open(name);
    expect(await device.recover(words)).toMatchObject([{ id: ana.id }]);
    expect(await (await device.findOrCreateSpace(ana.name)).files()).toMatchObject([{ id }]);
  });
  await Promise.all(recoveries);
});

it("rejects invalid arguments", async () => {
  const { ana, anaDevice } = await sdkPair();
  const megabyte = new Blob([new Uint8Array(1e6)]);
  const calls = [
    () => ana.addFile("text" as never),
    () => ana.addFile(new Blob(Array.from({ length: 251 }, () => megabyte))),
    () => ana.addFile(new File([], "é".repeat(513))),
    () => ana.moveTo("not an address"),
    () => anaDevice.findOrCreateSpace(""),
    () => anaDevice.erase({ force: "yes" as never }),
  ];
  for (const call of calls) await expect(call()).rejects.toMatchObject({ code: "invalid-input" });
  expect(await ana.files()).toEqual([]);
});
