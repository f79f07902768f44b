/** The event trace of the lab (the sync simulator), which can be exported as JSON Lines. */

export type Traced =
  | {
      readonly atMs: number;
      /** The frame type (docs/protocol.md, section 8). */
      readonly what: string;
      readonly from: number;
      readonly to: number;
      readonly bytes: number;
      readonly arrivesAtMs: number;
    }
  | { readonly atMs: number; readonly what: "edit"; readonly of: number }
  | { readonly atMs: number; readonly what: "done"; readonly action: unknown }
  | { readonly atMs: number; readonly what: "equal" | "different" };

/** The number of recent events kept: a few minutes of sixteen active devices. */
const eventsMax = 100_000;

export class Trace {
  #events: Traced[] = [];
  #droppedCount = 0;

  add(event: Traced): void {
    this.#events.push(event);
    if (this.#events.length < 2 * eventsMax) return;
    this.#droppedCount += this.#events.length - eventsMax;
    this.#events = this.#events.slice(-eventsMax);
  }

  /** `heading` is the first line. */
  lines(heading: object): string {
    const all = [{ ...heading, leftOut: this.#droppedCount }, ...this.#events];
    return `${all.map((each) => JSON.stringify(each)).join("\n")}\n`;
  }
}
