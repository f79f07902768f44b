/**
 * Shortens the way through many missed key rotations. A relay supplies them one at a time, each with
 * every member's grants. A device that finds several therefore also sends a key request
 * (key-requests.ts), whose reply leads straight to the newest keys. Without a reply it continues.
 *
 *     fetching ──many bytes──▶ requesting ──next rotation──▶ waiting ──a second──▶ fetching
 */
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { linksOf } from "@skein/shared/protocol/certificate-chain.ts";
import { parseRotation } from "@skein/shared/protocol/rotation.ts";
import { type LeaderKeysOptions, never } from "./key-options.ts";
import { knownCertificate, shownKeys } from "../core/key-record.ts";
import { encryptShortcutRequest } from "./key-requests.ts";

const firstRequestBytes = 16_384;
/** An owner may connect later, but each request costs a pause. */
const requestGrowth = 8;
/** A later reply arrives with a later rotation. */
const replyMs = 1_000;

export class RotationShortcut {
  /** The key request to send when the relay next refuses this device. */
  request: Uint8Array | undefined;
  readonly #options: LeaderKeysOptions;
  /** The number of the latest rotation's first certificate, or 0 if none came since connecting. */
  #reached = 0;
  #bytes = 0;
  #requestAtBytes = firstRequestBytes;
  #pause: { readonly untilMs: number; readonly end: () => void } | undefined;

  constructor(options: LeaderKeysOptions) {
    this.#options = options;
  }

  /** Await this before taking a command's keys, which makes the device fetch the next one. */
  async beforeTaking(command: Uint8Array): Promise<void> {
    const { core, onDue } = this.#options;
    const { suite, env } = core.device;
    const rotation = parseRotation(command);
    const record = core.record.get();
    // No device answers requests in a personal space.
    if (isMalformed(rotation) || record.kind === "personal") return;
    const [first] = linksOf(suite, rotation.certificates.slice(0, 1));
    // A large rotation has several commands, and a reply leads past those that came with it.
    const shown = knownCertificate(suite, shownKeys(record).certificates.at(-1));
    if (first === undefined || first.n <= Math.max(this.#reached, shown.n)) return;
    const isFirst = this.#reached === 0;
    this.#reached = first.n;
    this.#bytes += command.length;
    if (this.request !== undefined) {
      await new Promise<void>((end) => {
        this.#pause = { untilMs: env.clock.now() + replyMs, end };
        onDue();
      });
      this.request = undefined;
    } else if (!isFirst && this.#bytes >= this.#requestAtBytes) {
      this.#requestAtBytes = requestGrowth * this.#bytes;
      this.request = await encryptShortcutRequest(core);
    }
  }

  onConnected(): void {
    this.#reached = 0;
    this.#bytes = 0;
    this.#requestAtBytes = firstRequestBytes;
    if (this.request === undefined) return;
    // The connection would otherwise send it after the next rotation.
    this.request = undefined;
    this.#options.onAccess();
  }

  wakeAtMs(): number {
    return this.#pause?.untilMs ?? never;
  }

  tick(nowMs: number): void {
    if (nowMs < this.wakeAtMs()) return;
    this.#pause?.end();
    this.#pause = undefined;
  }
}
