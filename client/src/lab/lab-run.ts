/** Lets a world go on in step with the screen: pause, one frame at a time, faster, slower. */
import { Cell, derived } from "../platform/observable.ts";
import { type LabState, LabView } from "./lab-state.ts";
import { type LabPlatform, LabWorld } from "./lab-world.ts";
import type { Action, Scenario } from "./scenario.ts";
import { newSettled } from "./settled.ts";

/** Of every turn of the screen the page keeps the rest for itself; a world that needs more runs slower. */
const workMs = 10;
/**
 * Where the screen is drawn more seldom than that, mostly since the machine does other things, the world gets
 * half of the time, up to so much: it would all but stand still.
 */
const lateMs = 50;
const workMsMax = 100;
/** So much is made up for that there was no time for; not all that a tab was away. */
const owedMsMax = 120;
/** How often texts and numbers are drawn anew; more seldom where that takes more than this part of the time. */
const showEveryMs = 120;
const showShare = 0.2;
/** Time passes in pieces, after each of which it is asked whether all are equal. */
const pieceMs = 16;
/** How long somebody who steps waits for a frame that does not come. */
const stepMsMax = 5_000;

export class LabRun {
  /** Undefined until it has begun. */
  readonly state = new Cell<LabState | undefined>(undefined);
  readonly hasBegun = derived([this.state], (state) => state !== undefined);
  readonly isPlaying = new Cell(true);
  readonly speed: Cell<number>;
  /** Why it could not begin. */
  readonly trouble = new Cell<Error | undefined>(undefined);
  #world: LabWorld | undefined;
  #view: LabView | undefined;
  #isBusy = false;
  #isClosed = false;
  #turnedAtMs: number | undefined;
  #owedMs = 0;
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

  /** Of a run that has begun. */
  get shown(): LabState {
    const state = this.state.get();
    if (state === undefined) throw new Error("there is nothing to show yet");
    return state;
  }

  get world(): LabWorld | undefined {
    return this.#world;
  }

  /** What has happened, to be replayed by a link. */
  get scenario(): Scenario | undefined {
    return this.#world && { ...this.#world.scenario, steps: this.#world.steps };
  }

  do(action: Action): void {
    const world = this.#world;
    if (world === undefined) return;
    world.do(action);
    // Where time stands still it is done all the same.
    if (!this.isPlaying.get()) this.#pass(2);
  }

  /** Until the next frame has arrived. */
  step(): void {
    this.isPlaying.set(false);
    this.#pass(stepMsMax, true);
  }

  /** The screen is about to be drawn. */
  turn(nowMs: number): void {
    const elapsedMs = nowMs - (this.#turnedAtMs ?? nowMs);
    this.#turnedAtMs = nowMs;
    this.#workMs = elapsedMs > lateMs ? Math.min(workMsMax, elapsedMs / 2) : workMs;
    if (this.isPlaying.get()) {
      this.#owedMs = Math.min(owedMsMax, this.#owedMs + elapsedMs);
      this.#pass(this.#owedMs * this.speed.get());
    }
    if (nowMs - this.#shownAtMs < Math.max(showEveryMs, this.#showTakesMs / showShare)) return;
    this.#shownAtMs = nowMs;
    if (this.isPlaying.get()) this.#show();
  }

  close(): void {
    this.#isClosed = true;
    this.#world?.close();
  }

  #pass(forMs: number, untilArrival = false): void {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#go(forMs, untilArrival).then(
      () => {
        this.#isBusy = false;
        if (!this.isPlaying.get()) this.#show();
      },
      (error: Error) => this.trouble.set(error),
    );
  }

  async #go(forMs: number, untilArrival: boolean): Promise<void> {
    const [world, view] = [this.#world, this.#view];
    if (world === undefined || view === undefined) return;
    const beganMs = world.nowMs;
    const untilMs = beganMs + forMs;
    const { arrived } = world.ground;
    const piece = untilArrival ? 1 : pieceMs * this.speed.get();
    const beganAt = performance.now();
    const isEnough = untilArrival
      ? () => world.ground.arrived > arrived
      : () => performance.now() - beganAt > this.#workMs;
    while (world.nowMs < untilMs && !this.#isClosed) {
      await world.schedule.runUntil(Math.min(untilMs, world.nowMs + piece), isEnough);
      view.watch();
      if (isEnough()) break;
    }
    this.#owedMs = Math.max(0, this.#owedMs - (world.nowMs - beganMs) / this.speed.get());
  }

  #show(): void {
    if (this.#isClosed) return;
    const beganAtMs = performance.now();
    this.state.set(this.#view?.state());
    // The browser has laid it out and painted it by its next turn.
    void this.#nextTurn().then(() => {
      this.#showTakesMs = performance.now() - beganAtMs;
    });
  }
}
