/** Plays the lab (the sync simulator) by animation frame, with pause, single step and speed. */
import { Cell, derived } from "../platform/observable.ts";
import { type LabState, LabView } from "./lab-state.ts";
import { type LabPlatform, LabWorld } from "./lab-world.ts";
import type { Action, Scenario } from "./scenario.ts";
import { newSettled } from "./settled.ts";

/** The simulation's time budget per animation frame. A simulation that needs more runs slower. */
const workMs = 10;
/**
 * If frames are further apart than `lateMs`, usually on a busy machine, the simulation gets half of
 * the time, up to `workMsMax`. Otherwise it would almost stop.
 */
const lateMs = 50;
const workMsMax = 100;
/** The most lag that is caught up, so that a long-hidden tab does not fast-forward. */
const lagMsMax = 120;
/** The redraw interval. It grows if drawing takes more than `showShare` of the time. */
const showEveryMs = 120;
const showShare = 0.2;
/** Time advances in slices of this length, with a convergence check after each. */
const sliceMs = 16;
/** How long a single step waits in simulated time for a frame to arrive. */
const stepMsMax = 5_000;

export class LabRun {
  /** Undefined until the simulation has started. */
  readonly state = new Cell<LabState | undefined>(undefined);
  readonly hasBegun = derived([this.state], (state) => state !== undefined);
  readonly isPlaying = new Cell(true);
  readonly speed: Cell<number>;
  /** The error that stopped the simulation or prevented its start. */
  readonly trouble = new Cell<Error | undefined>(undefined);
  #world: LabWorld | undefined;
  #view: LabView | undefined;
  #isBusy = false;
  #isClosed = false;
  #lastFrameAtMs: number | undefined;
  #lagMs = 0;
  #workMs = workMs;
  #shownAtMs = 0;
  #showTakesMs = 0;
  readonly #nextTurn = newSettled();

  constructor(scenario: Scenario, speed: number, platform: LabPlatform) {
    this.speed = new Cell(speed);
    void LabWorld.begin(scenario, platform).then(
      (world) => {
        if (this.#isClosed) return world.close();
        this.#world = world;
        this.#view = new LabView(world);
        this.#show();
      },
      (error: Error) => this.trouble.set(error),
    );
  }

  /** The current state. Throws before the simulation has started. */
  get shown(): LabState {
    const state = this.state.get();
    if (state === undefined) throw new Error("the simulation has not started yet");
    return state;
  }

  get world(): LabWorld | undefined {
    return this.#world;
  }

  /** The scenario including the user's actions so far, for a replay link. */
  get scenario(): Scenario | undefined {
    return this.#world && { ...this.#world.scenario, steps: this.#world.steps };
  }

  do(action: Action): void {
    const world = this.#world;
    if (world === undefined) return;
    world.do(action);
    // While paused, advance just enough to perform the action.
    if (!this.isPlaying.get()) this.#advance(2);
  }

  /** Pauses, and advances until the next network frame arrives. */
  step(): void {
    this.isPlaying.set(false);
    this.#advance(stepMsMax, true);
  }

  /** Called on every animation frame. */
  turn(nowMs: number): void {
    const elapsedMs = nowMs - (this.#lastFrameAtMs ?? nowMs);
    this.#lastFrameAtMs = nowMs;
    this.#workMs = elapsedMs > lateMs ? Math.min(workMsMax, elapsedMs / 2) : workMs;
    if (this.isPlaying.get()) {
      this.#lagMs = Math.min(lagMsMax, this.#lagMs + elapsedMs);
      this.#advance(this.#lagMs * this.speed.get());
    }
    if (nowMs - this.#shownAtMs < Math.max(showEveryMs, this.#showTakesMs / showShare)) return;
    this.#shownAtMs = nowMs;
    if (this.isPlaying.get()) this.#show();
  }

  close(): void {
    this.#isClosed = true;
    this.#world?.close();
  }

  #advance(forMs: number, untilArrival = false): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#simulate(forMs, untilArrival).then(
      () => {
        this.#isBusy = false;
        if (!this.isPlaying.get()) this.#show();
      },
      (error: Error) => this.trouble.set(error),
    );
  }

  async #simulate(forMs: number, untilArrival: boolean): Promise<void> {
    const [world, view] = [this.#world, this.#view];
    if (world === undefined || view === undefined) return;
    const beganMs = world.nowMs;
    const untilMs = beganMs + forMs;
    const { arrived } = world.ground;
    const slice = untilArrival ? 1 : sliceMs * this.speed.get();
    const beganAt = performance.now();
    const shouldStop = untilArrival
      ? () => world.ground.arrived > arrived
      : () => performance.now() - beganAt > this.#workMs;
    while (world.nowMs < untilMs && !this.#isClosed) {
      await world.schedule.runUntil(Math.min(untilMs, world.nowMs + slice), shouldStop);
      view.watch();
      if (shouldStop()) break;
    }
    this.#lagMs = Math.max(0, this.#lagMs - (world.nowMs - beganMs) / this.speed.get());
  }

  #show(): void {
    if (this.#isClosed) return;
    const beganAtMs = performance.now();
    this.state.set(this.#view?.state());
    // Layout and paint are done by the next turn of the event loop.
    void this.#nextTurn().then(() => {
      this.#showTakesMs = performance.now() - beganAtMs;
    });
  }
}
