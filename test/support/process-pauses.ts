/**
 * With `SKEIN_TEST_PAUSES=100`, the test process blocks at random for up to 100 ms, about half of
 * the time. The app's timers then fire at other points of a test, as they do on a busy machine.
 */
import { clearTimeout, setTimeout } from "node:timers";
import { afterAll } from "vitest";

const pauseMsMax = Number(process.env["SKEIN_TEST_PAUSES"] ?? 0);
const neverNotified = new Int32Array(new SharedArrayBuffer(4));
let timer: NodeJS.Timeout | undefined;

function pause(): void {
  Atomics.wait(neverNotified, 0, 0, Math.random() * pauseMsMax);
  timer = setTimeout(pause, Math.random() * pauseMsMax).unref();
}

if (pauseMsMax > 0) {
  pause();
  afterAll(() => clearTimeout(timer));
}
