/**
 * A scenario for the lab (the sync simulator) as plain data: devices, network, document type and
 * timed actions. It is deterministic, and this file encodes it as a link.
 */
import type { Network } from "./line.ts";

export const topologies = ["relay", "relays", "mesh", "ring"] as const;
export type Topology = (typeof topologies)[number];

const spaceKinds = ["note", "rich", "recorded", "plan", "channel", "catalog"] as const;
/**
 * The document types of a space, then the CRDTs of docs/design/crdts.md. Those are state-based
 * unless named `-operations`.
 */
export const documentKinds = [
  ...spaceKinds,
  "counter-operations",
  "counter",
  "set-operations",
  "set",
  "map-operations",
  "map",
  "list-operations",
  "list",
  "upwards",
  "maximum",
  "growing",
  "latest",
  "at-once",
  "tallies",
] as const;
export type DocumentKind = (typeof documentKinds)[number];

export type OperationKind = Extract<DocumentKind, `${string}-operations`>;
export const isOperationKind = (kind: DocumentKind): kind is OperationKind =>
  kind.endsWith("-operations");
export type StateKind = Exclude<DocumentKind, OperationKind | (typeof spaceKinds)[number]>;
export const isStateKind = (kind: DocumentKind): kind is StateKind =>
  !isOperationKind(kind) && !spaceKinds.some((each) => each === kind);

export type Action =
  /** Cuts or restores the connections between `of` and `from`, by default all other parties. */
  | { readonly kind: "cut" | "heal"; readonly of: Parties; readonly from?: Parties }
  | { readonly kind: "freeze" | "wake"; readonly of: Parties }
  /** Kills the parties' processes, or restarts them from their disks. */
  | { readonly kind: "stop" | "start"; readonly of: Parties }
  /** Backs up their disks, or replaces the disks with the backups. */
  | { readonly kind: "backup" | "restore"; readonly of: Parties }
  /** Sets their clock offset. A negative offset is behind. */
  | { readonly kind: "clock"; readonly of: Parties; readonly aheadHours: number }
  /** Copies a device's profile and brings the copy online too. */
  | { readonly kind: "copy"; readonly of: number }
  | { readonly kind: "write"; readonly of: number; readonly text: string }
  /** Changes the default network, the connections of `of`, or those between `of` and `from`. */
  | {
      readonly kind: "network";
      readonly network: Network;
      readonly of?: Parties;
      readonly from?: Parties;
    }
  /** Sets the automatic edits per minute, across all devices. */
  | { readonly kind: "pace"; readonly writes: number };

type Parties = readonly number[];

export type Step = Action & {
  /** Whole milliseconds since the start. */
  readonly atMs: number;
};

export interface Scenario {
  readonly seed: number;
  readonly replicas: number;
  readonly topology: Topology;
  readonly document: DocumentKind;
  readonly network: Network;
  /** Automatic edits per minute, across all devices. */
  readonly writes: number;
  /** Whether presence is simulated. */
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

/** Encodes a scenario as a URL fragment, without `?`, which the router treats as a query. */
export function pathOfScenario(scenario: Scenario): string {
  const { seed, replicas, topology, document, network, writes, isTalkative, steps } = scenario;
  const query = new URLSearchParams({
    v: "1",
    seed: String(seed),
    replicas: String(replicas),
    by: topology,
    document,
    network: formatNetwork(network),
    writes: String(writes),
    ...(isTalkative && { here: "1" }),
    ...(steps.length > 0 && { do: steps.map(formatStep).join("!") }),
  });
  return `${labPath}/${query.toString()}`;
}

/** Parses a URL fragment. Returns undefined if it is invalid or from a later version. */
export function parseScenario(path: string): Scenario | undefined {
  const query = new URLSearchParams(path.slice(labPath.length + 1));
  if (query.get("v") !== "1") return undefined;
  const number = (name: string, most: number) => parseInteger(query.get(name) ?? "", 0, most);
  const seed = number("seed", 0xffff_ffff);
  const replicas = parseInteger(query.get("replicas") ?? "", 2, replicasMax);
  const topology = topologies.find((each) => each === query.get("by"));
  const document = documentKinds.find((each) => each === query.get("document"));
  const network = parseNetwork((query.get("network") ?? "").split("-"));
  const writes = number("writes", 6_000);
  const encoded = query.get("do");
  const steps = encoded === null ? [] : encoded.split("!").slice(0, stepsMax).map(parseStep);
  const areStepsValid = steps.every((step) => step !== undefined);
  if (seed === undefined || replicas === undefined || writes === undefined) return undefined;
  if (!topology || !document || !network || !areStepsValid) return undefined;
  const isTalkative = query.get("here") === "1";
  return { seed, replicas, topology, document, network, writes, isTalkative, steps };
}

const formatNetwork = ({ latencyMs, jitterMs, lossPercent, twicePercent }: Network): string =>
  [latencyMs, jitterMs, lossPercent, ...(twicePercent > 0 ? [twicePercent] : [])].join("-");

function parseNetwork([latency, jitter, loss, twice = "0"]: readonly string[]):
  | Network
  | undefined {
  const latencyMs = parseInteger(latency, 0, 10_000);
  const jitterMs = parseInteger(jitter, 0, 10_000);
  const lossPercent = parseInteger(loss, 0, 90);
  const twicePercent = parseInteger(twice, 0, 100);
  if (latencyMs === undefined || jitterMs === undefined) return undefined;
  if (lossPercent === undefined || twicePercent === undefined) return undefined;
  return { latencyMs, jitterMs, lossPercent, twicePercent };
}

/** Encodes a step as `time.kind.details…`. */
function formatStep(step: Step): string {
  return [String(step.atMs), step.kind, ...detailsOf(step)].join(".");
}

function detailsOf(step: Step): string[] {
  switch (step.kind) {
    case "cut":
    case "heal":
      return [formatParties(step.of), ...(step.from ? [formatParties(step.from)] : [])];
    case "freeze":
    case "wake":
    case "stop":
    case "start":
    case "backup":
    case "restore":
      return [formatParties(step.of)];
    case "clock":
      return [formatParties(step.of), String(step.aheadHours)];
    case "copy":
      return [String(step.of)];
    case "write":
      // Also escape the separators of steps and their parts.
      return [
        String(step.of),
        encodeURIComponent(step.text).replaceAll(".", "%2E").replaceAll("!", "%21"),
      ];
    case "network":
      return [
        formatNetwork(step.network),
        ...(step.of ? [formatParties(step.of)] : []),
        ...(step.of && step.from ? [formatParties(step.from)] : []),
      ];
    case "pace":
      return [String(step.writes)];
  }
}

function parseStep(encoded: string): Step | undefined {
  const [time, kind, first = "", second, third] = encoded.split(".");
  const atMs = parseInteger(time, 0, dayMs);
  const action = atMs === undefined ? undefined : parseAction(kind, first, second, third);
  return action === undefined || atMs === undefined ? undefined : { ...action, atMs };
}

function parseAction(
  kind: string | undefined,
  first: string,
  second: string | undefined,
  third: string | undefined,
): Action | undefined {
  switch (kind) {
    case "cut":
    case "heal": {
      const of = parseParties(first);
      const from = second === undefined ? undefined : parseParties(second);
      if (of === undefined || (second !== undefined && from === undefined)) return undefined;
      return from === undefined ? { kind, of } : { kind, of, from };
    }
    case "freeze":
    case "wake":
    case "stop":
    case "start":
    case "backup":
    case "restore": {
      const of = parseParties(first);
      return of && { kind, of };
    }
    case "clock": {
      const of = parseParties(first);
      const hours = parseInteger(second?.replace("-", ""), 0, aheadHoursMax);
      if (of === undefined || hours === undefined) return undefined;
      return { kind, of, aheadHours: second?.startsWith("-") ? -hours : hours };
    }
    case "copy": {
      const of = parseInteger(first, 0, 99);
      return of === undefined ? undefined : { kind, of };
    }
    case "write": {
      const of = parseInteger(first, 0, 99);
      const text = parseText(second ?? "");
      return of === undefined || text === undefined ? undefined : { kind, of, text };
    }
    case "network": {
      const network = parseNetwork(first.split("-"));
      const of = second === undefined ? undefined : parseParties(second);
      const from = third === undefined ? undefined : parseParties(third);
      if (network === undefined || (second !== undefined && of === undefined)) return undefined;
      if (third !== undefined && from === undefined) return undefined;
      if (of === undefined) return { kind, network };
      return from === undefined ? { kind, network, of } : { kind, network, of, from };
    }
    case "pace": {
      const writes = parseInteger(first, 0, 6_000);
      return writes === undefined ? undefined : { kind, writes };
    }
    default:
      return undefined;
  }
}

/** Relays are written as `r`, `r2` and so on. */
const formatParties = (parties: Parties): string =>
  parties
    .map((party) => (party >= 0 ? String(party) : party === -1 ? "r" : `r${-party}`))
    .join("_");

function parseParties(encoded: string): Parties | undefined {
  const parties = encoded.split("_").map((word) => {
    if (word === "r") return -1;
    const relay = word.startsWith("r") ? parseInteger(word.slice(1), 2, 9) : undefined;
    return relay === undefined ? parseInteger(word, 0, 99) : -relay;
  });
  return parties.every((party) => party !== undefined) ? parties : undefined;
}

function parseText(encoded: string): string | undefined {
  try {
    return decodeURIComponent(encoded).slice(0, textMax);
  } catch {
    return undefined;
  }
}

function parseInteger(word: string | undefined, least: number, most: number): number | undefined {
  if (word === undefined || !/^\d{1,10}$/.test(word)) return undefined;
  const value = Number(word);
  return value >= least && value <= most ? value : undefined;
}
