/**
 * Syncs a space's published notes, which any Yjs editor can edit in a room on the relay. The
 * catalog records which device syncs each note: its *bridge*. The leader tab runs the bridges of
 * this device's notes and reports their state to the other tabs. The bridge code is loaded on
 * demand.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import { roomOfferAddress } from "../../transport/address.ts";
import type { BridgeState, Loss, RoomAddress, RoomOffer } from "./api.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import { readerEndings } from "../../engine/core/reader-endings.ts";
import type { NoteBridges } from "./note-bridges.ts";
import { stopPublishing } from "./stop-publishing.ts";
import type { Space } from "../../engine/space.ts";

export class PublishedNotes {
  /** The state of each note that this device is the bridge of. */
  readonly bridges = new Cell<ReadonlyMap<DocumentId, BridgeState>>(new Map());
  readonly #space: Space;
  readonly #unsubscribers: readonly (() => void)[];
  #running: NoteBridges | undefined;
  #isLoading = false;
  #leads = false;

  constructor(space: Space) {
    this.#space = space;
    const { core, link, catalog } = space;
    const { tabs } = core.device;
    this.#unsubscribers = [
      catalog.changed.subscribe(() => this.#startIfNeeded()),
      core.membership.subscribe(() => this.#startIfNeeded()),
      link.status.subscribe(() => this.#startIfNeeded()),
      tabs.on("carriers", ({ space: tag, carriers: bridges }) => {
        if (tag === core.tag && !this.#leads) this.bridges.set(bridges);
      }),
      tabs.on("here", () => this.#broadcastStates()),
    ];
  }

  /** Queries the relay on every call. */
  async offer(): Promise<RoomOffer> {
    const { platform, relay } = this.#space.core.device;
    try {
      const response = await platform.fetch(roomOfferAddress(relay), { method: "GET" });
      const { mode } = (await response.json()) as { readonly mode?: unknown };
      return mode === "open" || mode === "token" ? mode : "off";
    } catch {
      return "unreachable";
    }
  }

  /** Publishes a note, with this device as its bridge. Pass `token` if the relay requires one. */
  publish(note: DocumentId, token: string | undefined): Promise<void> {
    return this.#space.catalog.publishNote(note, token);
  }

  /** Makes this device the bridge in place of another. */
  takeOver(note: DocumentId): Promise<void> {
    return this.#space.catalog.carryNote(note);
  }

  /** Stops publishing. This device empties the copy once it reaches the relay. */
  stop(note: DocumentId): Promise<void> {
    return stopPublishing(this.#space.core, this.#space.catalog, note);
  }

  /** Empties the relay's copy of an unpublished note. False if the relay is unreachable. */
  async empty(address: RoomAddress): Promise<boolean> {
    const { device } = this.#space.core;
    const { emptyRoom } = await import("../bridge/empty-room.ts");
    return emptyRoom(address, (to) => device.platform.newSocket(to), device.scheduler);
  }

  /** Resolves the `asking` state. */
  settle(note: DocumentId, loss: Loss): void {
    const { device, tag: space } = this.#space.core;
    if (this.#leads) this.#running?.settle(note, loss);
    else device.tabs.post({ kind: "settle", space, note, loss });
  }

  /** Called when this tab becomes the leader or stops being it. */
  lead(leads: boolean): void {
    this.#leads = leads;
    if (!leads) {
      this.#running?.close();
      this.#running = undefined;
    } else if (this.#running === undefined) this.#setStates(new Map());
    this.#startIfNeeded();
    this.#broadcastStates();
  }

  close(): void {
    for (const undo of this.#unsubscribers) undo();
    this.lead(false);
  }

  #startIfNeeded(): void {
    const { core, catalog } = this.#space;
    if (!this.#leads || this.#running || this.#isLoading) return;
    if (!catalog.hasPublished && readerEndings(core).length === 0) return;
    const start = async (): Promise<void> => {
      const { NoteBridges } = await import("./note-bridges.ts");
      // Until the members are known, an ended room looks current.
      await core.ready;
      if (this.#leads)
        this.#running = new NoteBridges(this.#space, (states) => this.#setStates(states));
    };
    const finish = (error?: unknown): void => {
      core.device.troubles.storage(`publishing ${core.tag}`, error);
      this.#isLoading = false;
    };
    this.#isLoading = true;
    start().then(finish, finish);
  }

  #setStates(bridges: ReadonlyMap<DocumentId, BridgeState>): void {
    if (sameValue(bridges, this.bridges.get())) return;
    this.bridges.set(bridges);
    this.#broadcastStates();
  }

  #broadcastStates(): void {
    if (!this.#leads) return;
    const { device, tag } = this.#space.core;
    device.tabs.post({ kind: "carriers", space: tag, carriers: this.bridges.get() });
  }
}
