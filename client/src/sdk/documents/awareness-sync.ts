/** Exchanges a document's awareness states with other tabs and devices, encrypted and never stored. */
import {
  applyAwarenessUpdate,
  type Awareness,
  encodeAwarenessUpdate,
  removeAwarenessStates,
} from "y-protocols/awareness";
import { isMalformed } from "@skein/shared/bytes/malformed.ts";
import { decode } from "@skein/shared/bytes/reader.ts";
import { Writer } from "@skein/shared/bytes/writer.ts";
import { encodeEphemeralContent } from "@skein/shared/gossip/ephemeral-content.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import type { Timer } from "../../platform/scheduler.ts";
import type { SpaceAwareness } from "../../engine/core/leader-link.ts";
import { sharesLocation } from "../../engine/peers/location-privacy.ts";
import { ProviderError } from "../errors.ts";
import type { DocumentHost } from "./binding.ts";
import { departureOf } from "./space-state.ts";

const sendEveryMs = 50;
/** How long a cursor waits for the edits that it points into. */
const holdMsMax = 300;
const stateBytesMax = 8_192;

type Changes = Readonly<Record<"added" | "updated" | "removed", readonly number[]>>;

interface AwarenessSyncOptions extends DocumentHost {
  readonly id: DocumentId;
  readonly awareness: Awareness;
  readonly origin: unknown;
  hasUnsavedEdits(): boolean;
  onTabLeft(): void;
  report(error: ProviderError): void;
}

/** Runs from a provider's `connect` to its `disconnect`. */
export class AwarenessSync {
  readonly #options: AwarenessSyncOptions;
  readonly #timer: Timer;
  readonly #cleanups: readonly (() => void)[];
  /** Only the device that announced a client id can change its state. */
  readonly devices = new Map<number, ReplicaId>();
  #online: ReadonlySet<ReplicaId> = new Set();
  /** Whether the next message asks everyone to repeat their state. */
  #wantsStates = true;
  #sentPositions: string | undefined;

  constructor(options: AwarenessSyncOptions) {
    const { core, link, awareness } = options;
    this.#options = options;
    this.#timer = core.device.scheduler.timer();
    const onUpdate = ({ added, updated, removed }: Changes): void => {
      for (const client of removed) this.devices.delete(client);
      if ([...added, ...updated, ...removed].includes(awareness.clientID)) this.#sendSoon();
    };
    awareness.on("update", onUpdate);
    this.#cleanups = [
      () => awareness.off("update", onUpdate),
      link.onAwareness.on((message) => this.#receive(message)),
      link.status.subscribe(() => this.#followPresence()),
      core.device.platform.page.onLeave(() => this.#send(new Map())),
    ];
    this.#followPresence();
    this.#repeatState();
  }

  /** Sends a change that is waiting. */
  flush(): void {
    if (this.#timer.isSet) this.#send();
  }

  /** The local state stays, for the next `connect`. */
  close(): void {
    for (const cleanup of this.#cleanups) cleanup();
    this.#send(new Map());
    this.#remove([...this.devices.keys()]);
  }

  #followPresence(): void {
    const { core, link } = this.#options;
    const devices = link.status.get().spaces.get(core.tag)?.presence ?? [];
    const before = this.#online;
    const online = devices.flatMap((each) => (each.presence === "offline" ? [] : each.replica));
    this.#online = new Set(online);
    const hasLeft = (device: ReplicaId): boolean => before.has(device) && !this.#online.has(device);
    this.#remove([...this.devices].flatMap(([client, device]) => (hasLeft(device) ? client : [])));
    if (online.every((device) => before.has(device))) return;
    this.#wantsStates = true;
    this.#repeatState();
  }

  #remove(clients: number[]): void {
    removeAwarenessStates(this.#options.awareness, clients, this.#options.origin);
  }

  /** Advances the state's clock, without which a receiver that has removed it would ignore it. */
  #repeatState(): void {
    const { awareness } = this.#options;
    awareness.setLocalState(awareness.getLocalState());
  }

  /** The clocks of the Yjs relative positions in the local state. A pointer has none. */
  get #positions(): string | undefined {
    return JSON.stringify(this.#options.awareness.getLocalState())
      .match(/"clock":\d+/g)
      ?.join();
  }

  #sendSoon(): void {
    if (this.#timer.isSet) return;
    this.#timer.start(sendEveryMs, () => {
      const isAhead = this.#options.hasUnsavedEdits() && this.#positions !== this.#sentPositions;
      if (isAhead) this.#timer.start(holdMsMax, () => this.#send());
      else this.#send();
    });
  }

  /** @param states an empty map announces that this client has left. */
  #send(states = this.#options.awareness.states): void {
    const { core, link, awareness, id: document } = this.#options;
    const { device, tag: space, replica: from, nonce } = core;
    this.#timer.cancel();
    this.#sentPositions = this.#positions;
    // The device may have joined again, and a relay refuses messages signed with its former key.
    if (departureOf(core) !== undefined) return;
    const state = encodeAwarenessUpdate(awareness, [awareness.clientID], states);
    if (state.length > stateBytesMax) {
      const problem = `The awareness state exceeds ${stateBytesMax} bytes, and was not sent.`;
      return this.#options.report(new ProviderError("too-large", problem));
    }
    const update = new Writer().u8(Number(this.#wantsStates)).raw(state).finish();
    this.#wantsStates = false;
    const message = { space, document, from, nonce, update };
    device.tabs.post({ kind: "awareness", ...message });
    link.onAwareness.emit(message);
    if (this.#online.size === 0 && this.devices.size === 0) return;
    if (!sharesLocation(core)) return;
    core
      .encryptEphemeral(encodeEphemeralContent({ kind: "awareness", document, update }), undefined)
      .then((encrypted) => link.wish({ kind: "whisper", space, sealed: encrypted }), device.onBug);
  }

  #receive({ space, document, from, update }: SpaceAwareness): void {
    const { core, awareness, id, origin } = this.#options;
    if (space !== core.tag || document !== id) return;
    const message = decode(update, (reader) => ({
      wantsStates: reader.u8() === 1,
      clients: reader.varint(),
      client: reader.varint(),
      clock: reader.varint(),
      state: reader.bytes(stateBytesMax),
    }));
    if (isMalformed(message) || message.clients !== 1) return;
    const { client, clock, wantsStates } = message;
    if (client === awareness.clientID || (this.devices.get(client) ?? from) !== from) return;
    // A new `Awareness` for the same `Y.Doc` counts from zero again.
    const isRestart = wantsStates || !awareness.states.has(client);
    if (isRestart && clock > 0) awareness.meta.delete(client);
    // Listeners may ask whose state this is.
    this.devices.set(client, from);
    try {
      applyAwarenessUpdate(awareness, update.subarray(1), origin);
    } catch (error) {
      core.device.onBug(error);
    }
    if (!awareness.states.has(client)) {
      this.devices.delete(client);
      if (from === core.replica) this.#options.onTabLeft();
    }
    if (wantsStates) this.#repeatState();
  }
}
