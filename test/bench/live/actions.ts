/** Types, chats or drags in one or both pages, and measures each change until the other shows it. */
import { setTimeout as pause } from "node:timers/promises";
import type { LivePage } from "../browser/live/main.ts";
import type { Arrival, Probe } from "./probe.ts";
import type { Person, Stage } from "./stage.ts";

declare const live: LivePage;
declare const probe: Probe;

/** Per change that the measured pages made. The costs are those of Ana's browser, which writes. */
export interface Costs {
  readonly cpuMs: number;
  readonly entries: number;
  readonly bytes: number;
}

export interface Measurement extends Costs {
  readonly medianMs: number;
  readonly p95Ms: number;
  readonly readerCpuMs: number;
  /** How often the reader's page changed in a second. */
  readonly perSecond: number;
}

interface Flow {
  readonly sentAtMs: readonly number[];
  readonly arrivals: readonly Arrival[];
}

/** Seven keys a second. */
export const keyEveryMs = 143;
const messageEveryMs = 400;
/** Covers the last batch and its receipts. */
const settleMs = 1_200;
const letters = ["q", "z"] as const;

export function typeTogether(stage: Stage, writers: 1 | 2, keys: number): Promise<Measurement> {
  return inBothDirections(stage, writers, keys, async (writer, reader, letter) => {
    await type(writer, letter, keys);
    return flowOf(writer, reader, letter);
  });
}

/** Nobody else may have the document open. */
export async function typeAlone(person: Person, keys: number): Promise<Costs> {
  const costs = await startCosts(person);
  await type(person, letters[0], keys);
  await pause(settleMs);
  return costs(keys);
}

export async function chat(stage: Stage, writers: 1 | 2, count: number): Promise<Measurement> {
  const send = async (
    writer: Person,
    reader: Person,
    letter: string,
    shown: number,
  ): Promise<Flow> => {
    const { keyboard } = writer.tab.page;
    await writer.tab.composer.focus();
    for (let sent = 1; sent <= count; sent++) {
      await keyboard.insertText(`${letter}${shown + sent}`);
      await pause(varied(messageEveryMs / 2, sent, letter));
      await keyboard.press("Enter");
      await pause(messageEveryMs / 2);
    }
    return flowOf(writer, reader, "Enter");
  };
  return inBothDirections(stage, writers, count, send, ".message-text");
}

export function drag(stage: Stage, moves: number): Promise<Measurement> {
  const move = async (writer: Person, reader: Person): Promise<Flow> => ({
    sentAtMs: await writer.tab.page.evaluate((count) => live.drag(count), moves),
    arrivals: await reader.tab.page.evaluate((count) => probe.arrivals(count), moves),
  });
  return inBothDirections(stage, 1, moves, move, "#shape");
}

/** @param numbered selects the elements that show numbered changes. The default counts letters. */
async function inBothDirections(
  { ana, ben }: Stage,
  writers: 1 | 2,
  count: number,
  act: (writer: Person, reader: Person, letter: string, shown: number) => Promise<Flow>,
  numbered?: string,
): Promise<Measurement> {
  const watch = (reader: Person, letter: string): Promise<number> =>
    reader.tab.page.evaluate(
      ([selector, mark]) =>
        probe.watch(selector ?? ".ProseMirror", mark, selector ? "numbers" : "letters"),
      [numbered, letter] as const,
    );
  const shown = [await watch(ben, letters[0]), await watch(ana, letters[1])] as const;
  const [costs, readerCosts] = [await startCosts(ana), await startCosts(ben)];
  const flows = await Promise.all([
    act(ana, ben, letters[0], shown[0]),
    ...(writers === 2 ? [act(ben, ana, letters[1], shown[1])] : []),
  ]);
  await pause(settleMs);
  const delays = flows.flatMap(delaysOf).sort((a, b) => a - b);
  const [{ sentAtMs, arrivals }] = flows;
  return {
    ...(await costs(count * writers)),
    readerCpuMs: (await readerCosts(count * writers)).cpuMs,
    medianMs: delays[delays.length >> 1] ?? Number.NaN,
    p95Ms: delays[Math.floor(delays.length * 0.95)] ?? Number.NaN,
    perSecond: (arrivals.length * 1_000) / ((sentAtMs.at(-1) ?? 0) - (sentAtMs[0] ?? 0)),
  };
}

/** Every sixth key is a space, whose delay is not measured. */
async function type({ tab }: Person, letter: string, keys: number): Promise<void> {
  let dueMs = performance.now();
  for (let key = 1; key <= keys; key++) {
    dueMs += varied(keyEveryMs, key, letter);
    await pause(Math.max(0, dueMs - performance.now()));
    await tab.page.keyboard.press(key % 6 === 0 ? "Space" : letter);
  }
}

/** From a half to one and a half times `meanMs`, so that two writers do not stay in step. */
const varied = (meanMs: number, turn: number, letter: string): number =>
  meanMs * (0.5 + ((turn * Math.sqrt(letter.charCodeAt(0) * 3)) % 1));

async function flowOf(writer: Person, reader: Person, key: string): Promise<Flow> {
  const sentAtMs = await writer.tab.page.evaluate((name) => probe.pressed(name), key);
  const arrivals = await reader.tab.page.evaluate((all) => probe.arrivals(all), sentAtMs.length);
  return { sentAtMs, arrivals };
}

const delaysOf = ({ sentAtMs, arrivals }: Flow): number[] =>
  sentAtMs.map((atMs, at) => (arrivals.find(({ count }) => count > at)?.atMs ?? Number.NaN) - atMs);

/** The returned function divides the costs so far by a number of changes. */
async function startCosts(person: Person): Promise<(changes: number) => Promise<Costs>> {
  const stored = () => person.tab.page.evaluate(() => probe.stored());
  const before = await stored();
  const startMs = await person.cpuMs();
  return async (changes) => {
    const cpuMs = ((await person.cpuMs()) - startMs) / changes;
    const { entries, bytes } = await stored();
    return {
      cpuMs,
      entries: (entries - before.entries) / changes,
      bytes: (bytes - before.bytes) / changes,
    };
  };
}
