/** Holds a tab's call state, and loads the code of calls with the first signal or command. */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CaptureState } from "../../platform/call-port.ts";
import { Cell, Events } from "../../platform/observable.ts";
import type { CallEnd, CurrentCall, LiveCall } from "./api.ts";
import type { Engine } from "../../engine/engine.ts";
import type { CallService } from "./call-service.ts";
import { unfinishedRecordKeys } from "./record-keys.ts";

/** Changing spaces replaces the view within this time. */
const unseenMsMax = 2_000;

export class TabCalls {
  readonly live = new Cell<readonly LiveCall[]>([]);
  readonly current = new Cell<CurrentCall | undefined>(undefined);
  /** The user's own media in the current call. */
  readonly capture = new Cell<CaptureState | undefined>(undefined);
  /** The keys of the participants who are speaking. */
  readonly speaking = new Cell<readonly string[]>([]);
  /** Fires when the current call ends or cannot begin. */
  readonly onEnded = new Events<CallEnd>();
  /** Fires when the user's video stays off, because too many others send theirs. */
  readonly onCameraLimit = new Events<void>();
  readonly tab: Engine;
  readonly #stops: readonly (() => void)[];
  #service: CallService | undefined;
  #views = 0;
  #isClosed = false;

  constructor(tab: Engine) {
    const { device, onCallSignal } = tab;
    this.tab = tab;
    this.#stops = [
      device.tabs.on("call", ({ space, from, code }) => this.#receive(space, from, code)),
      onCallSignal.on(({ space, from, code }) => this.#receive(space, from, code)),
    ];
    if (unfinishedRecordKeys(device).length > 0) this.#use((service) => service.finishRecords());
  }

  /** Loads the code of calls. */
  async controls(): Promise<CallService> {
    if (this.#service !== undefined) return this.#service;
    const [{ CallService: Service }, newMedia] = await Promise.all([
      import("./call-service.ts"),
      this.tab.device.platform.loadCallMedia?.(),
    ]);
    if (this.#isClosed) throw new Error("the tab is closed");
    return (this.#service ??= new Service(this, newMedia));
  }

  /**
   * Call this while a view can show the current call, and the result when it no longer does. A call
   * that loses its last view ends, so that the microphone is never on unseen.
   */
  show(): () => void {
    this.#views++;
    return () => {
      this.#views--;
      this.tab.device.scheduler.after(unseenMsMax, () => {
        if (this.#views === 0) this.#service?.hangUp();
      });
    };
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stops) stop();
    this.#service?.close();
  }

  #receive(space: SpaceTag, from: ReplicaId, code: Uint8Array): void {
    this.#use((service) => service.receive(space, from, code));
  }

  #use(action: (service: CallService) => Promise<void> | void): void {
    // If the code cannot be loaded, the next signal or page tries again.
    this.controls()
      .then(action, () => {})
      .catch(this.tab.device.onBug);
  }
}
