import { createElement } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { page, userEvent } from "vitest/browser";
import { nameOfObject, type ObjectRef } from "@skein/shared/crypto/encrypted-object.ts";
import type { BlobId } from "@skein/shared/id/id.ts";
import { Cell, Events } from "../../platform/observable.ts";
import type { FilePlace, SpaceFiles } from "../../runtime/files/api.ts";
import { VoiceBar } from "./voice-bar.tsx";
import { type Voice, VoicePlayback, voicePlayback } from "./voice-playback.ts";

const eventually = { timeout: 15_000 };

/** Two minutes of 8-bit silence at 8 kHz. */
const header =
  "5249464624a60e0057415645666d74201000000001000100401f0000401f0000010008006461746100a60e00";
const silence = new Blob([
  Uint8Array.from(header.match(/../g)!, (byte) => Number.parseInt(byte, 16)),
  new Uint8Array(960_000).fill(128),
]);

let playback: VoicePlayback;

beforeEach(async () => {
  playback = new VoicePlayback();
  // Browsers allow sound only after a user gesture.
  await userEvent.click(document.body.appendChild(document.createElement("button")));
});

afterEach(() => {
  playback.stop();
  document.body.replaceChildren();
});

function voice(name: string, blob = silence, others: Partial<SpaceFiles> = {}): Voice {
  const files = {
    onLeft: new Events<BlobId>(),
    place: () => new Cell<FilePlace>({ kind: "here" }),
    open: () => Promise.resolve(blob),
    ...others,
  } as SpaceFiles;
  return { files, object: { chunks: [name] } as unknown as ObjectRef, seconds: 120 };
}

const status = (): string | undefined => playback.current.get()?.status;
const playedSeconds = (): number => document.querySelector("audio")!.currentTime;

it("resumes a message where it stopped, after another one has played", async () => {
  const [first, second] = [voice("first"), voice("second")];
  playback.play(first);
  await expect.poll(playedSeconds, eventually).toBeGreaterThan(0);
  playback.seek(nameOfObject(first.object), 0.5);
  playback.play(second);
  await expect.poll(playedSeconds, eventually).toBeGreaterThan(0);
  expect(playedSeconds()).toBeLessThan(60);
  playback.play(first);
  await expect.poll(playedSeconds, eventually).toBeGreaterThanOrEqual(60);
  expect(status()).toBe("playing");
});

it("returns to the start when a message ends", async () => {
  const only = voice("only");
  playback.seek(nameOfObject(only.object), 0.999);
  playback.play(only);
  await expect.poll(() => playback.positions.get().size, eventually).toBe(0);
  await expect.poll(status, eventually).toBe("paused");
});

it("downloads a message first, and gives the download up on Pause", async () => {
  const place = new Cell<FilePlace>({ kind: "away", transfer: undefined });
  const release = vi.fn<() => void>();
  const away = voice("away", silence, { place: () => place, fetch: () => release });
  playback.play(away);
  playback.pause();
  expect(release).toHaveBeenCalledOnce();
  playback.play(away);
  expect(status()).toBe("loading");
  place.set({ kind: "here" });
  await expect.poll(status, eventually).toBe("playing");
});

it("ends a recording that no channel lists when its player leaves the page", async () => {
  const draft = voice("draft");
  const hide = playback.show(nameOfObject(draft.object));
  playback.play(draft);
  await expect.poll(status, eventually).toBe("playing");
  hide();
  await expect.poll(status).toBeUndefined();
  expect(document.querySelector("audio")!.paused).toBe(true);
});

it("ends a message when the app leaves the page, as it does on locking", async () => {
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  root.render(createElement(VoiceBar));
  voicePlayback.play(voice("locked"));
  await expect.element(page.getByText("Voice message"), eventually).toBeVisible();
  root.unmount();
  await expect.poll(() => voicePlayback.current.get()).toBeUndefined();
});

it.each(["#EXTM3U playlist", "OggS but nothing else"])(
  "reports that %s cannot play",
  async (text) => {
    playback.play(voice("odd", new Blob([text])));
    await expect.poll(status, eventually).toBe("unsupported");
  },
);
