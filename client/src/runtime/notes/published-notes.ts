/**
 * Syncs a space's published notes, which any Yjs editor can edit in a room on the relay. The
 * catalog records which device syncs each note: its *carrier*. The leader tab runs the carriers of
 * this device's notes and reports their state to the other tabs. The carrier code is loaded on
 * demand.
 */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { Carrier } from "../bridge/carrier.ts";
import { roomOfferAddress } from "../../transport/address.ts";
import type {
  CarrierState,
  Loss,
  Publishing,
  PublishedNote,
  RoomAddress,
  RoomOffer,
} from "../api/notes.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { LeaderLink } from "../app-core/leader-link.ts";
import { Cell, sameValue } from "../../platform/observable.ts";
import type { OpenNotes } from "./open-notes.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { schedulerOf } from "../core/engine-device.ts";
import { isRoomEnded } from "../catalog/room-names.ts";
import { EndedRooms } from "./ended-rooms.ts";

/**
 * The delay before retrying after yielding to another carrier, if the catalog still assigns the
 * note to this device.
 */
const retryAfterMs = 30_000;

export interface PublishedNotesOptions {
  readonly core: SpaceCore;
  readonly link: LeaderLink;
  readonly catalog: SpaceCatalog;
  readonly notes: OpenNotes;
}

interface Carried {
  readonly address: RoomAddress;
  /**
   * Whether, since coming online, this device has caught up with the relay and checked who carries
   * the note. Until then, edits that another device wrote to the room would look deleted here, and
   * that device may have taken over.
   */
  met: "no" | "reading" | "yes";
  carrier?: Carrier;
  close(): void;
}

export class PublishedNotes implements Publishing {
  readonly carriers = new Cell<ReadonlyMap<DocumentId, CarrierState>>(new Map());
  readonly #options: PublishedNotesOptions;
  readonly #carried = new Map<DocumentId, Carried>();
  readonly #unsubscribers: readonly (() => void)[];
  readonly #ended: EndedRooms;
  #leads = false;

  constructor(options: PublishedNotesOptions) {
    this.#options = options;
    const { core, link, catalog } = options;
    const { tabs } = core.device;
    this.#ended = new EndedRooms(core, catalog);
    this.#unsubscribers = [
      core.membership.subscribe(() => this.#reconcile()),
      catalog.changed.subscribe(() => this.#reconcile()),
      // A member who becomes read-only stops carrying notes.
      core.record.subscribe(() => this.#reconcile()),
      link.status.subscribe(() => this.#reconcile()),
      tabs.on("carriers", ({ space, carriers }) => {
        if (space === core.tag && !this.#leads) this.carriers.set(carriers);
      }),
      tabs.on("settle", ({ space, note, loss }) => {
        if (space === core.tag) this.#carried.get(note)?.carrier?.settle(loss);
      }),
      tabs.on("here", () => this.#broadcastStates()),
      // A visible tab pings every second, which drives the carriers while a hidden leader's timers
      // are throttled.
      tabs.on("ping", () => {
        for (const { carrier } of this.#carried.values()) carrier?.look();
      }),
    ];
  }

  async offer(): Promise<RoomOffer> {
    const { platform, relay } = this.#options.core.device;
    try {
      const response = await platform.fetch(roomOfferAddress(relay), { method: "GET" });
      const { mode } = (await response.json()) as { readonly mode?: unknown };
      return mode === "open" || mode === "token" ? mode : "off";
    } catch {
      return "unreachable";
    }
  }

  publish(note: DocumentId, token: string | undefined): Promise<void> {
    return this.#options.catalog.publishNote(note, token);
  }

  takeOver(note: DocumentId): Promise<void> {
    return this.#options.catalog.carryNote(note);
  }

  stop(note: DocumentId): Promise<void> {
    return this.#options.catalog.unpublishNote(note);
  }

  async empty(address: RoomAddress): Promise<boolean> {
    const { device } = this.#options.core;
    const { emptyRoom } = await import("../bridge/empty-room.ts");
    return emptyRoom(address, (to) => device.platform.newSocket(to), schedulerOf(device));
  }

  settle(note: DocumentId, loss: Loss): void {
    const { device, tag: space } = this.#options.core;
    if (this.#leads) this.#carried.get(note)?.carrier?.settle(loss);
    else device.tabs.post({ kind: "settle", space, note, loss });
  }

  /** Called when this tab becomes the leader or stops being it. */
  lead(leads: boolean): void {
    this.#leads = leads;
    this.#reconcile();
    this.#broadcastStates();
  }

  close(): void {
    for (const undo of this.#unsubscribers) undo();
    this.lead(false);
  }

  /** Starts and stops carriers to match the catalog. */
  #reconcile(): void {
    const { core, link, catalog } = this.#options;
    const mine = new Map<DocumentId, PublishedNote>();
    // Most spaces publish nothing, so avoid rebuilding a tree of thousands of notes on every
    // change.
    const mayCarry = this.#leads && core.mayWrite && catalog.hasPublished;
    for (const { id, published, trashed } of mayCarry ? catalog.notes.get() : []) {
      if (published?.by === core.replica && !trashed && !isRoomEnded(core, published.address.room))
        mine.set(id, published);
    }
    if (this.#leads && core.mayWrite) this.#ended.check();
    for (const [id, carried] of this.#carried) {
      if (mine.get(id)?.address.room === carried.address.room) continue;
      this.#carried.delete(id);
      carried.close();
    }
    for (const [id, { address }] of mine) {
      if (!this.#carried.has(id)) this.#carried.set(id, this.#carry(id, address));
    }
    const space = link.status.get().spaces.get(core.tag);
    const isOnline = space?.network.kind === "connected";
    for (const carried of this.#carried.values()) {
      if (!isOnline) carried.met = "no";
      else if (space.equal && carried.met === "no") this.#confirmCarrier(carried);
      carried.carrier?.setOnline(carried.met === "yes");
    }
    this.#updateStates();
  }

  #confirmCarrier(carried: Carried): void {
    carried.met = "reading";
    void this.#options.catalog.untilCurrent().then(() => {
      if (carried.met !== "reading") return;
      carried.met = "yes";
      this.#reconcile();
    });
  }

  #carry(id: DocumentId, address: RoomAddress): Carried {
    const { core, notes } = this.#options;
    const { env, platform, onBug } = core.device;
    let isClosed = false;
    const end: (() => void)[] = [];
    const carried: Carried = {
      address,
      met: "no",
      close() {
        isClosed = true;
        for (const each of end.splice(0)) each();
      },
    };
    const begin = async (): Promise<void> => {
      const [note, { Carrier: Begun }] = await Promise.all([
        notes.carry(id),
        import("../bridge/carrier.ts"),
      ]);
      end.push(() => void note.close());
      if (isClosed) return carried.close();
      const carrier = new Begun({
        note,
        address,
        env,
        onBug,
        scheduler: schedulerOf(core.device),
        newSocket: (to) => platform.newSocket(to),
      });
      carried.carrier = carrier;
      core.device.troubles.storage(`publishing ${id}`, undefined);
      end.unshift(
        carrier.state.subscribe(() => {
          if (carrier.state.get().kind === "left") this.#tryAgain(id, carried);
          this.#updateStates();
        }),
        () => carrier.close(),
      );
      this.#reconcile();
    };
    begin().catch((error: unknown) => {
      core.device.troubles.storage(`publishing ${id}`, error);
      this.#tryAgain(id, carried);
    });
    return carried;
  }

  #tryAgain(id: DocumentId, carried: Carried): void {
    schedulerOf(this.#options.core.device).after(retryAfterMs, () => {
      if (this.#carried.get(id) !== carried) return;
      this.#carried.delete(id);
      carried.close();
      this.#reconcile();
    });
  }

  #updateStates(): void {
    if (!this.#leads) return;
    const states = [...this.#carried].map(
      ([id, { carrier }]) => [id, carrier?.state.get() ?? { kind: "connecting" }] as const,
    );
    const carriers = new Map<DocumentId, CarrierState>(states);
    if (sameValue(carriers, this.carriers.get())) return;
    this.carriers.set(carriers);
    this.#broadcastStates();
  }

  #broadcastStates(): void {
    if (!this.#leads) return;
    const { device, tag } = this.#options.core;
    device.tabs.post({ kind: "carriers", space: tag, carriers: this.carriers.get() });
  }
}
