/** Interleaves the loaded messages of several channels, and pages through them without gaps. */
import { Cell, derived, type Observable } from "../../platform/observable.ts";
import type { Message, OpenChannel } from "../chat/api.ts";

export class MergedWindow {
  readonly messages: Observable<readonly Message[]>;
  readonly #parts: readonly OpenChannel[];
  /** The last list, shown unchanged while the channels (`#parts`) jump one after another. */
  readonly #frozen = new Cell<readonly Message[] | undefined>(undefined);

  constructor(parts: readonly OpenChannel[]) {
    this.#parts = parts;
    const sources = parts.flatMap((part) => [
      part.messages,
      part.hasOlder,
      part.hasNewer,
      part.olderComing,
    ]);
    this.messages = derived([this.#frozen, ...sources], () => {
      const { all, start, end } = overlapOf(parts);
      return this.#frozen.get() ?? all.slice(start, end);
    });
  }

  async load(direction: "loadOlder" | "loadNewer"): Promise<void> {
    const limiting = overlapOf(this.#parts)[direction];
    await Promise.all((limiting ? [limiting] : this.#parts).map((part) => part[direction]()));
  }

  async toNewest(): Promise<void> {
    if (!this.#parts.some(({ hasNewer }) => hasNewer.get())) return;
    await this.#move(() => Promise.all(this.#parts.map((part) => part.toNewest())));
  }

  reach(message: string): Promise<string | undefined> {
    return this.#move(async () => {
      for (const part of this.#parts) {
        const key = await part.reach(message);
        if (key !== undefined) return this.#reveal(key);
      }
      return undefined;
    });
  }

  reachDay(atMs: number): Promise<string | undefined> {
    return this.#move(async () => {
      const keys = await Promise.all(this.#parts.map((part) => part.reachDay(atMs)));
      const found = overlapOf(this.#parts).all.filter(({ key }) => keys.includes(key));
      const target = found.find((message) => message.atMs >= atMs) ?? found.at(-1);
      return target && this.#reveal(target.key);
    });
  }

  async #move<Result>(task: () => Promise<Result>): Promise<Result> {
    this.#frozen.set(this.messages.get());
    return task().finally(() => this.#frozen.set(undefined));
  }

  /** Moves the other parts to a loaded message. */
  async #reveal(key: string): Promise<string> {
    const jumped = new Set<OpenChannel>();
    for (let step = 0; step < revealStepsMax; step++) {
      const overlap = overlapOf(this.#parts);
      const index = overlap.all.findIndex((message) => message.key === key);
      const direction = index < overlap.start ? "loadOlder" : "loadNewer";
      const [target, part] = [overlap.all[index], overlap[direction]];
      if (!target || !part || (index >= overlap.start && index < overlap.end)) break;
      await (jumped.has(part) ? part[direction]() : part.reachDay(target.atMs));
      jumped.add(part);
    }
    return key;
  }
}

/** A jump and a page per part suffice, unless clocks were wrong or history is still arriving. */
const revealStepsMax = 50;

interface Overlap {
  readonly all: readonly Message[];
  /** Outside this range of `all`, some part may have messages that are not loaded. */
  start: number;
  end: number;
  /** The parts that set those bounds. */
  loadOlder?: OpenChannel;
  loadNewer?: OpenChannel;
}

function overlapOf(parts: readonly OpenChannel[]): Overlap {
  const all = parts.map(({ messages }) => messages.get()).reduce(interleave);
  const overlap: Overlap = { all, start: 0, end: all.length };
  for (const part of parts) {
    const stored = part.messages.get().filter(({ pending }) => !pending);
    const [first, last] = [stored[0], stored.at(-1)];
    if (first === undefined || last === undefined) continue;
    const [start, end] = [all.indexOf(first), all.indexOf(last) + 1];
    if (part.hasOlder.get() && !part.olderComing.get() && start >= overlap.start) {
      [overlap.start, overlap.loadOlder] = [start, part];
    }
    if (part.hasNewer.get() && end <= overlap.end) [overlap.end, overlap.loadNewer] = [end, part];
  }
  return overlap;
}

/** Merges two lists by the authors' timestamps. Each list keeps its own causal order. */
function interleave(one: readonly Message[], other: readonly Message[]): readonly Message[] {
  const merged: Message[] = [];
  let taken = 0;
  for (const message of one) {
    for (let next = other[taken]; next && next.atMs < message.atMs; next = other[++taken])
      merged.push(next);
    merged.push(message);
  }
  return [...merged, ...other.slice(taken)];
}
