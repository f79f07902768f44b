/**
 * Many people who write at once, in spaces of a few devices each, while their fleet is treated badly;
 * and the ledger of it: what everybody wrote, was told was stored, and sees.
 *
 * All the while there are hermits: somebody founds a space, writes, and loses their device as soon as a
 * relay has said that it is stored. So a promise that was given too early shows: no other device could
 * mend it.
 */
import type { Suite } from "@skein/shared/crypto/suite.ts";
import type { Env } from "@skein/shared/env.ts";
import { newSpace, type NewSpace } from "@skein/shared/space/new-space.ts";
import { realEnv } from "@skein/client/runtime/compose/platform.ts";
import { webSuite } from "@skein/client/runtime/crypto/web-suite.ts";
import type { Prng } from "@skein/shared/simulated/prng.ts";
import { CrowdDevice, type Outage } from "./crowd-device.ts";
import { crowdSuite } from "./crowd-suite.ts";

export interface CrowdOptions {
  /** Where each finds the fleet, in turn: some behind a proxy, perhaps. */
  readonly addresses: readonly string[];
  readonly spaces: number;
  readonly devicesEach: number;
  /** Between two messages of one device, on average. */
  readonly writesEveryMs: number;
  /** Decides who writes when. */
  readonly prng: Prng;
}

interface Circle {
  readonly name: string;
  readonly space: NewSpace;
  readonly devices: readonly CrowdDevice[];
}

/** What a relay had stored when the only device that had it was lost. */
interface Bequest {
  readonly name: string;
  readonly space: NewSpace;
  readonly texts: readonly string[];
  readonly atMs: number;
}

/** What was written is everywhere by then, also on a busy machine. */
const lateAfterMs = 15_000;
const messagesOfHermit = 3;
const hermitsEveryMs = 400;

export class Crowd {
  /** Each time that something was late: who waited for what. */
  readonly late: string[] = [];
  readonly #options: CrowdOptions;
  readonly #env: Env = realEnv(crypto);
  readonly #suite: Promise<Suite> = webSuite().then(crowdSuite);
  #circles: readonly Circle[] = [];
  #bequests: Bequest[] = [];
  readonly #complaints: string[] = [];
  readonly #busy = new Set<Promise<void>>();
  #quit = new AbortController();
  #hermits = 0;
  #joined = 0;

  constructor(options: CrowdOptions) {
    this.#options = options;
  }

  /** Founds the spaces; resolves when everybody is connected. */
  async gather(): Promise<void> {
    const names = Array.from({ length: this.#options.spaces }, (_, number) => `${number}`);
    this.#circles = await Promise.all(names.map((name) => this.#found(name)));
    await this.until("everybody is connected", () =>
      this.devices.every(({ isConnected }) => isConnected),
    );
  }

  get devices(): readonly CrowdDevice[] {
    return this.#circles.flatMap(({ devices }) => devices);
  }

  /** Messages, and devices that were lost after a relay had stored all they had. */
  get figures(): { readonly written: number; readonly lost: number } {
    const written = this.devices.reduce((sum, device) => sum + device.written.length, 0);
    return { written, lost: this.#bequests.length };
  }

  /** Everybody writes, each at their own pace, until `hush`. */
  talk(): void {
    // A trial that took too long may have left them talking.
    this.#quit.abort();
    this.#quit = new AbortController();
    for (const device of this.devices) this.#begin(this.#write(device));
    this.#begin(this.#sendHermits());
  }

  async hush(): Promise<void> {
    this.#quit.abort();
    await Promise.all(this.#busy);
  }

  /** The store was put back to what it was then: nobody can have what was left to it alone since. */
  forgetBequestsSince(atMs: number): void {
    this.#bequests = this.#bequests.filter((bequest) => bequest.atMs < atMs);
  }

  /** Waits until all that was written is stored, and everybody sees it. What is wrong, in words. */
  async reckon(): Promise<readonly string[]> {
    await this.hush();
    const looking = setInterval(() => void this.#noteLate(), lateAfterMs);
    try {
      return await this.#reckon();
    } finally {
      clearInterval(looking);
    }
  }

  async #reckon(): Promise<readonly string[]> {
    const isStored = () => this.devices.every((device) => device.isStored);
    await this.until("all that was written is stored", isStored).catch((error: unknown) => {
      const late = this.devices.filter((device) => !device.isStored);
      this.#complaints.push(String(error), ...late.map((device) => device.describe()));
    });
    for (const { devices } of this.#circles) {
      const texts = textsOf(devices);
      await Promise.all(devices.map((device) => this.#expect(device, texts)));
    }
    return this.#complaints.splice(0);
  }

  /** Who still waits for what: it is no mistake, but slower than people are used to. */
  async #noteLate(): Promise<void> {
    const unstored = this.devices.filter((device) => !device.isStored);
    const notes = unstored.map((device) => device.describe());
    for (const { devices } of this.#circles) {
      const texts = textsOf(devices);
      for (const device of devices) {
        const seen = new Set(await device.texts());
        const missing = texts.filter((text) => !seen.has(text));
        if (missing.length > 0) notes.push(`${device.describe()} and has no ${missing.join(", ")}`);
      }
    }
    if (notes.length > 0) this.late.push(notes.slice(0, 10).join("; "));
  }

  /** What somebody sees who is new to each space, and has it from relays alone. What is wrong, in words. */
  async inherit(): Promise<readonly string[]> {
    const estates = [
      ...this.#circles.map(({ space, devices }) => ({ space, texts: textsOf(devices) })),
      ...this.#bequests,
    ];
    for (const device of this.devices) device.lose();
    const heirs = estates.map(async ({ space, texts }, number) => {
      const heir = await this.#join(space, `heir ${number}`);
      await this.#expect(heir, texts);
      heir.lose();
    });
    await Promise.all(heirs);
    return this.#complaints.splice(0);
  }

  /** Of everybody, in no order. */
  outagesSince(sinceMs: number): readonly Outage[] {
    return this.devices.flatMap(({ outages }) => outages.filter(({ toMs }) => toMs >= sinceMs));
  }

  async until(
    what: string,
    isSo: () => boolean | Promise<boolean>,
    withinMs = 90_000,
  ): Promise<void> {
    const deadlineMs = performance.now() + withinMs;
    while (!(await isSo())) {
      if (performance.now() > deadlineMs) throw new Error(`not within ${withinMs} ms: ${what}`);
      await pause(20);
    }
  }

  async end(): Promise<void> {
    await this.hush();
    for (const device of this.devices) device.lose();
  }

  async #found(name: string): Promise<Circle> {
    const space = await newSpace(await this.#suite, this.#env.random);
    const names = Array.from({ length: this.#options.devicesEach }, (_, n) => `${name}.${n}`);
    return { name, space, devices: await Promise.all(names.map((one) => this.#join(space, one))) };
  }

  async #join(space: NewSpace, name: string): Promise<CrowdDevice> {
    const { addresses } = this.#options;
    const number = this.#joined++;
    const address = addresses[number % addresses.length] ?? "";
    return CrowdDevice.join({
      name,
      env: this.#env,
      suite: await this.#suite,
      space,
      address,
      localAddress: loopback(number),
    });
  }

  /** It sees each of the texts, once, and no others; what is on its way may still come. */
  async #expect(device: CrowdDevice, texts: readonly string[]): Promise<void> {
    const wanted = texts.toSorted();
    let seen: readonly string[] = [];
    const hasCome = async (): Promise<boolean> => {
      seen = (await device.texts()).toSorted();
      return seen.length >= wanted.length;
    };
    // Whether it came in time is told below, with what is missing.
    await this.until("", hasCome).catch(() => {});
    if (seen.join("\n") !== wanted.join("\n")) {
      const missing = wanted.filter((text) => !seen.includes(text)).join(", ");
      const twice = seen.filter((text, at) => text === seen[at + 1]).join(", ");
      const count = `${seen.length} of ${wanted.length}`;
      this.#complaints.push(`${device.name} sees ${count}; missing: ${missing}; twice: ${twice}`);
    }
    this.#complaints.push(...device.complaints.splice(0));
  }

  #begin(work: Promise<void>): void {
    const done = work
      .catch((error: unknown) => void this.#complaints.push(String(error)))
      .finally(() => this.#busy.delete(done));
    this.#busy.add(done);
  }

  async #write(device: CrowdDevice): Promise<void> {
    const { signal } = this.#quit;
    const { writesEveryMs, prng } = this.#options;
    for (;;) {
      await pause(2 * prng.fraction() * writesEveryMs, signal);
      if (signal.aborted) return;
      await device.write();
    }
  }

  async #sendHermits(): Promise<void> {
    const { signal } = this.#quit;
    while (!signal.aborted) {
      this.#begin(this.#beHermit(`hermit ${++this.#hermits}`, signal));
      await pause(hermitsEveryMs, signal);
    }
  }

  async #beHermit(name: string, signal: AbortSignal): Promise<void> {
    const space = await newSpace(await this.#suite, this.#env.random);
    const device = await this.#join(space, name);
    for (let count = 0; count < messagesOfHermit; count++) await device.write();
    while (!device.isStored && !signal.aborted) await pause(5);
    if (device.isStored) {
      const texts = device.written.map(({ text }) => text);
      this.#bequests.push({ name, space, texts, atMs: performance.now() });
    }
    this.#complaints.push(...device.complaints);
    device.lose();
  }
}

/** Linux has sixteen million addresses of its own, others have one. */
const loopback = (number: number): string =>
  process.platform === "linux" ? `127.1.${(number >> 8) & 255}.${number & 255}` : "127.0.0.1";

const textsOf = (devices: readonly CrowdDevice[]): readonly string[] =>
  devices.flatMap(({ written }) => written.map(({ text }) => text));

/** Ends early, and quietly, when the signal says so. */
const pause = (ms: number, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve) => {
    if (signal?.aborted === true) return resolve();
    const timer = setTimeout(resolve, ms);
    signal?.addEventListener("abort", () => {
      clearTimeout(timer);
      resolve();
    });
  });
