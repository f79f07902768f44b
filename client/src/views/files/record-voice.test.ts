import { afterEach, expect, it, vi } from "vitest";
import { recordVoice } from "./record-voice.ts";

afterEach(() => void vi.unstubAllGlobals());

class Recorder extends EventTarget {
  static isTypeSupported = () => true;
  start() {
    this.dispatchEvent(new MessageEvent("dataavailable", { data: new Blob(["sound"]) }));
  }
  stop() {
    this.dispatchEvent(new Event("stop"));
  }
}

async function record(request?: () => Promise<unknown>) {
  vi.stubGlobal("document", new EventTarget());
  vi.stubGlobal("MediaRecorder", Recorder);
  vi.stubGlobal("navigator", {
    mediaDevices: { getUserMedia: async () => ({ getTracks: () => [] }) },
    ...(request && { wakeLock: { request } }),
  });
  const stop = new AbortController();
  const started = vi.fn<(seconds: number) => void>();
  const file = recordVoice(stop.signal, started);
  await vi.waitUntil(() => started.mock.calls.length > 0);
  return () => {
    stop.abort();
    return file;
  };
}

it("keeps the screen on while recording, also after the page was hidden", async () => {
  const locks = new Set<object>();
  const finish = await record(async () => {
    const lock = { release: (): boolean => locks.delete(lock) };
    locks.add(lock);
    return lock;
  });
  expect(locks.size).toBe(1);
  locks.clear();
  document.dispatchEvent(new Event("visibilitychange"));
  expect(locks.size).toBe(1);
  await finish();
  document.dispatchEvent(new Event("visibilitychange"));
  await expect.poll(() => locks.size).toBe(0);
});

it.each([
  ["missing", undefined],
  ["refused", () => Promise.reject(new DOMException("Low battery", "NotAllowedError"))],
])("voice recording works when the screen wake lock is %s", async (_, request) => {
  const finish = await record(request);
  expect(await (await finish())?.text()).toBe("sound");
});

it("asks for the wake lock before the microphone prompt, and releases it on a refusal", async () => {
  const release = vi.fn<() => void>();
  const request = vi.fn<() => Promise<object>>(async () => ({ release }));
  vi.stubGlobal("document", new EventTarget());
  vi.stubGlobal("navigator", {
    mediaDevices: { getUserMedia: () => Promise.reject(new Error("refused")) },
    wakeLock: { request },
  });
  const file = recordVoice(new AbortController().signal, () => {});
  expect(request).toHaveBeenCalledOnce();
  await expect(file).rejects.toThrow("refused");
  await expect.poll(() => release.mock.calls.length).toBe(1);
});
