/**
 * In the leader tab, registers spaces with a relay that does not know them. A shared space needs
 * the operator's token, which the user enters once. Conversations and the personal space are
 * admitted by proof of membership in a shared space.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { Observable } from "../../platform/observable.ts";
import type { RelayState, RelayTransport } from "../../transport/relay-transport.ts";
import { advanceRelay } from "./chain-upload.ts";
import type { DeviceSettingsRecord } from "./device-settings.ts";
import type { Device } from "./device.ts";
import {
  bringOwn,
  bringWithin,
  type Candidate,
  certificatesToBring,
  refused,
  showToken,
} from "./relay-admission.ts";
import type { SpaceCore } from "./space-core.ts";
import { exceedsHello } from "./key-record.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { SpaceRecord } from "./space-records.ts";
import type { RelayAnswer } from "./leader-requests.ts";
import { backoffMs, type Cancel } from "../../platform/scheduler.ts";

export interface SpaceTokensOptions {
  readonly device: Device;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly settings: Pick<DeviceSettingsRecord, "read" | "change">;
  readonly transport: Pick<RelayTransport, "relayOf" | "connectNow"> &
    Partial<Pick<RelayTransport, "retry">>;
  /** The result of `seen` may have changed for some space. */
  readonly onChanged: () => void;
}

type Refusal = Extract<RelayState, { kind: "refused" }>;

interface Attempt {
  readonly refusal: Refusal;
  /** The refusal to show the user. Undefined while admission may still succeed shortly. */
  shown?: Refusal | undefined;
  isAdmitted?: boolean;
  needsToken?: boolean;
  cancelRetry?: Cancel;
}

/** Another member may register the space at any time, and the relay does not announce that. */
const retryMs = { first: 2_000, max: 60_000 };

const unrootedChain = "the certificates do not lead to this space";

export class SpaceTokens {
  readonly #options: SpaceTokensOptions;
  readonly #attempts = new Map<SpaceTag, Attempt>();
  readonly #connected = new Set<SpaceTag>();

  constructor(options: SpaceTokensOptions) {
    this.#options = options;
  }

  /**
   * Maps a space's relay state to the one to display. A refusal is shown only after admission has
   * failed.
   */
  seen(tag: SpaceTag, state: RelayState): RelayState {
    if (state.kind !== "connected") this.#connected.delete(tag);
    else if (!this.#connected.has(tag)) this.#onConnected(tag);
    const known = this.#attempts.get(tag);
    // A retry that has no new reason to succeed must not make the refusal flicker.
    if (state.kind === "connecting") {
      const isRetry = known?.isAdmitted === false && known.refusal.code === codes.unknownSpace;
      return (isRetry && known.shown) || state;
    }
    if (state.kind !== "refused" || !this.#mayBeUnknown(tag, state)) {
      this.#forget(tag);
      return state;
    }
    const isSame = known?.refusal.relay === state.relay && known.refusal.code === state.code;
    const { shown } = isSame ? known : this.#begin(tag, state);
    // The keys may have changed instead, which the key service must learn immediately.
    if (state.code === codes.unproven) return state;
    return shown ?? { kind: "connecting", relay: state.relay };
  }

  /**
   * The state to show if the relay refused the space's long certificate chain because it needs the
   * operator's token. Otherwise undefined.
   */
  needsToken(tag: SpaceTag): RelayState | undefined {
    const attempt = this.#attempts.get(tag);
    if (attempt?.needsToken !== true || attempt.refusal.code !== codes.unproven) return undefined;
    return { ...attempt.refusal, code: codes.unknownSpace };
  }

  /** Forgets failed attempts, because circumstances have changed. */
  tryAgain(): void {
    for (const tag of this.#attempts.keys()) this.#forget(tag);
  }

  close(): void {
    this.tryAgain();
  }

  /**
   * Presents a token that the user entered for this space. If accepted, it is stored and used for
   * other spaces too.
   */
  async enter(tag: SpaceTag, token: string): Promise<RelayAnswer> {
    const { device, settings, transport } = this.#options;
    const relay = transport.relayOf(tag);
    if (relay === undefined) return refused(codes.unavailable, "no relay is known");
    const record = this.#record(this.#record(tag)?.within ?? tag);
    if (record === undefined) return refused(codes.unknownSpace, "no such space is here");
    const answer = await showToken(device, relay, token, certificatesToBring(device, record));
    if (answer.kind === "refused") return answer;
    const { spaceTokens } = await settings.read();
    await settings.change({ spaceTokens: { ...spaceTokens, [relay]: token } });
    this.tryAgain();
    transport.connectNow();
    return answer;
  }

  #mayBeUnknown(tag: SpaceTag, { code, reason }: Refusal): boolean {
    if (code !== codes.unproven) return code === codes.unknownSpace;
    const record = this.#record(tag);
    if (record === undefined || record.removed !== undefined) return false;
    return reason === unrootedChain && exceedsHello(this.#options.device.suite, record);
  }

  /**
   * Once a shared space connects, membership in it can admit its waiting conversations and the
   * personal space.
   */
  #onConnected(tag: SpaceTag): void {
    this.#connected.add(tag);
    if (this.#record(tag)?.kind !== "shared") return;
    for (const [other, { refusal }] of [...this.#attempts]) {
      const record = this.#record(other);
      if (record?.kind === "personal" || record?.within === tag) this.#begin(other, refusal);
    }
  }

  #begin(tag: SpaceTag, refusal: Refusal): Attempt {
    this.#forget(tag);
    const attempt: Attempt = { refusal };
    this.#attempts.set(tag, attempt);
    void this.#run(tag, attempt, 0);
    return attempt;
  }

  async #run(tag: SpaceTag, attempt: Attempt, round: number): Promise<void> {
    const { device, transport, onChanged } = this.#options;
    const { refusal } = attempt;
    // Storage errors are reported by the services that write.
    const answer = await this.#register(tag).catch(() => undefined);
    if (this.#attempts.get(tag) !== attempt) return;
    if (this.#record(tag) === undefined) return this.#forget(tag);
    attempt.isAdmitted = answer?.kind === "done";
    attempt.needsToken = answer?.kind === "refused" && answer.code === codes.unproven;
    if (!attempt.isAdmitted) {
      const retry = (): void => void this.#run(tag, attempt, round + 1);
      attempt.cancelRetry = device.scheduler.after(backoffMs(retryMs, round), retry);
    }
    attempt.shown =
      answer?.kind === "refused" && answer.code === codes.quota
        ? { ...refusal, code: codes.quota, reason: answer.detail }
        : refusal;
    if (!attempt.isAdmitted && round === 0) onChanged();
    else if (transport.retry === undefined) transport.connectNow();
    else transport.retry(tag);
  }

  /** Tries to register the space. Undefined if this device has no credentials to present. */
  async #register(tag: SpaceTag): Promise<RelayAnswer | undefined> {
    const { device, cores, transport } = this.#options;
    const [relay, core] = [transport.relayOf(tag), cores.get().find((each) => each.tag === tag)];
    if (relay === undefined || core === undefined) return undefined;
    const record = core.record.get();
    const register = (certificate: Uint8Array): Promise<RelayAnswer | undefined> =>
      this.#present(relay, { tag, certificate }, record);
    if (!exceedsHello(device.suite, record)) return register(certificatesToBring(device, record));
    return advanceRelay(core, relay, register);
  }

  async #present(
    relay: RelayOrigin,
    space: Candidate,
    record: SpaceRecord,
  ): Promise<RelayAnswer | undefined> {
    const { device, settings } = this.#options;
    const { spaceTokens } = await settings.read();
    const { kind, within } = record;
    if (kind === "personal") {
      if (this.#awaitsSponsor(relay)) return undefined;
      return bringOwn(device, relay, space, (sponsor) => this.#connected.has(sponsor));
    }
    if (within !== undefined) {
      const parent = this.#connected.has(within) ? this.#record(within) : undefined;
      return parent && bringWithin(device, relay, space, within, parent);
    }
    // An open relay takes a long chain without a token.
    const token = spaceTokens?.[relay] ?? (exceedsHello(device.suite, record) ? "" : undefined);
    return token === undefined ? undefined : showToken(device, relay, token, space.certificate);
  }

  /**
   * Whether a shared space will admit the personal space once it connects. The token could do it
   * sooner, but the operator would then see a separate group.
   */
  #awaitsSponsor(relay: RelayOrigin): boolean {
    const shared = this.#options.cores.get().filter(({ record }) => record.get().kind === "shared");
    const here = shared.filter(({ record }) => record.get().relays.includes(relay));
    if (here.length === 0) return shared.length === 0;
    return !here.some(({ tag }) => this.#connected.has(tag));
  }

  #forget(tag: SpaceTag): void {
    this.#attempts.get(tag)?.cancelRetry?.();
    this.#attempts.delete(tag);
  }

  #record(tag: SpaceTag): SpaceRecord | undefined {
    return this.#options.cores
      .get()
      .find((core) => core.tag === tag)
      ?.record.get();
  }
}
