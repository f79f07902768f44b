import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";
import { faultsOf } from "./harness/accessibility.ts";
import { openTab } from "./harness/device.ts";
import { fakeMediaDevices, headlessShell } from "./harness/launch.ts";
import { holdReads } from "./harness/hold-reads.ts";
import { arrive, keepsApp, pairUp } from "./harness/people.ts";
import { test } from "./harness/test.ts";

test.use({ launchOptions: headlessShell(...fakeMediaDevices) });

test("a voice message recorded offline on a phone plays and seeks on another device", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay, { ofBen: { ...keepsApp, hasTouch: true } });
  const { page } = ben.tab;
  for (const { tab } of [ana, ben]) await tab.openChannel();
  await ben.tab.keptForOffline();
  await page.setViewportSize({ width: 390, height: 700 });
  await ben.context.setOffline(true);
  await page.getByRole("button", { name: "Record voice" }).tap();
  await expect(page.getByRole("timer")).toContainText(/0:0[3-9]|0:[1-5]/);
  await page.getByRole("button", { name: "Stop and attach" }).tap();
  await page.getByRole("button", { name: "Send", exact: true }).tap();
  await page.getByRole("button", { name: /^Play Voice message/ }).tap();
  await expect(page.locator("audio")).toHaveJSProperty("paused", false);
  const play = ana.tab.page.getByRole("button", { name: /^Play Voice message/ });
  await expect(play).toHaveCount(0);
  await ben.context.setOffline(false);

  const message = ana.tab.page.getByRole("article").filter({ has: play });
  await expect(message.locator(".voice-about")).toHaveText(/^0:\d\d$/);
  await expect(message.locator(".waveform path")).toHaveAttribute("d", /v31/);
  await play.click();
  const audio = ana.tab.page.locator("audio");
  await expect
    .poll(() => audio.evaluate((media: HTMLAudioElement) => media.currentTime))
    .toBeGreaterThan(0);
  const share = await audio.evaluate(async (media: HTMLAudioElement) => {
    media.pause();
    media.currentTime = media.duration / 2;
    await new Promise((done) => media.addEventListener("seeked", done));
    return media.currentTime / media.duration;
  });
  expect(share).toBeCloseTo(0.5);
});

test("one recording plays at a time, and none while the microphone is on", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  await tab.openChannel();
  // Two minutes of 8-bit silence at 8 kHz.
  const header =
    "5249464624a60e0057415645666d74201000000001000100401f0000401f0000010008006461746100a60e00";
  const buffer = Buffer.concat([Buffer.from(header, "hex"), Buffer.alloc(960_000, 128)]);
  const players = page.locator("audio.file-player");
  const playing = () =>
    players.evaluateAll((all: HTMLAudioElement[]) => all.map(({ paused }) => !paused));
  for (const [name, expected] of [
    ["one.wav", [true]],
    ["two.wav", [false, true]],
  ] as const) {
    await page.getByLabel("Files to send").first().setInputFiles({ name, mimeType: "", buffer });
    await page.getByRole("button", { name: "Send", exact: true }).click();
    await page.getByRole("button", { name: `Play ${name}` }).click();
    await expect.poll(playing).toEqual(expected);
    await expect(page.getByRole("article").last()).toHaveAccessibleDescription(name);
  }
  await players.first().evaluate((media: HTMLAudioElement) => media.play());
  await expect.poll(playing).toEqual([true, false]);
  await page.getByRole("button", { name: "Record voice" }).click();
  await expect.poll(playing).toEqual([false, false]);
});

test("locking the app during a voice recording saves the recording in the draft", async ({
  browser,
  relay,
}) => {
  const passphrase = "quince ladder orbit velvet";
  const { tab, context } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  await tab.openChannel();
  await tab.setPassphrase(passphrase);
  const other = await openTab(context, page.url());
  // On a slow device, the file is stored well after the recording ends.
  await page.evaluate(() => {
    Blob.prototype.arrayBuffer = async function (this: Blob): Promise<ArrayBuffer> {
      await new Promise((done) => setTimeout(done, 1_000));
      return new Response(this).arrayBuffer();
    };
  });
  await page.getByRole("button", { name: "Record voice" }).click();
  await expect(page.getByRole("timer")).toContainText(/0:0[3-9]|0:[1-5]/);
  await other.lock();

  await tab.unlock(passphrase);
  await expect(page.getByRole("list", { name: "Files to send" })).toContainText("Voice message");
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await page.getByRole("button", { name: /^Play Voice message/ }).click();
  await expect
    .poll(() => page.locator("audio").evaluate((media: HTMLAudioElement) => media.duration))
    .toBeGreaterThan(1);
});

test("a video plays, one with an unknown codec can be downloaded, and a photo keeps only its orientation and colour", async ({
  browser,
  relay,
}) => {
  const { tab } = await arrive(browser, relay, "Ana");
  const { page } = tab;
  await tab.createSpace("Garden");
  await tab.openChannel();
  const send = async (name: string, buffer: Buffer) => {
    await page.getByLabel("Files to send").setInputFiles({ name, mimeType: "", buffer });
    await page.getByRole("button", { name: "Send", exact: true }).click();
  };
  const clip = await page.evaluate(async () => {
    const stream = await navigator.mediaDevices.getUserMedia({
      video: { width: 320, height: 180 },
    });
    const recorder = new MediaRecorder(stream);
    const parts: Blob[] = [];
    recorder.addEventListener(
      "dataavailable",
      ({ data }) => parts.push(data) > 5 && recorder.stop(),
    );
    recorder.start(100);
    await new Promise((done) => recorder.addEventListener("stop", done));
    for (const track of stream.getTracks()) track.stop();
    return [...new Uint8Array(await new Blob(parts).arrayBuffer())];
  });
  // The name is wrong on purpose.
  await send("clip.mp3", Buffer.from(clip));
  await page.getByRole("button", { name: "Play clip.mp3" }).click();
  await expect(page.locator("video")).toHaveJSProperty("videoWidth", 320);
  const odd = Buffer.from("\0\0\0\u0010ftypisom\0\0\0\0");
  const chooseOdd = () =>
    page.getByLabel("Files to send").setInputFiles({ name: "odd.mp4", mimeType: "", buffer: odd });
  await chooseOdd();
  await expect(page.getByText(/odd\.mp4.* was not added, because its location/)).toBeVisible();

  const pixels = await page.screenshot({
    type: "jpeg",
    clip: { x: 0, y: 0, width: 200, height: 100 },
  });
  const rotated =
    "ffd8ffe100584578696600004d4d002a00000008000201120003000000010006000088250004000000010000002600000000";
  const photo = (gps: string) =>
    Buffer.concat([Buffer.from(rotated + gps, "hex"), pixels.subarray(2)]);
  const located = photo(`000100020005000000030000003800000000${"07".repeat(24)}`);
  const saved = async (name: string) => {
    await send(name, located);
    await page.getByRole("button", { name: `Image ${name}` }).click();
    const dialog = page.getByRole("dialog");
    await expect(dialog.locator("img").last()).toHaveJSProperty("naturalHeight", 200);
    const download = page.waitForEvent("download");
    await dialog.getByRole("button", { name: /^Save/ }).click();
    const bytes = readFileSync(await (await download).path());
    await page.keyboard.press("Escape");
    return bytes;
  };
  const upright = "ffd8ffe100224578696600004d4d002a00000008000101120003000000010006000000000000";
  expect(await saved("first.jpg")).toEqual(
    Buffer.concat([Buffer.from(upright, "hex"), pixels.subarray(2)]),
  );
  await tab.openSettings("Privacy");
  await page.getByText("Remove location from photos").click();
  await expect(page.getByRole("switch", { name: "Remove location from photos" })).not.toBeChecked();
  await page.keyboard.press("Escape");
  expect(await saved("second.jpg")).toEqual(located);
  await chooseOdd();
  await expect(page.getByText(/^Attached unchanged, with any location.*odd\.mp4/)).toBeVisible();
  await page.getByRole("button", { name: "Send", exact: true }).click();
  await page.getByRole("button", { name: "Play odd.mp4" }).click();
  await expect(page.getByText("This browser cannot play this file")).toBeVisible();
  await expect(page.getByRole("button", { name: "Save odd.mp4" })).toBeVisible();
});

/** 128 by 64 pixels, made with `heif-enc`. */
const redHeic = Buffer.from(
  "AAAAHGZ0eXBoZWljAAAAAG1pZjFoZWljbWlhZgAAAUJtZXRhAAAAAAAAACFoZGxyAAAAAAAAAABwaWN0AAAAAAAAAAAAAAAAAAAAAA5waXRtAAAAAAABAAAAImlsb2MAAAAAREAAAQABAAAAAAFmAAEAAAAAAAAAIgAAACNpaW5mAAAAAAABAAAAFWluZmUCAAAAAAEAAGh2YzEAAAAAwmlwcnAAAACkaXBjbwAAAHhodmNDAQNwAAAAAAAAAAAAHvAA/P34+AAADwMgAAEAGEABDAH//wNwAAADAJAAAAMAAAMAHroCQCEAAQArQgEBA3AAAAMAkAAAAwAAAwAeoBAgQWW6kkprm4EBAwIAAAMAAgAAAwACECIAAQAHRAHBcrAiQAAAABRpc3BlAAAAAAAAAIAAAABAAAAAEHBpeGkAAAAAAwgICAAAABZpcG1hAAAAAAAAAAEAAQOBAoMAAAAqbWRhdAAAAB4oAa8TgOaocNP//iaUf/0654fp5dLSeb2Q7muzwfA=",
  "base64",
);

test("HEIC photos are prepared with progress, arrive as pictures, and are saved as an album", async ({
  browser,
  relay,
}) => {
  const { ana, ben } = await pairUp(browser, relay);
  for (const { tab } of [ana, ben]) await tab.openChannel();
  const { page } = ana.tab;
  const release = await holdReads(page);
  await page.getByLabel("Files to send").setInputFiles([
    { name: "one.heic", mimeType: "", buffer: redHeic },
    { name: "two.heic", mimeType: "", buffer: redHeic },
    { name: "slow.txt", mimeType: "", buffer: Buffer.from("slow") },
  ]);
  await expect(page.getByRole("progressbar", { name: "Prepared 2 of 3" })).toBeVisible();
  await expect(page.getByRole("switch", { name: "Send originals" })).not.toBeChecked();
  expect(await faultsOf(page)).toEqual([]);
  await release();
  // Other members cannot get the photos until the uploads are allowed.
  const uploads = Promise.withResolvers<void>();
  await ana.context.route("**/blobs/**", (route) => uploads.promise.then(() => route.continue()));
  await page.getByRole("button", { name: "Send", exact: true }).click();

  const tile = ben.tab.page.getByRole("button", { name: "Image one.jpg" });
  await expect(tile).toHaveText("On its way");
  uploads.resolve();
  await expect(tile.locator("img")).toHaveJSProperty("naturalWidth", 128);
  const download = ben.tab.page.waitForEvent("download");
  await ben.tab.page.getByRole("button", { name: "Save album" }).press("Enter");
  expect(readFileSync(await (await download).path(), "latin1")).toMatch(
    /^PK.*one\.jpg.*JFIF.*two\.jpg.*JFIF/s,
  );
});
