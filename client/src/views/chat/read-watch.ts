/**
 * Reports messages that have been in view for a second, by feeding read-timer.ts from an
 * IntersectionObserver, the user's attention and one timer. These run only while needed.
 */
import type { Observable } from "../../platform/observable.ts";
import { ReadTimer } from "./read-timer.ts";

/** A message is in view when this fraction of it is visible, or when it fills half the list. */
const visibleRatioMin = 0.6;
/**
 * The observer fires only at these ratios. For a message of any height, one of them falls between
 * filling half of the list and all of it.
 */
const thresholds = [
  0,
  visibleRatioMin,
  ...Array.from({ length: 24 }, (_, step) => Math.SQRT1_2 ** step),
];

export class ReadWatch {
  readonly #onRead: (key: string) => void;
  readonly #attention: Observable<boolean>;
  readonly #timer: ReadTimer;
  readonly #keyByMessage = new Map<Element, string>();
  #observer: IntersectionObserver | undefined;
  #unwatch: (() => void) | undefined;
  #wake: ReturnType<typeof setTimeout> | undefined;

  constructor(attention: Observable<boolean>, onRead: (key: string) => void) {
    this.#attention = attention;
    this.#timer = new ReadTimer(attention.get());
    this.#onRead = onRead;
  }

  /** Starts watching a message. Returns a function that stops watching it. */
  watch(message: Element, key: string): () => void {
    this.#open();
    this.#keyByMessage.set(message, key);
    this.#observer?.observe(message);
    return () => {
      this.#observer?.unobserve(message);
      this.#keyByMessage.delete(message);
      this.#timer.disappear(key);
      if (this.#keyByMessage.size === 0) this.#close();
    };
  }

  #open(): void {
    if (this.#observer !== undefined) return;
    // The list clips rows that are scrolled out, so the viewport works as the root.
    this.#observer = new IntersectionObserver((entries) => this.#onIntersection(entries), {
      threshold: thresholds,
    });
    const attend = () => {
      this.#timer.look(this.#attention.get(), performance.now());
      this.#check();
    };
    this.#unwatch = this.#attention.subscribe(attend);
    attend();
  }

  #close(): void {
    this.#observer?.disconnect();
    this.#observer = undefined;
    this.#unwatch?.();
    clearTimeout(this.#wake);
  }

  #onIntersection(entries: readonly IntersectionObserverEntry[]): void {
    for (const { target, isIntersecting, intersectionRatio, intersectionRect } of entries) {
      const key = this.#keyByMessage.get(target);
      if (key === undefined) continue;
      // Comments are not in a message list. Their panel is about as high as the window.
      const listPx = target.closest("[role=log]")?.clientHeight ?? innerHeight;
      const fills = intersectionRect.height >= listPx / 2;
      if (isIntersecting && (intersectionRatio >= visibleRatioMin || fills)) {
        this.#timer.appear(key, performance.now());
      } else {
        this.#timer.disappear(key);
      }
    }
    this.#check();
  }

  #check(): void {
    clearTimeout(this.#wake);
    const nowMs = performance.now();
    for (const key of this.#timer.take(nowMs)) this.#onRead(key);
    const next = this.#timer.nextAtMs();
    if (next !== undefined)
      this.#wake = setTimeout(() => this.#check(), Math.max(0, next - nowMs) + 1);
  }
}
