/**
 * Some relays take new spaces only from people who have their operator's token (docs/protocol.md section
 * 7.1). It is asked for once: this device remembers it and shows it for every further space by itself.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { type RelayOrigin, spacesAddress } from "../../transport/address.ts";
import type { RelayState, RelayTransport } from "../../transport/relay-transport.ts";
import type { Observable } from "../../platform/observable.ts";
import type { DeviceSettingsRecord } from "./device-settings.ts";
import type { Device } from "./device.ts";
import type { SpaceCore } from "./space-core.ts";
import type { RelayAnswer } from "./tabs.ts";

export interface SpaceTokensOptions {
  readonly device: Device;
  readonly cores: Observable<readonly SpaceCore[]>;
  readonly settings: Pick<DeviceSettingsRecord, "read" | "change">;
  readonly transport: Pick<RelayTransport, "relayOf" | "connectNow">;
  /** What `seen` says of a space is another thing now. */
  readonly onChanged: () => void;
}

const answerWithinMs = 10_000;

export class SpaceTokens {
  readonly #options: SpaceTokensOptions;
  /** Spaces that their relay does not know, and whether a remembered token may still help. */
  readonly #tries = new Map<SpaceTag, "trying" | "tried">();

  constructor(options: SpaceTokensOptions) {
    this.#options = options;
  }

  /** How a space stands with its relay, where a refusal counts only when no remembered token helps. */
  seen(tag: SpaceTag, state: RelayState): RelayState {
    if (state.kind === "connected") this.#tries.delete(tag);
    if (state.kind !== "refused" || state.code !== codes.unknownSpace) return state;
    if (!this.#tries.has(tag)) {
      this.#tries.set(tag, "trying");
      this.#tryRemembered(tag).catch(this.#options.device.onBug);
    }
    // A relay that refuses once more, having taken it, is not asked for ever.
    return this.#tries.get(tag) === "tried" ? state : { kind: "connecting", relay: state.relay };
  }

  /** Something has changed: what did not help may help now. */
  tryAgain(): void {
    this.#tries.clear();
  }

  /** Shows a relay a token that a person has entered, for this space; it helps the others, too. */
  async enter(tag: SpaceTag, token: string): Promise<RelayAnswer> {
    const { settings, transport } = this.#options;
    const relay = transport.relayOf(tag);
    if (relay === undefined) return refused(codes.unavailable, "no relay is known");
    const answer = await this.#show(tag, relay, token);
    if (answer.kind === "refused") return answer;
    const { spaceTokens } = await settings.read();
    await settings.change({ spaceTokens: { ...spaceTokens, [relay]: token } });
    this.#tries.clear();
    transport.connectNow();
    return answer;
  }

  async #tryRemembered(tag: SpaceTag): Promise<void> {
    const { settings, transport, onChanged } = this.#options;
    const relay = transport.relayOf(tag);
    const { spaceTokens } = await settings.read();
    const token = relay && spaceTokens?.[relay];
    const answer =
      relay === undefined || token === undefined ? undefined : await this.#show(tag, relay, token);
    this.#tries.set(tag, "tried");
    if (answer?.kind === "done") transport.connectNow();
    else onChanged();
  }

  async #show(tag: SpaceTag, relay: RelayOrigin, token: string): Promise<RelayAnswer> {
    const { device, cores } = this.#options;
    const core = cores.get().find((each) => each.tag === tag);
    const [founding] = core?.record.get().certificates ?? [];
    if (founding === undefined) return refused(codes.unknownSpace, "no such space is here");
    return showToken(device, relay, token, founding);
  }
}

/** @param founding certificate 0 of the space that the relay is to take. */
export async function showToken(
  { platform }: Device,
  relay: RelayOrigin,
  token: string,
  founding: Uint8Array,
): Promise<RelayAnswer> {
  try {
    const { status } = await platform.fetch(spacesAddress(relay), {
      method: "POST",
      headers: { authorization: `Bearer ${token}`, "content-type": "application/octet-stream" },
      body: founding.slice(),
      credentials: "omit",
      referrerPolicy: "no-referrer",
      cache: "no-store",
      signal: AbortSignal.timeout(answerWithinMs),
    });
    // 404: no token is needed there any more.
    if (status === 204 || status === 404) return { kind: "done", relay };
    const code = codeByStatus.get(status) ?? codes.unavailable;
    return refused(code, `the relay answered ${status}`);
  } catch (error) {
    return refused(codes.unavailable, error instanceof Error ? error.message : String(error));
  }
}

const codeByStatus = new Map([
  [401, codes.unproven],
  [429, codes.tooFast],
]);

const refused = (code: number, detail: string): RelayAnswer => ({ kind: "refused", code, detail });
