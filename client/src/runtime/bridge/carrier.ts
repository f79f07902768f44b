/**
 * Carries one published note: the tab that leads on the device that publishes keeps the note and its room on
 * the relay equal for as long as this is open. The network is y-websocket's own provider, what to write is
 * the bridge's.
 *
 *                 others in the room?  no
 *   connecting ──────────────────────────────▶ carrying ◀─┐
 *       ▲   │  yes: says so there, and lets them hear it  │
 *       │   └──────────────▶ taking over ─────────────────┘
 *       └── connection lost ── from all of these
 *
 *   carrying ── so much is gone from the room that a person must say what is meant ──▶ asking
 *   any of them ── another device took over, or the copy was emptied ──▶ left
 *               ── refused by the relay for good ──▶ refused
 *
 * Only one carrier may write: what two of them copy is there twice. So each writes its own mark into the room
 * and stops at once when it sees another's.
 */
import type { WebsocketProvider } from "y-websocket";
import type * as Y from "yjs";
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { newDocument } from "@skein/shared/crdt/engine/yjs-document.ts";
import type { Env } from "@skein/shared/env.ts";
import type { CarrierState, Loss, RoomAddress } from "../api/notes.ts";
import { Cell, type Observable } from "../../platform/observable.ts";
import { Bridge, bridgeOrigin } from "./bridge.ts";
import { bridgesOf, carrierKey, connectRoom, nobody } from "./room.ts";
import { roomSocket } from "./room-socket.ts";

/** A note as the carrier has it open. */
export interface CarriedNote {
  readonly doc: Y.Doc;
  readonly fragment: string;
  /** A newer version wrote in it, which this one would not understand. */
  readonly readOnly: Observable<boolean>;
  /** Somebody composes a word in it here, which what others write would spoil. */
  isHeld(): boolean;
  /** Resolves when all that stands in it by now is stored elsewhere, too. */
  untilSafe(): Promise<void>;
}

export interface CarrierOptions {
  readonly note: CarriedNote;
  readonly address: RoomAddress;
  readonly env: Env;
  readonly newSocket: (address: string) => WebSocket;
  readonly onBug: (error: unknown) => void;
}

/** Keystrokes on either side are carried together, so often at most. */
const joinEveryMs = 250;
/** In which another carrier hears that it is no longer the one, and what it wrote last arrives. */
const takeOverMs = 2_000;

/** Of the relay, for an editor that does not show its token. */
const deniedCode = 4401;

export class Carrier {
  readonly state = new Cell<CarrierState>({ kind: "connecting" });
  readonly #options: CarrierOptions;
  readonly #room = newDocument();
  readonly #bridge: Bridge;
  readonly #provider: WebsocketProvider;
  readonly #mark: string;
  readonly #bridges: Y.Map<unknown>;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #due: { readonly atMs: number; readonly task: () => void } | undefined;
  #restedAtMs = 0;
  #closed = false;

  constructor(options: CarrierOptions) {
    const { note, address, env, newSocket } = options;
    this.#options = options;
    this.#mark = toHex(env.random.bytes(8));
    this.#bridges = bridgesOf(this.#room);
    this.#bridge = new Bridge(note.doc.getXmlFragment(note.fragment), this.#room);
    this.#provider = connectRoom(address, this.#room, (to) =>
      roomSocket(to, {
        newSocket,
        onUpdate: (update) => this.#bridge.hear(update),
        untilSafe: () => note.untilSafe(),
      }),
    );
    // For the lists of people that other editors show.
    this.#provider.awareness.setLocalStateField("user", { name: "Skein", color: "#00605c" });
    this.#provider.on("sync", (synced) => (synced ? this.#enter() : this.#lose()));
    this.#provider.on("closed", ({ code }) =>
      this.#end({ kind: "refused", reason: code === deniedCode ? "token" : "relay" }),
    );
    this.#bridges.observe(() => this.#heed());
    note.doc.on("afterTransaction", this.#onNote);
    this.#room.on("afterTransaction", this.#onRoom);
  }

  /** The relay can be reached, or not: the space's own connection knows first. */
  setOnline(online: boolean): void {
    const { kind } = this.state.get();
    const isOver = this.#closed || kind === "left" || kind === "emptied" || kind === "refused";
    if (isOver || online === this.#provider.shouldConnect) return;
    if (online) this.#provider.connect();
    else this.#provider.disconnect();
  }

  /** Does what is due, though the browser may have put the timers of this tab to sleep. */
  look(): void {
    if (this.#due !== undefined && this.#options.env.clock.now() >= this.#due.atMs) this.#run();
  }

  /** A person has said what is meant by what is gone from the room. */
  settle(loss: Loss): void {
    if (this.state.get().kind !== "asking") return;
    this.#bridge.settle(loss);
    this.#carry();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#rest();
    this.#options.note.doc.off("afterTransaction", this.#onNote);
    this.#provider.destroy();
    this.#bridge.close();
    this.#room.destroy();
  }

  readonly #onNote = ({ origin }: Y.Transaction): void => {
    if (origin !== bridgeOrigin) this.#joinSoon();
  };
  readonly #onRoom = ({ local }: Y.Transaction): void => {
    if (!local) this.#joinSoon();
  };

  /** The document is now what the relay has. */
  #enter(): void {
    const carrier = this.#bridges.get(carrierKey);
    if (carrier === nobody) return this.#end({ kind: "emptied" });
    if (carrier === this.#mark) return this.#carry();
    this.#bridges.set(carrierKey, this.#mark);
    if (carrier === undefined) return this.#carry();
    this.state.set({ kind: "taking over" });
    this.#after(takeOverMs, () => this.#carry());
  }

  #carry(): void {
    this.state.set({ kind: "carrying" });
    this.#joinSoon();
  }

  #lose(): void {
    this.#rest();
    if (isIn(this.state.get())) this.state.set({ kind: "connecting" });
  }

  /** Another carrier may have left its mark. */
  #heed(): void {
    const carrier = this.#bridges.get(carrierKey);
    if (carrier === this.#mark || !isIn(this.state.get())) return;
    this.#end({ kind: carrier === nobody ? "emptied" : "left" });
  }

  #end(state: CarrierState): void {
    this.#rest();
    this.state.set(state);
    this.#provider.disconnect();
  }

  #joinSoon(): void {
    if (this.#due === undefined && this.state.get().kind === "carrying") {
      this.#after(this.#restedAtMs - this.#options.env.clock.now(), () => this.#join());
    }
  }

  #join(): void {
    const { env, note, onBug } = this.#options;
    if (note.readOnly.get()) return this.#end({ kind: "refused", reason: "newer version" });
    if (note.isHeld()) return this.#after(joinEveryMs, () => this.#join());
    const atMs = env.clock.now();
    try {
      const outcome = this.#bridge.join();
      if (outcome === "great loss") this.state.set({ kind: "asking" });
      if (outcome === "too large") this.#end({ kind: "refused", reason: "too large" });
    } catch (error) {
      onBug(error);
      this.#end({ kind: "refused", reason: "bug" });
    }
    // Long notes take longer, and the page is for people first.
    this.#restedAtMs = env.clock.now() + joinEveryMs + 4 * (env.clock.now() - atMs);
  }

  #after(waitMs: number, task: () => void): void {
    this.#rest();
    this.#due = { atMs: this.#options.env.clock.now() + waitMs, task };
    // At once, but behind the change that asks for it.
    if (waitMs <= 0) queueMicrotask(() => this.look());
    else this.#timer = setTimeout(() => this.#run(), waitMs);
  }

  #run(): void {
    const { task } = this.#due ?? {};
    this.#rest();
    task?.();
  }

  #rest(): void {
    clearTimeout(this.#timer);
    this.#due = undefined;
  }
}

/** Whether it is in the room, and would hear of another carrier. */
const isIn = ({ kind }: CarrierState): boolean =>
  kind === "carrying" || kind === "taking over" || kind === "asking";
