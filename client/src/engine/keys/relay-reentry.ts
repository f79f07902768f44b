/**
 * Regains access after a relay (the sync server) refuses this device's keys. It presents newer keys
 * if it has any, and otherwise prepares a key request (`keyRequest`, counted by `keyRequests`) for an owner's
 * device. `seen` maps the connection state to the one to display, which hides a refusal at first.
 * Calling `onChanged` makes the caller pass the current state through `seen` again.
 */
import { codes } from "@skein/shared/protocol/codes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";
import { isDeletedLocally } from "@skein/shared/space/parting.ts";
import type { Network } from "../api/sync.ts";
import { hashOf, roleAtRelay, shownKeys } from "../core/key-record.ts";
import { kindOf } from "../core/space-kind.ts";
import { deriveNextKeys } from "../devices/personal-keys.ts";
import { hasOutdatedKeys } from "../core/outdated-keys.ts";
import type { KeyIntake } from "./key-intake.ts";
import { encryptKeyRequest } from "./key-requests.ts";
import { type LeaderKeysOptions, keyRequestMsMax, never } from "./key-options.ts";
import { backoffMs } from "../../platform/scheduler.ts";

/** Requests repeat with a growing delay. A removed member keeps asking, except in conversations. */
const firstKeyRequestMs = 1_000;
const removedKeyRequestsMax = 3;
/** A removal can be undone or turn out to be void, and a program may never be restarted. */
const removedPauseMs = 3_600_000;
/** Nobody can tell a removed device that it is back, so it asks more often while it is in use. */
const activePauseMs = 30_000;
/** The most key rotations that a recovering device derives before a relay first admits it. */
const recoveryStepsMax = 1_000;
const showRefusalAfterMs = 5_000;

export class RelayReentry {
  readonly #options: LeaderKeysOptions;
  readonly #intake: Pick<KeyIntake, "awaitsRelay">;
  #isLockedOut = false;
  /** Since when relays have been refusing this device. */
  #outSinceMs = never;
  #isRefusalHidden = false;
  keyRequests = 0;
  #reenterAtMs = never;
  /** When a removed member's device used up its few requests. */
  #pausedAtMs = never;
  /** The keys that were presented when the relay refused. */
  #refused = "";
  #isOutdated = false;
  /** The keys that the relay called outdated before the last key request. */
  #outdated = "";
  keyRequest: Uint8Array | undefined;

  constructor(options: LeaderKeysOptions, intake: Pick<KeyIntake, "awaitsRelay">) {
    this.#options = options;
    this.#intake = intake;
  }

  seen(network: Network): Network {
    const isLockedOut = network.kind === "refused" && network.code === codes.unproven;
    this.#isLockedOut = isLockedOut;
    this.#isOutdated = isLockedOut && hasOutdatedKeys(network);
    if (network.kind === "connected") {
      this.#outdated = "";
      // A delay from the last lockout must not postpone the answer to the next refusal.
      this.#reenterAtMs = never;
    }
    if (this.#isLockedOut && this.#reenterAtMs === never && this.#mayRequestKeys) {
      this.#refused = this.shown;
      this.#reenterAtMs =
        this.#now +
        (this.keyRequests === 0
          ? 0
          : backoffMs({ first: firstKeyRequestMs, max: keyRequestMsMax }, this.keyRequests));
      this.#options.onDue();
    }
    if (!this.#isPaused) this.#pausedAtMs = never;
    else if (this.#pausedAtMs === never) {
      this.#pausedAtMs = this.#now;
      this.#options.onDue();
    }
    if (network.kind === "connected") this.#outSinceMs = never;
    else if (this.#isLockedOut) this.#outSinceMs = Math.min(this.#outSinceMs, this.#now);
    this.#isRefusalHidden = this.#isLockedOut && this.#now < this.#showRefusalAtMs;
    // This also hides the refusal while the user leaves the space, since leaving.ts would discard
    // unsent entries on seeing it.
    const { removed } = this.#options.core.record.get();
    const isComing = removed === undefined && this.#now < this.#showRefusalAtMs;
    return isLockedOut && isComing ? { kind: "connecting", relay: network.relay } : network;
  }

  restart(): void {
    this.keyRequests = 0;
    this.keyRequest = undefined;
    this.#reenterAtMs = never;
  }

  wakeAtMs(): number {
    const showAtMs = this.#isRefusalHidden ? this.#showRefusalAtMs : never;
    return Math.min(this.#reenterAtMs, this.#resumeAtMs, showAtMs);
  }

  /** @param taking resolves once the key rotations received so far are processed. */
  async tick(taking: Promise<void>): Promise<void> {
    const isDue = this.#now >= this.#reenterAtMs;
    if (isDue) this.#reenterAtMs = never;
    if (this.#isRefusalHidden && this.#now >= this.#showRefusalAtMs) {
      this.#isRefusalHidden = false;
      this.#options.onChanged();
    }
    if (this.#now >= this.#resumeAtMs) {
      this.#pausedAtMs = never;
      this.keyRequests = 0;
      this.#options.onChanged();
    }
    if (isDue) await this.#reenter(taking);
  }

  get #resumeAtMs(): number {
    const { active } = this.#options.core.device.platform.page;
    return this.#pausedAtMs + (active.get() ? activePauseMs : removedPauseMs);
  }

  /** When the user is told that this device is locked out. */
  get #showRefusalAtMs(): number {
    return this.#outSinceMs + showRefusalAfterMs;
  }

  /** Identifies the keys currently presented to relays. */
  get shown(): string {
    const { core } = this.#options;
    const { certificates } = shownKeys(core.record.get());
    const role = roleAtRelay(core.record.get());
    return `${hashOf(core.device.suite, certificates.at(-1))} ${role}`;
  }

  /** Whether a device that was removed from a workspace has used up its requests. */
  get #isPaused(): boolean {
    const { core } = this.#options;
    const isSpent = this.#isLockedOut && this.keyRequests >= removedKeyRequestsMax;
    return isSpent && !this.#mayRequestKeys && kindOf(core) === "workspace";
  }

  /** A removed device makes a few requests, in case it was readmitted, and then pauses. */
  get #mayRequestKeys(): boolean {
    const record = this.#options.core.record.get();
    if (isDeletedLocally(record)) return false;
    if (record.removed === undefined) return true;
    // The owners cannot know of a revocation that a member made while removed.
    return this.keyRequests < removedKeyRequestsMax && this.#options.isDeviceRevoked?.() !== true;
  }

  async #reenter(taking: Promise<void>): Promise<void> {
    const { core, onAccess } = this.#options;
    const { keyRequests } = this;
    await taking;
    if (!this.#isLockedOut || !this.#mayRequestKeys) return;
    if (this.shown !== this.#refused) {
      // The relay may have refused the newer keys too, and will not say so again. Rerun `seen`.
      this.#options.onChanged();
      return;
    }
    // Present the newer keys from the log.
    const { ahead, certificates, entered = 1 } = core.record.get();
    if (ahead !== undefined && !this.#intake.awaitsRelay) {
      await core.changeRecord((record) => ({ ...record, ahead: undefined }));
      return;
    }
    // The next keys of the user's personal (settings) space can be derived. Presenting them too
    // early would rotate the keys at the relay, so wait for a second refusal.
    const isCertain = this.#isOutdated && this.#outdated === this.shown;
    // A relay that lies must not lead a working device so far ahead that its handshake shows no
    // known certificate.
    const stepsMax =
      core.record.get().entered === undefined ? recoveryStepsMax : limits.certificatesMax - 1;
    const mayDerive =
      isCertain && kindOf(core) === "personal" && certificates.length - entered < stepsMax;
    if (mayDerive && (await deriveNextKeys(core))) {
      this.keyRequests = 0;
      return;
    }
    // Attempts that overlap make one request, or a removed device would use up all of its requests
    // before an owner could reply. The relay's next refusal schedules the next attempt.
    if (this.keyRequests > keyRequests) return;
    this.#reenterAtMs = never;
    this.#outdated = this.#isOutdated ? this.shown : "";
    this.keyRequests++;
    this.keyRequest = await encryptKeyRequest(core);
    if (this.#isLockedOut) onAccess();
  }

  get #now(): number {
    return this.#options.core.device.env.clock.now();
  }
}
