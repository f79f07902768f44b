/**
 * The protocol that links a new device to a user (docs/protocol.md section 10.3). The devices meet
 * through a secret that an attacker may have seen, so they authenticate as in ZRTP (RFC 6189,
 * section 4.4). The new device commits to its keys before it sees the other's nonce, and both
 * screens then show six digits. A man in the middle has a one-in-a-million chance that they match,
 * and is exposed otherwise.
 *
 *   existing device   ready ─────▶            answer ─────▶          (digits) grant ──▶
 *   new device               ◀───── commit            ◀───── reveal  (digits)       ◀── done
 *
 * Messages can be lost or duplicated, so each side repeats its last one until the next arrives.
 * Invariants:
 * 1. No secret is sent or stored until the user has confirmed the digits on this device.
 * 2. A message that is out of order, from a third device, or different from an earlier copy aborts
 *    the linking permanently.
 */
import { equalBytes } from "../bytes/bytes.ts";
import { isMalformed } from "../bytes/malformed.ts";
import {
  type Identity,
  type IdentityKeys,
  parseDeviceCertificate,
  publicKeysOf,
  verifyDeviceCertificate,
} from "../crypto/identity.ts";
import { isSeedOf } from "../crypto/member-seed.ts";
import { decryptWithKey, encryptToKey } from "../crypto/encrypt-to-key.ts";
import type { Suite } from "../crypto/suite.ts";
import type { Env } from "../env.ts";
import { bytesOfId, type ReplicaId, type SpaceTag } from "../id/id.ts";
import {
  decodeLinkingGrant,
  decodeLinkingMessage,
  encodeLinkingGrant,
  encodeLinkingMessage,
  isVersionFault,
  type LinkingEnding,
  type LinkingGrant,
  type LinkingMessage,
  linkingNonceBytes,
} from "./linking-message.ts";

export const linkingLabels = {
  /** Used to derive the temporary space in which the devices meet. */
  space: "skein/linking-space/1",
  commitment: "skein/linking-commitment/1",
  transcript: "skein/linking/1",
} as const;

export const linkingLifeMs = 600_000;

export type WhyEnded =
  | LinkingEnding
  | "newer version"
  /** The other device cancelled. */
  | "stopped there";

export type LinkingState =
  | { readonly kind: "waiting" }
  /** `agreed`: the user has confirmed the digits here, and the other device is still to finish. */
  | { readonly kind: "comparing"; readonly digits: string; readonly agreed: boolean }
  | { readonly kind: "linked" }
  | { readonly kind: "ended"; readonly why: WhyEnded };

export interface LinkingOptions {
  readonly env: Env;
  readonly suite: Suite;
  /** The temporary space in which the devices meet. */
  readonly space: SpaceTag;
  readonly onChanged: () => void;
}

abstract class LinkingParty {
  protected readonly options: LinkingOptions;
  protected partner: ReplicaId | undefined;
  #state: LinkingState = { kind: "waiting" };
  #currentMessage: Uint8Array<ArrayBuffer> | undefined;
  /** The messages received so far, at most three. Duplicates are ignored. */
  readonly #received: Uint8Array[] = [];
  readonly #untilMs: number;
  #queue: Promise<void> = Promise.resolve();
  /** True while the grant is being stored. The linking can then no longer be aborted. */
  protected isKeeping = false;

  constructor(options: LinkingOptions) {
    this.options = options;
    this.#untilMs = options.env.clock.now() + linkingLifeMs;
  }

  get state(): LinkingState {
    return this.#state;
  }

  /** The current message, which the caller must broadcast repeatedly. */
  get saying(): Uint8Array<ArrayBuffer> | undefined {
    return this.#currentMessage;
  }

  /** Handles a received message. Messages are processed one at a time. */
  hear(from: ReplicaId, bytes: Uint8Array): Promise<void> {
    const copy = bytes.slice();
    return this.#enqueue(() => this.#receive(from, copy));
  }

  /** Called when the user has compared the digits. */
  compared(areSame: boolean): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#state.kind !== "comparing" || this.#state.agreed) return;
      if (!areSame) return this.end("digits differ");
      this.set({ ...this.#state, agreed: true });
      await this.agree();
    });
  }

  /** Aborts permanently, and notifies the other device unless it was the one that cancelled. */
  end(why: WhyEnded): void {
    const { kind } = this.#state;
    if (kind === "ended" || kind === "linked" || this.isKeeping) return;
    this.#currentMessage = undefined;
    if (why !== "stopped there") {
      this.say({ kind: "end", why: why === "newer version" ? "stopped" : why });
    }
    this.set({ kind: "ended", why });
  }

  /** Call periodically to enforce the timeout. */
  tick(): void {
    if (this.options.env.clock.now() >= this.#untilMs) this.end("expired");
  }

  protected say(message: LinkingMessage): Uint8Array<ArrayBuffer> {
    this.#currentMessage = encodeLinkingMessage(message);
    return this.#currentMessage;
  }

  protected set(state: LinkingState): void {
    this.#state = state;
    this.options.onChanged();
  }

  /** Handles a new message. Returns false if it is out of order or invalid. */
  protected abstract take(message: LinkingMessage, bytes: Uint8Array): Promise<boolean>;
  /** Called when the user confirms that the digits match. */
  protected abstract agree(): Promise<void>;
  /** The message kind that shows that both devices have the same role, and the reason to abort. */
  protected abstract readonly twin: LinkingMessage["kind"];
  protected abstract readonly twinned: WhyEnded;

  /** Hashes the exchanged messages. The result is equal only if both sides saw the same ones. */
  protected transcript(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
    const { suite, space } = this.options;
    return suite.hash(linkingLabels.transcript, bytesOfId(space), ...parts);
  }

  protected compare(transcript: Uint8Array): void {
    this.set({ kind: "comparing", digits: digitsOf(transcript), agreed: false });
  }

  async #receive(from: ReplicaId, bytes: Uint8Array): Promise<void> {
    this.tick();
    const { kind } = this.#state;
    if (kind === "ended" || kind === "linked") return;
    const message = decodeLinkingMessage(bytes);
    if (isMalformed(message)) {
      return this.end(isVersionFault(message) ? "newer version" : "forged");
    }
    if (message.kind === this.twin && this.partner === undefined) return this.end(this.twinned);
    if (this.partner !== undefined && from !== this.partner) return this.end("somebody else");
    if (message.kind === "end") {
      return this.end(message.why === "stopped" ? "stopped there" : message.why);
    }
    if (this.#received.some((before) => equalBytes(before, bytes))) return;
    this.#received.push(bytes);
    // `ready` does not select a partner yet.
    if (message.kind !== "ready") this.partner ??= from;
    if (!(await this.take(message, bytes))) this.end("forged");
  }

  #enqueue(step: () => Promise<void>): Promise<void> {
    const turn = this.#queue.then(step);
    this.#queue = turn.catch(() => {});
    return turn;
  }
}

export interface LinkingHostOptions extends LinkingOptions {
  readonly member: IdentityKeys;
  /** Certifies the new device and returns the data to send to it. */
  readonly grant: (device: IdentityKeys) => Promise<LinkingGrant>;
}

/** The side of the device that already belongs to the user. */
export class LinkingHost extends LinkingParty {
  protected readonly twin = "ready";
  protected readonly twinned = "both known";
  readonly #member: IdentityKeys;
  readonly #grant: LinkingHostOptions["grant"];
  #commit: { readonly commitment: Uint8Array; readonly bytes: Uint8Array } | undefined;
  #answer: Uint8Array | undefined;
  #device: { readonly keys: IdentityKeys; readonly transcript: Uint8Array } | undefined;

  constructor(options: LinkingHostOptions) {
    super(options);
    this.#member = options.member;
    this.#grant = options.grant;
    this.say({ kind: "ready" });
  }

  protected async take(message: LinkingMessage, bytes: Uint8Array): Promise<boolean> {
    const { env, suite } = this.options;
    switch (message.kind) {
      case "commit": {
        if (this.#commit !== undefined) return false;
        this.#commit = { commitment: message.commitment, bytes };
        const nonce = env.random.bytes(linkingNonceBytes);
        this.#answer = this.say({ kind: "answer", nonce, member: this.#member });
        return true;
      }
      case "reveal": {
        const { nonce, device } = message;
        if (this.#commit === undefined || this.#answer === undefined) return false;
        if (this.#device !== undefined) return false;
        const commitment = commitmentOf(suite, nonce, device);
        if (!equalBytes(commitment, this.#commit.commitment)) return false;
        const transcript = this.transcript([this.#commit.bytes, this.#answer, bytes]);
        this.#device = { keys: device, transcript };
        this.compare(transcript);
        return true;
      }
      case "done":
        if (this.state.kind !== "comparing" || !this.state.agreed) return false;
        this.set({ kind: "linked" });
        return true;
      default:
        return false;
    }
  }

  protected async agree(): Promise<void> {
    if (this.#device === undefined)
      throw new Error("The digits were confirmed before they were shown.");
    const { keys, transcript } = this.#device;
    const plain = encodeLinkingGrant(await this.#grant(keys));
    const encrypted = await encryptToKey(this.options.suite, keys.agreement, plain, transcript);
    if (this.state.kind === "ended") return;
    // The new device's agreement key is invalid.
    if (encrypted === undefined) this.end("forged");
    else this.say({ kind: "grant", ...encrypted });
  }
}

export interface LinkingGuestOptions extends LinkingOptions {
  readonly device: Identity;
  /** Stores the received grant, and resolves once it is durable. */
  readonly keep: (grant: LinkingGrant) => Promise<void>;
}

/** The side of the new device. */
export class LinkingGuest extends LinkingParty {
  protected readonly twin = "commit";
  protected readonly twinned = "both new";
  readonly #device: Identity;
  readonly #keep: LinkingGuestOptions["keep"];
  readonly #nonce: Uint8Array;
  readonly #commit: Uint8Array;
  #host: { readonly member: IdentityKeys; readonly transcript: Uint8Array } | undefined;
  #granted: LinkingGrant | undefined;

  constructor(options: LinkingGuestOptions) {
    super(options);
    const { env, suite, device } = options;
    this.#device = device;
    this.#keep = options.keep;
    this.#nonce = env.random.bytes(linkingNonceBytes);
    const commitment = commitmentOf(suite, this.#nonce, publicKeysOf(device));
    this.#commit = this.say({ kind: "commit", commitment });
  }

  protected async take(message: LinkingMessage, bytes: Uint8Array): Promise<boolean> {
    switch (message.kind) {
      case "ready":
        return true;
      case "answer": {
        if (this.#host !== undefined) return false;
        const device = publicKeysOf(this.#device);
        const reveal = this.say({ kind: "reveal", nonce: this.#nonce, device });
        const transcript = this.transcript([this.#commit, bytes, reveal]);
        this.#host = { member: message.member, transcript };
        this.compare(transcript);
        return true;
      }
      case "grant": {
        if (this.#host === undefined || this.#granted !== undefined) return false;
        const { ephemeral, encrypted } = message;
        const { transcript } = this.#host;
        const { agreement } = this.#device;
        const { suite } = this.options;
        const plain = await decryptWithKey(suite, agreement, ephemeral, encrypted, transcript);
        const grant = plain && decodeLinkingGrant(plain);
        if (grant === undefined || isMalformed(grant)) return false;
        if (!(await this.#isGrantValid(grant))) return false;
        this.#granted = grant;
        await this.#finish();
        return true;
      }
      default:
        return false;
    }
  }

  protected agree(): Promise<void> {
    return this.#finish();
  }

  /** Completes the linking once the digits were confirmed on both devices. */
  async #finish(): Promise<void> {
    const { state } = this;
    if (this.#granted === undefined || state.kind !== "comparing" || !state.agreed) return;
    this.isKeeping = true;
    try {
      await this.#keep(this.#granted);
    } catch (error) {
      this.isKeeping = false;
      this.end("stopped");
      throw error;
    }
    this.say({ kind: "done" });
    this.set({ kind: "linked" });
  }

  /** Checks that the member whose keys went into the digits has certified this device. */
  async #isGrantValid({ deviceCertificate, seed }: LinkingGrant): Promise<boolean> {
    const { suite } = this.options;
    const host = this.#host?.member;
    const certificate = parseDeviceCertificate(deviceCertificate);
    if (host === undefined || isMalformed(certificate) || certificate.suite !== suite.id) {
      return false;
    }
    const { member, device } = certificate;
    if (!isSame(member, host) || !isSame(device, publicKeysOf(this.#device))) return false;
    if (seed !== undefined && !(await isSeedOf(suite, seed, member))) return false;
    return verifyDeviceCertificate(suite, certificate);
  }
}

const commitmentOf = (
  suite: Suite,
  nonce: Uint8Array,
  { signing, agreement }: IdentityKeys,
): Uint8Array<ArrayBuffer> => suite.hash(linkingLabels.commitment, nonce, signing, agreement);

const isSame = (a: IdentityKeys, b: IdentityKeys): boolean =>
  equalBytes(a.signing, b.signing) && equalBytes(a.agreement, b.agreement);

/** Reduces 48 bits to six digits. The modulo bias is less than one in 2^28. */
function digitsOf(transcript: Uint8Array): string {
  let number = 0;
  for (const byte of transcript.subarray(0, 6)) number = number * 256 + byte;
  return String(number % 1_000_000).padStart(6, "0");
}
