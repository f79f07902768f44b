/** Holds a tab's call state, and loads the code of calls with the first signal or command. */
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { CaptureState } from "../../platform/call-port.ts";
import { Cell, Events, type Observable } from "../../platform/observable.ts";
import type { CallEnd, Calls, CurrentCall, LiveCall } from "./api.ts";
import type { Device } from "../app-core/device.ts";
import type { OpenSpace } from "../app-core/open-space.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import type { EngineLink } from "../../engine/core/engine-link.ts";
import type { NetworkSettings } from "../../engine/core/network-settings.ts";
import type { PersonalSettings } from "../../engine/core/settings.ts";
import type { CallService } from "./call-service.ts";
import { unfinishedRecordKeys } from "./record-keys.ts";

/** Changing spaces replaces the view within this time. */
const unseenMsMax = 2_000;

export interface CallTab {
  readonly device: Device;
  readonly link: EngineLink;
  readonly network: NetworkSettings;
  readonly held: {
    readonly all: Observable<readonly OpenSpace[]>;
    readonly personal: Observable<PersonalSettings | undefined>;
    readonly whole: Promise<void>;
    space(tag: SpaceTag): OpenSpace | undefined;
  };
}

/** The leader passes signals to every tab, because any of them can ring or be in the call. */
export function shareCallSignal(core: SpaceCore, from: ReplicaId, code: Uint8Array): void {
  core.device.tabs.post({ kind: "call", space: core.tag, from, code });
  core.onCall.emit({ from, code });
}

export class TabCalls implements Calls {
  readonly live = new Cell<readonly LiveCall[]>([]);
  readonly current = new Cell<CurrentCall | undefined>(undefined);
  readonly capture = new Cell<CaptureState | undefined>(undefined);
  readonly speaking = new Cell<readonly string[]>([]);
  readonly onEnded = new Events<CallEnd>();
  readonly onCameraLimit = new Events<void>();
  readonly tab: CallTab;
  readonly lock: { postpone(): void };
  readonly #stops: readonly (() => void)[];
  #stopWatching: readonly (() => void)[] = [];
  #service: CallService | undefined;
  #views = 0;
  #isClosed = false;

  constructor(tab: CallTab, lock: { postpone(): void }) {
    const { device, held } = tab;
    this.tab = tab;
    this.lock = lock;
    this.#stops = [
      device.tabs.on("call", ({ space, from, code }) => this.#receive(space, from, code)),
      held.all.subscribe(() => this.#watch()),
    ];
    this.#watch();
    if (unfinishedRecordKeys(device).length > 0) this.#use((service) => service.finishRecords());
  }

  async controls(): Promise<CallService> {
    if (this.#service !== undefined) return this.#service;
    const [{ CallService: Service }, newMedia] = await Promise.all([
      import("./call-service.ts"),
      this.tab.device.platform.loadCallMedia?.(),
    ]);
    if (this.#isClosed) throw new Error("the tab is closed");
    return (this.#service ??= new Service(this, newMedia));
  }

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
    for (const stop of [...this.#stops, ...this.#stopWatching]) stop();
    this.#service?.close();
  }

  #watch(): void {
    for (const stop of this.#stopWatching) stop();
    this.#stopWatching = this.tab.held.all
      .get()
      .map(({ tag, core }) => core.onCall.on(({ from, code }) => this.#receive(tag, from, code)));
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
