/**
 * Syncs one published note with its public room on the relay. It runs in the leader tab of the
 * publishing device, called the bridge. The y-websocket provider handles the network, and `RoomMerger`
 * merges the content.
 *
 *                 earlier bridge?  no
 *   connecting ──────────────────────────────▶ carrying ◀─┐
 *       ▲   │  yes: writes its mark, and waits            │
 *       │   └──────────────▶ taking over ─────────────────┘
 *       └── connection lost ── from all of these
 *
 *   carrying ── so much is missing from the room that the user must decide ──▶ asking
 *   any state ── another device took over ──▶ left
 *             ── the copy was emptied ──▶ emptied
 *             ── permanently refused ──▶ refused
 *
 * Only one bridge may write, or content would be duplicated. So each writes a random mark into the
 * room, and stops as soon as it sees another's.
 */
import type { WebsocketProvider } from "y-websocket";
import type * as Y from "yjs";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { Env } from "@skein/shared/env.ts";
import type { Recorded } from "../../model/suggestions/record-losses.ts";
import type { RemovedColumns } from "../../model/lists/hidden-cells.ts";
import type { BridgeState, Loss, RoomAddress } from "../notes/api.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import { RoomMerger, bridgeOrigin } from "./room-merger.ts";
import { bridgesOf, bridgeKey, connectRoom, noBridge } from "./room.ts";
import { roomSocket } from "./room-socket.ts";
import { Scheduler, type Timer } from "../../platform/scheduler.ts";

/** The bridge's handle on the open note. */
export interface BridgedNote {
  readonly doc: Y.Doc;
  readonly fragment: string;
  /** True if a newer version of the app wrote content that this one does not support. */
  readonly readOnly: Observable<boolean>;
  /** True during IME composition, which remote changes would disrupt. */
  isHeld(): boolean;
  /** Resolves when the note's current content is also stored on a relay or peer. */
  untilSafe(): Promise<void>;
}

export interface BridgeOptions {
  readonly note: BridgedNote;
  readonly isLocked?: Observable<boolean>;
  /** The columns that were removed from the note's list. Their values are not published. */
  readonly removed?: Observable<RemovedColumns>;
  readonly address: RoomAddress;
  readonly env: Env;
  readonly newSocket: (address: string) => WebSocket;
  /** Called with the suggestions that a merge has recorded in the note. */
  readonly onSuggested?: (suggestions: readonly Recorded[]) => void;
  readonly onBug: (error: unknown) => void;
  readonly scheduler?: Scheduler;
}

/** The minimum interval between merges, which batches keystrokes from both sides. */
const mergeIntervalMs = 250;
/** The time for the previous bridge to notice the takeover, and for its last writes to arrive. */
const takeOverMs = 2_000;

/** The relay's close code for a missing or wrong token. */
const deniedCode = 4401;

export class Bridge {
  readonly state = new Cell<BridgeState>({ kind: "connecting" });
  readonly #options: BridgeOptions;
  readonly #room = newDocument();
  readonly #merger: RoomMerger;
  readonly #provider: WebsocketProvider;
  readonly #mark: string;
  readonly #bridges: Y.Map<unknown>;
  readonly #timer: Timer;
  readonly #unsubscribers: readonly ((() => void) | undefined)[];
  #due: { readonly atMs: number; readonly task: () => void } | undefined;
  #nextMergeAtMs = 0;
  #closed = false;

  constructor(options: BridgeOptions) {
    const {
      note,
      isLocked,
      removed,
      address,
      env,
      newSocket,
      scheduler = new Scheduler(),
    } = options;
    this.#options = options;
    this.#timer = scheduler.timer();
    this.#mark = toHex(env.random.bytes(8));
    this.#bridges = bridgesOf(this.#room);
    this.#merger = new RoomMerger(note.doc, this.#room, {
      isLocked: () => isLocked?.get() === true,
      removed: () => removed?.get() ?? [],
      nowMs: () => env.clock.now(),
      onSuggested: (suggestions) => options.onSuggested?.(suggestions),
    });
    this.#unsubscribers = [isLocked, removed].map((each) =>
      each?.subscribe(() => this.#mergeSoon()),
    );
    this.#provider = connectRoom(address, this.#room, (to) =>
      roomSocket(to, {
        newSocket,
        onUpdate: (update) => this.#merger.hear(update),
        untilSafe: () => note.untilSafe(),
        scheduler,
      }),
    );
    // Shown in other editors' lists of participants.
    this.#provider.awareness.setLocalStateField("user", { name: "Skein", color: "#00605c" });
    this.#provider.on("sync", (synced) => (synced ? this.#onSynced() : this.#onDisconnected()));
    this.#provider.on("closed", ({ code }) =>
      this.#end({ kind: "refused", reason: code === deniedCode ? "token" : "relay" }),
    );
    this.#bridges.observe(() => this.#checkBridgeMark());
    note.doc.on("afterTransaction", this.#onNote);
    this.#room.on("afterTransaction", this.#onRoom);
  }

  /** Follows the space's own connection, which learns first whether the relay is reachable. */
  setOnline(online: boolean): void {
    const { kind } = this.state.get();
    const isOver = this.#closed || kind === "left" || kind === "emptied" || kind === "refused";
    if (isOver || online === this.#provider.shouldConnect) return;
    if (online) this.#provider.connect();
    else this.#provider.disconnect();
  }

  /** Runs the scheduled task if it is due, in case the browser has throttled this tab's timers. */
  look(): void {
    if (this.#due !== undefined && this.#options.env.clock.now() >= this.#due.atMs) this.#run();
  }

  /** Applies the user's decision about content that is missing from the room. */
  settle(loss: Loss): void {
    if (this.state.get().kind !== "asking") return;
    this.#merger.settle(loss);
    this.#carry();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#cancelScheduled();
    this.#options.note.doc.off("afterTransaction", this.#onNote);
    for (const stop of this.#unsubscribers) stop?.();
    this.#provider.destroy();
    this.#merger.close();
    this.#room.destroy();
  }

  readonly #onNote = ({ origin }: Y.Transaction): void => {
    if (origin !== bridgeOrigin) this.#mergeSoon();
  };
  readonly #onRoom = ({ local }: Y.Transaction): void => {
    if (!local) this.#mergeSoon();
  };

  /** Called when the room's document is in sync with the relay. */
  #onSynced(): void {
    const bridge = this.#bridges.get(bridgeKey);
    if (bridge === noBridge) return this.#end({ kind: "emptied" });
    if (bridge === this.#mark) return this.#carry();
    this.#bridges.set(bridgeKey, this.#mark);
    if (bridge === undefined) return this.#carry();
    this.state.set({ kind: "taking over" });
    this.#schedule(takeOverMs, () => this.#carry());
  }

  #carry(): void {
    this.state.set({ kind: "carrying" });
    this.#mergeSoon();
  }

  #onDisconnected(): void {
    this.#cancelScheduled();
    if (isInRoom(this.state.get())) this.state.set({ kind: "connecting" });
  }

  /** Stops if another bridge has replaced this one's mark. */
  #checkBridgeMark(): void {
    const bridge = this.#bridges.get(bridgeKey);
    if (bridge === this.#mark || !isInRoom(this.state.get())) return;
    this.#end({ kind: bridge === noBridge ? "emptied" : "left" });
  }

  #end(state: BridgeState): void {
    this.#cancelScheduled();
    this.state.set(state);
    this.#provider.disconnect();
  }

  #mergeSoon(): void {
    if (this.#due === undefined && this.state.get().kind === "carrying") {
      this.#schedule(this.#nextMergeAtMs - this.#options.env.clock.now(), () => this.#merge());
    }
  }

  #merge(): void {
    const { env, note, onBug } = this.#options;
    if (note.readOnly.get()) return this.#end({ kind: "refused", reason: "newer version" });
    if (note.isHeld()) return this.#schedule(mergeIntervalMs, () => this.#merge());
    const atMs = env.clock.now();
    try {
      const outcome = this.#merger.join();
      if (outcome === "great loss") this.state.set({ kind: "asking" });
      if (outcome === "too large") this.#end({ kind: "refused", reason: "too large" });
    } catch (error) {
      onBug(error);
      this.#end({ kind: "refused", reason: "bug" });
    }
    // Slow merges are spaced further apart, to keep the page responsive.
    this.#nextMergeAtMs = env.clock.now() + mergeIntervalMs + 4 * (env.clock.now() - atMs);
  }

  #schedule(waitMs: number, task: () => void): void {
    this.#cancelScheduled();
    this.#due = { atMs: this.#options.env.clock.now() + waitMs, task };
    // Run immediately, but after the transaction that triggered it.
    if (waitMs <= 0) queueMicrotask(() => this.look());
    else this.#timer.start(waitMs, () => this.#run());
  }

  #run(): void {
    const { task } = this.#due ?? {};
    this.#cancelScheduled();
    task?.();
  }

  #cancelScheduled(): void {
    this.#timer.cancel();
    this.#due = undefined;
  }
}

/** Whether the bridge is connected to the room, and would see another bridge's mark. */
const isInRoom = ({ kind }: BridgeState): boolean =>
  kind === "carrying" || kind === "taking over" || kind === "asking";
