/**
 * The open screens and overlays, each of which is one entry in the browser's history. The app
 * changes them at once and the history follows, because the browser moves through it
 * asynchronously. When the user moves through it, the app follows instead.
 */
import { Cell, Events } from "../../platform/observable.ts";
import { screensAfter } from "./screens-after.ts";

/**
 * The state of a history entry: the steps that lead to it, oldest first and ending with its own.
 * A step is a screen's path, or `overlayStep`.
 */
export type Steps = readonly string[];

const overlayStep = "";

/** Chromium and Firefox keep 50 entries, and ignore a move to one that they have dropped. */
const stepsMax = 40;

export interface NavigationHost {
  /** Adds a history entry or replaces the current one. Without `path`, the address stays. */
  write(method: "pushState" | "replaceState", steps: Steps, path?: string): void;
  /** Starts to move back. The host then calls `onTraversed` or `onTraversalLost`. */
  goBack(count: number): void;
  isPhone(): boolean;
}

const screensIn = (steps: Steps): Steps => steps.filter((step) => step !== overlayStep);

export class Navigation {
  /** The paths that Back returns through, ending with the one shown. Never empty. */
  readonly screens: Cell<Steps>;
  /** Emits the path synchronously whenever a screen is opened, even if it is already shown. */
  readonly onOpened: Events<string> = new Events();

  readonly #host: NavigationHost;
  #overlays: (() => void)[] = [];
  /** The steps of the browser's current entry. */
  #entries: Steps;
  /** The number of steps that remain after the traversal in progress. */
  #awaited: number | undefined;
  #isStopped = false;

  /** @param steps the current entry's state. After a reload it can name overlays, which are dropped. */
  constructor(host: NavigationHost, path: string, steps: Steps = [path]) {
    this.#host = host;
    this.#entries = steps;
    this.screens = new Cell(screensIn(steps));
    host.write("replaceState", steps);
    this.#updateSoon();
  }

  /** Opens a screen. Overlays stay open above it, so a redirect does not close a dialog. */
  go(path: string, replace = false): void {
    const screens = this.screens.get();
    this.#show(screensAfter(replace ? screens.slice(0, -1) : screens, path, this.#host.isPhone()));
  }

  /** Opens a screen and closes all overlays, as a link does. */
  open(path: string): void {
    this.#closeOverlays(0);
    this.go(path);
  }

  /** Returns to the previous screen. If the app started on this one, `fallback` replaces it. */
  back(fallback: string): void {
    const earlier = this.screens.get().slice(0, -1);
    this.#show(earlier.length > 0 ? earlier : [fallback]);
  }

  /** Adds a step until the returned function is called, or until Back removes it and calls `close`. */
  addOverlay(close: () => void): () => void {
    this.#overlays.push(close);
    this.#updateSoon();
    return () => {
      this.#overlays = this.#overlays.filter((each) => each !== close);
      this.#updateSoon();
    };
  }

  isTopOverlay(close: () => void): boolean {
    return this.#overlays.at(-1) === close;
  }

  /** The browser has moved to an entry that this class wrote. */
  onTraversed(steps: Steps): void {
    const isRequested = steps.length >= (this.#awaited ?? Infinity);
    // Forward cannot reopen an overlay, so the next update undoes that move.
    const isClosedOverlay = steps.at(-1) === overlayStep && steps.length > this.#entries.length;
    this.#awaited = undefined;
    this.#entries = steps;
    this.#updateSoon();
    if (isRequested || isClosedOverlay) return;
    const screens = screensIn(steps);
    const isSameScreen = screens.join() === this.screens.get().join();
    this.#closeOverlays(isSameScreen ? steps.length - screens.length : 0);
    if (!isSameScreen) this.#show(screens);
  }

  /** The browser has ignored `goBack`, so the earlier entries are not the expected ones. */
  onTraversalLost(): void {
    if (this.#awaited === undefined) return;
    this.#awaited = undefined;
    this.#restart(this.screens.get().slice(-1));
    this.#updateSoon();
  }

  /**
   * The browser shows an entry without steps, as after the user has typed an address.
   * @param path undefined if the address is no screen, in which case its entry is dropped.
   */
  onAddressChanged(path: string | undefined): void {
    if (path !== screensIn(this.#entries).at(-1)) {
      // From the first step, Back can also reach an entry that was written without steps.
      if (path !== undefined && this.#entries.length === 1) this.#restart([path]);
      else this.#entries = [...this.#entries, path ?? overlayStep];
    }
    this.#host.write("replaceState", this.#entries, screensIn(this.#entries).at(-1));
    this.#closeOverlays(0);
    if (path === undefined) this.#updateSoon();
    else this.go(path);
  }

  /**
   * Stops changing the history, because a traversal can cancel a reload.
   * @returns whether the last traversal has ended.
   */
  stop(): boolean {
    this.#isStopped = true;
    return this.#awaited === undefined;
  }

  #show(screens: Steps): void {
    this.screens.set(screens);
    this.onOpened.emit(screens.at(-1)!);
    this.#updateSoon();
  }

  #closeOverlays(kept: number): void {
    for (const close of this.#overlays.splice(kept).toReversed()) close();
  }

  /** Makes the current entry the first step. The browser's Back still reaches the earlier ones. */
  #restart(screens: Steps): void {
    this.#entries = screens.slice(0, 1);
    this.#host.write("replaceState", this.#entries, screens[0]);
    this.screens.set(screens);
  }

  /** Deferred, so that a dialog or screen that replaces an overlay takes over its entry. */
  #updateSoon(): void {
    queueMicrotask(() => this.#update());
  }

  #update(): void {
    if (this.#awaited !== undefined || this.#isStopped) return;
    const screens = this.screens.get();
    const entries = this.#entries;
    const wanted = [...screens, ...this.#overlays.map(() => overlayStep)];
    const differing = wanted.findIndex((step, at) => step !== entries[at]);
    // The first entry that differs is kept, and replaced.
    const kept = differing < 0 ? wanted.length : differing + 1;
    if (entries.length > kept) {
      this.#awaited = kept;
      return this.#host.goBack(entries.length - kept);
    }
    if (differing < 0) return;
    if (differing >= stepsMax && differing === entries.length && differing <= screens.length) {
      this.#restart(screens.slice(differing - 1));
    } else {
      this.#entries = wanted.slice(0, kept);
      const method = differing < entries.length ? "replaceState" : "pushState";
      this.#host.write(method, this.#entries, screensIn(this.#entries).at(-1));
    }
    this.#update();
  }
}
