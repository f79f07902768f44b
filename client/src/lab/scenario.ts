/**
 * What happens in the lab, as plain data: who is there, on what network, what they write in, and what
 * somebody does to them and when. The same scenario always runs the same way, and fits in a link.
 */
import type { Network } from "./line.ts";

export const topologies = ["relay", "relays", "mesh", "ring"] as const;
export type Topology = (typeof topologies)[number];

const spaceKinds = ["note", "rich", "recorded", "channel", "catalog"] as const;
/** What a space has, and then the data types of docs/design/crdts.md: each as states, some as operations, too. */
export const documentKinds = [
  ...spaceKinds,
  ...["counter-operations", "counter", "set-operations", "set"],
  ...["map-operations", "map", "list-operations", "list"],
  ...["upwards", "maximum", "growing", "latest", "at-once", "tallies"],
] as const;
export type DocumentKind = (typeof documentKinds)[number];

export type OperationKind = Extract<DocumentKind, `${string}-operations`>;
export const isOperationKind = (kind: DocumentKind): kind is OperationKind =>
  kind.endsWith("-operations");
export type StateKind = Exclude<DocumentKind, OperationKind | (typeof spaceKinds)[number]>;
export const isStateKind = (kind: DocumentKind): kind is StateKind =>
  !isOperationKind(kind) && !spaceKinds.some((each) => each === kind);

export type Action =
  /** Lines between these parties and those (undefined: everybody else). */
  | { readonly kind: "cut" | "heal"; readonly of: Parties; readonly from?: Parties }
  | { readonly kind: "freeze" | "wake"; readonly of: Parties }
  /** Ends their processes, and begins them again with what is on their disks. */
  | { readonly kind: "stop" | "start"; readonly of: Parties }
  /** Keeps what is on their disks now, and puts it in the place of what is there later. */
  | { readonly kind: "backup" | "restore"; readonly of: Parties }
  /** Their clocks are wrong by so much, or slow where it is negative. */
  | { readonly kind: "clock"; readonly of: Parties; readonly aheadHours: number }
  /** A device's profile is copied, and the copy goes online as well. */
  | { readonly kind: "copy"; readonly of: number }
  | { readonly kind: "write"; readonly of: number; readonly text: string }
  /** On all lines that have none of their own, on those around these parties, or between these and those. */
  | {
      readonly kind: "network";
      readonly network: Network;
      readonly of?: Parties;
      readonly from?: Parties;
    }
  /** How often somebody writes by themselves: all of them together, a minute. */
  | { readonly kind: "pace"; readonly writes: number };

type Parties = readonly number[];

export type Step = Action & {
  /** Whole ms since the beginning. */
  readonly atMs: number;
};

export interface Scenario {
  readonly seed: number;
  readonly replicas: number;
  readonly topology: Topology;
  readonly document: DocumentKind;
  readonly network: Network;
  /** A minute, all of them together. */
  readonly writes: number;
  /** Devices tell each other who is here. */
  readonly isTalkative: boolean;
  readonly steps: readonly Step[];
}

export const replicasMax = 32;
const stepsMax = 400;
const textMax = 200;
const dayMs = 86_400_000;
const aheadHoursMax = 1_000_000;

export const standard: Scenario = {
  seed: 1,
  replicas: 5,
  topology: "relay",
  document: "note",
  network: { latencyMs: 60, jitterMs: 40, lossPercent: 1, twicePercent: 0 },
  writes: 60,
  isTalkative: false,
  steps: [],
};

export const labPath = "/lab";

/** The address of a scenario, behind the `#`. Without a `?`, which the router would take for the page's own. */
export function pathOfScenario(scenario: Scenario): string {
  const { seed, replicas, topology, document, network, writes, isTalkative, steps } = scenario;
  const query = new URLSearchParams({
    v: "1",
    seed: String(seed),
    replicas: String(replicas),
    by: topology,
    document,
    network: networkWords(network),
    writes: String(writes),
    ...(isTalkative && { here: "1" }),
    ...(steps.length > 0 && { do: steps.map(stepWords).join("!") }),
  });
  return `${labPath}/${query.toString()}`;
}

/** Undefined for what is no scenario, or one of a later version. */
export function scenarioIn(path: string): Scenario | undefined {
  const query = new URLSearchParams(path.slice(labPath.length + 1));
  if (query.get("v") !== "1") return undefined;
  const number = (name: string, most: number) => wholeIn(query.get(name) ?? "", 0, most);
  const seed = number("seed", 0xffff_ffff);
  const replicas = wholeIn(query.get("replicas") ?? "", 2, replicasMax);
  const topology = topologies.find((each) => each === query.get("by"));
  const document = documentKinds.find((each) => each === query.get("document"));
  const network = networkIn((query.get("network") ?? "").split("-"));
  const writes = number("writes", 6_000);
  const words = query.get("do");
  const steps = words === null ? [] : words.split("!").slice(0, stepsMax).map(stepIn);
  const isWhole = steps.every((step) => step !== undefined);
  if (seed === undefined || replicas === undefined || writes === undefined) return undefined;
  if (!topology || !document || !network || !isWhole) return undefined;
  const isTalkative = query.get("here") === "1";
  return { seed, replicas, topology, document, network, writes, isTalkative, steps };
}

const networkWords = ({ latencyMs, jitterMs, lossPercent, twicePercent }: Network): string =>
  [latencyMs, jitterMs, lossPercent, ...(twicePercent > 0 ? [twicePercent] : [])].join("-");

function networkIn([latency, jitter, loss, twice = "0"]: readonly string[]): Network | undefined {
  const latencyMs = wholeIn(latency, 0, 10_000);
  const jitterMs = wholeIn(jitter, 0, 10_000);
  const lossPercent = wholeIn(loss, 0, 90);
  const twicePercent = wholeIn(twice, 0, 100);
  if (latencyMs === undefined || jitterMs === undefined) return undefined;
  if (lossPercent === undefined || twicePercent === undefined) return undefined;
  return { latencyMs, jitterMs, lossPercent, twicePercent };
}

/** `time kind what…`, with dots between. */
function stepWords(step: Step): string {
  return [String(step.atMs), step.kind, ...detailsOf(step)].join(".");
}

function detailsOf(step: Step): string[] {
  switch (step.kind) {
    case "cut":
    case "heal":
      return [partyWords(step.of), ...(step.from ? [partyWords(step.from)] : [])];
    case "freeze":
    case "wake":
    case "stop":
    case "start":
    case "backup":
    case "restore":
      return [partyWords(step.of)];
    case "clock":
      return [partyWords(step.of), String(step.aheadHours)];
    case "copy":
      return [String(step.of)];
    case "write":
      // What separates steps and their parts stays out of the text.
      return [
        String(step.of),
        encodeURIComponent(step.text).replaceAll(".", "%2E").replaceAll("!", "%21"),
      ];
    case "network":
      return [
        networkWords(step.network),
        ...(step.of ? [partyWords(step.of)] : []),
        ...(step.of && step.from ? [partyWords(step.from)] : []),
      ];
    case "pace":
      return [String(step.writes)];
  }
}

function stepIn(words: string): Step | undefined {
  const [time, kind, first = "", second, third] = words.split(".");
  const atMs = wholeIn(time, 0, dayMs);
  const action = atMs === undefined ? undefined : actionIn(kind, first, second, third);
  return action === undefined || atMs === undefined ? undefined : { ...action, atMs };
}

function actionIn(
  kind: string | undefined,
  first: string,
  second: string | undefined,
  third: string | undefined,
): Action | undefined {
  switch (kind) {
    case "cut":
    case "heal": {
      const of = partiesIn(first);
      const from = second === undefined ? undefined : partiesIn(second);
      if (of === undefined || (second !== undefined && from === undefined)) return undefined;
      return from === undefined ? { kind, of } : { kind, of, from };
    }
    case "freeze":
    case "wake":
    case "stop":
    case "start":
    case "backup":
    case "restore": {
      const of = partiesIn(first);
      return of && { kind, of };
    }
    case "clock": {
      const of = partiesIn(first);
      const hours = wholeIn(second?.replace("-", ""), 0, aheadHoursMax);
      if (of === undefined || hours === undefined) return undefined;
      return { kind, of, aheadHours: second?.startsWith("-") ? -hours : hours };
    }
    case "copy": {
      const of = wholeIn(first, 0, 99);
      return of === undefined ? undefined : { kind, of };
    }
    case "write": {
      const of = wholeIn(first, 0, 99);
      const text = textIn(second ?? "");
      return of === undefined || text === undefined ? undefined : { kind, of, text };
    }
    case "network": {
      const network = networkIn(first.split("-"));
      const of = second === undefined ? undefined : partiesIn(second);
      const from = third === undefined ? undefined : partiesIn(third);
      if (network === undefined || (second !== undefined && of === undefined)) return undefined;
      if (third !== undefined && from === undefined) return undefined;
      if (of === undefined) return { kind, network };
      return from === undefined ? { kind, network, of } : { kind, network, of, from };
    }
    case "pace": {
      const writes = wholeIn(first, 0, 6_000);
      return writes === undefined ? undefined : { kind, writes };
    }
    default:
      return undefined;
  }
}

/** The relay is `r`, and others `r2` and so on. */
const partyWords = (parties: Parties): string =>
  parties
    .map((party) => (party >= 0 ? String(party) : party === -1 ? "r" : `r${-party}`))
    .join("_");

function partiesIn(words: string): Parties | undefined {
  const parties = words.split("_").map((word) => {
    if (word === "r") return -1;
    const relay = word.startsWith("r") ? wholeIn(word.slice(1), 2, 9) : undefined;
    return relay === undefined ? wholeIn(word, 0, 99) : -relay;
  });
  return parties.every((party) => party !== undefined) ? parties : undefined;
}

function textIn(words: string): string | undefined {
  try {
    return decodeURIComponent(words).slice(0, textMax);
  } catch {
    return undefined;
  }
}

function wholeIn(word: string | undefined, least: number, most: number): number | undefined {
  if (word === undefined || !/^\d{1,10}$/.test(word)) return undefined;
  const value = Number(word);
  return value >= least && value <= most ? value : undefined;
}
