/** Runs the bridges of the published notes that this device syncs, while its tab is the leader. */
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { BridgeState, Loss, PublishedNote, RoomAddress } from "./api.ts";
import { announceLosses } from "./announce-losses.ts";
import { Bridge } from "../bridge/bridge.ts";
import { isRoomEnded } from "../catalog/room-names.ts";
import type { Recorded } from "../../model/suggestions/record-losses.ts";
import { EndedRooms } from "./ended-rooms.ts";
import { derived } from "../../platform/observable.ts";
import { watchRemovedColumns } from "../api/removed-columns.ts";
import type { Space } from "../../engine/space.ts";

/**
 * The delay before retrying after yielding to another bridge, if the catalog still assigns the
 * note to this device.
 */
const retryAfterMs = 30_000;

interface Carried {
  readonly address: RoomAddress;
  /**
   * Whether, since coming online, this device has caught up with the relay and checked who carries
   * the note. Until then, edits that another device wrote to the room would look deleted here, and
   * that device may have taken over.
   */
  met: "no" | "reading" | "yes";
  bridge?: Bridge;
  close(): void;
}

type OnStates = (states: ReadonlyMap<DocumentId, BridgeState>) => void;

export class NoteBridges {
  readonly #space: Space;
  readonly #onStates: OnStates;
  readonly #carried = new Map<DocumentId, Carried>();
  readonly #ended: EndedRooms;
  readonly #unsubscribers: readonly (() => void)[];
  #isClosed = false;

  constructor(space: Space, onStates: OnStates) {
    this.#space = space;
    this.#onStates = onStates;
    const { core, link, catalog } = space;
    const { tabs } = core.device;
    this.#ended = new EndedRooms(core, catalog);
    this.#unsubscribers = [
      core.membership.subscribe(() => this.#reconcile()),
      catalog.changed.subscribe(() => this.#reconcile()),
      // A member who becomes read-only stops carrying notes.
      core.record.subscribe(() => this.#reconcile()),
      link.status.subscribe(() => this.#reconcile()),
      tabs.on("settle", ({ space: tag, note, loss }) => {
        if (tag === core.tag) this.settle(note, loss);
      }),
      // A visible tab pings every second, which drives the bridges while a hidden leader's timers
      // are throttled.
      tabs.on("ping", () => {
        for (const { bridge } of this.#carried.values()) bridge?.look();
      }),
    ];
    this.#reconcile();
  }

  settle(note: DocumentId, loss: Loss): void {
    this.#carried.get(note)?.bridge?.settle(loss);
  }

  close(): void {
    this.#isClosed = true;
    for (const undo of this.#unsubscribers) undo();
    this.#ended.close();
    for (const carried of this.#carried.values()) carried.close();
    this.#carried.clear();
  }

  /** Starts and stops bridges to match the catalog. */
  #reconcile(): void {
    if (this.#isClosed) return;
    const { core, link, catalog } = this.#space;
    const mine = new Map<DocumentId, PublishedNote>();
    // Most spaces publish nothing, so avoid rebuilding a tree of thousands of notes on every
    // change.
    const mayCarry = core.mayWrite && catalog.hasPublished;
    for (const { id, published, trashed } of mayCarry ? catalog.notes.get() : []) {
      if (published?.by === core.replica && !trashed && !isRoomEnded(core, published.address.room))
        mine.set(id, published);
    }
    if (core.mayWrite) this.#ended.check();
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
      else if (space.equal && carried.met === "no") this.#confirmBridge(carried);
      carried.bridge?.setOnline(carried.met === "yes");
    }
    this.#updateStates();
  }

  #confirmBridge(carried: Carried): void {
    carried.met = "reading";
    void this.#space.catalog.untilCurrent().then(() => {
      if (carried.met !== "reading") return;
      carried.met = "yes";
      this.#reconcile();
    });
  }

  #carry(id: DocumentId, address: RoomAddress): Carried {
    const { core, notes, catalog } = this.#space;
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
      const note = await notes.loaded.carry(id, { despiteLock: true });
      end.push(() => void note.close());
      const { removed, stop } = await watchRemovedColumns(this.#space, id);
      end.push(stop);
      if (isClosed) return carried.close();
      const announce = async (suggestions: readonly Recorded[]): Promise<void> => {
        // This device's own typing must be in the log, to be attributed.
        await note.commit?.();
        if (!isClosed) await announceLosses(core, { id, doc: note.doc }, suggestions);
      };
      const bridge = new Bridge({
        note,
        isLocked: derived([catalog.tree], (tree) => tree.is("locked", id)),
        removed,
        address,
        env,
        onBug,
        onSuggested: (suggestions) =>
          void core.device.troubles.attempt(`suggesting ${id}`, announce(suggestions)),
        scheduler: core.device.scheduler,
        newSocket: (to) => platform.newSocket(to),
      });
      carried.bridge = bridge;
      core.device.troubles.storage(`publishing ${id}`, undefined);
      end.unshift(
        bridge.state.subscribe(() => {
          if (bridge.state.get().kind === "left") this.#tryAgain(id, carried);
          this.#updateStates();
        }),
        () => bridge.close(),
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
    this.#space.core.device.scheduler.after(retryAfterMs, () => {
      if (this.#carried.get(id) !== carried) return;
      this.#carried.delete(id);
      carried.close();
      this.#reconcile();
    });
  }

  #updateStates(): void {
    if (this.#isClosed) return;
    const states = [...this.#carried].map(
      ([id, { bridge }]) => [id, bridge?.state.get() ?? { kind: "connecting" }] as const,
    );
    this.#onStates(new Map<DocumentId, BridgeState>(states));
  }
}
