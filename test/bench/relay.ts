/**
 * Measures a relay's cost per forwarded message against a plain broadcast server (the lower bound)
 * and other collaboration servers. The server and the clients each have a core, and rounds
 * alternate so that noise affects all servers. With NODE_OPTIONS="--cpu-prof --cpu-prof-dir=…",
 * every process writes a profile.
 */
import { loadavg } from "node:os";
import type { Bench, Figure } from "./figure.ts";
import { postgresBench } from "./postgres.ts";
import {
  askEveryMs,
  burstPerWriter,
  type Load,
  makingWay,
  ServerProcess,
  Speakers,
  type Taken,
  underLoad,
  warmSeconds,
} from "./relay/load.ts";
import type { Crowd, Size } from "./relay/member.ts";
import { PlainCrowd } from "./relay/plain-crowd.ts";
import type { ServerKind } from "./relay/server.ts";
import { SyncCrowd } from "./relay/sync-crowd.ts";
import {
  hocuspocusDialect,
  YjsCrowd,
  type YjsSpeech,
  yWebsocketDialect,
} from "./relay/yjs-crowd.ts";
import { yjsBench } from "./yjs.ts";

interface Subject {
  readonly name: string;
  readonly server: ServerKind;
  readonly crowd: Crowd;
}

/** The size of an entry with one or two keystrokes. */
const messageBytes = 118;
const fanOutPerSecond = 45_000;
const lightPerSecond = 10_000;
/** Prepared for a saturated server. A faster one ends its round early. */
const saturatedPerSecondMax = 300_000;
const ephemeralsPerSecond = 17_000;
/**
 * A round's duration. Work after the last message counts too, so it must be long enough to make
 * that negligible.
 */
const measuredSeconds = 6;
/** The latency above which a server counts as overloaded. */
const lateMs = 50;

const parts = {
  "fan-out": fanOut,
  light: lightLoad,
  most: saturated,
  steps: mostPerSecond,
  room: oneLargeRoom,
  ephemerals,
  idle: idleSessions,
  stalled: stalledReader,
};

export const relayBench: Bench = {
  name: "relay",
  parts: Object.keys(parts),
  about:
    "what a relay takes for each message it hands on, beside other servers; with yjs and postgres",
  async run(say, isShort, part) {
    const [load = 0] = loadavg();
    const plain: Subject = {
      name: "bare ws",
      server: "bare",
      crowd: new PlainCrowd(messageBytes),
    };
    const figures: Figure[] = [
      { figure: "machine's load at the start", value: load, unit: "", reference: null, goal: null },
    ];
    for (const [name, measure] of Object.entries(parts)) {
      if (part !== undefined && part !== name) continue;
      const found = await makingWay(say, () => measure(plain, say, isShort));
      // The run takes minutes, so print results as they become available.
      for (const { figure, value, unit } of found)
        say(`${figure}: ${value.toPrecision(3)} ${unit}`);
      figures.push(...found);
    }
    if (part === undefined) {
      for (const { run } of [yjsBench, postgresBench]) figures.push(...(await run(say, isShort)));
    }
    const [loadAfter = 0] = loadavg();
    const last = { figure: "machine's load at the end", value: loadAfter, unit: "" };
    return [...figures, { ...last, reference: null, goal: null }];
  },
};

type Say = (words: string) => void;

const yjsRoomsFor = (size: Size, says?: YjsSpeech): Subject => ({
  name: "/yjs",
  server: "skein",
  crowd: new YjsCrowd(yWebsocketDialect("/yjs"), size, says),
});

const hocuspocusFor = (size: Size): Subject => ({
  name: "Hocuspocus 4, nothing stored",
  server: "hocuspocus",
  crowd: new YjsCrowd(hocuspocusDialect, size),
});

/** Many rooms of ten, everybody writes. */
async function fanOut(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const seconds = isShort ? 1 : measuredSeconds;
  const size = roomsOfTen(isShort, fanOutPerSecond, seconds + warmSeconds);
  say("preparing what is said");
  const quiet = await SyncCrowd.gather(size, {
    says: "entries",
    clocks: seconds + warmSeconds + 4,
  });
  const subjects: Subject[] = [
    bare,
    { name: "/sync", server: "skein", crowd: quiet },
    { name: "/sync with receipts", server: "skein", crowd: quiet.withReceipts() },
    yjsRoomsFor(size),
    {
      name: "y-websocket 1.5 with LevelDB",
      server: "y-websocket",
      crowd: new YjsCrowd(yWebsocketDialect(""), size),
    },
    hocuspocusFor(size),
  ];
  const load = { ...size, deliveriesPerSecond: fanOutPerSecond, seconds };
  const taken = await inTurns(subjects, isShort ? 1 : 3, load, say);
  const title = "fan-out, rooms of 10";
  return [
    ...cpuFigures(title, subjects, taken, { "/sync": "<= 1.5 ×", "/yjs": "<= 1 ×" }),
    ...latencyFigures(title, subjects, taken, null),
  ];
}

/** A load that leaves CPU time to spare, so nothing should wait for a batch. */
async function lightLoad(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const seconds = isShort ? 1 : measuredSeconds;
  const size = roomsOfTen(isShort, lightPerSecond, seconds + warmSeconds);
  const crowd = await SyncCrowd.gather(size, { says: "entries" });
  const subjects: Subject[] = [bare, { name: "/sync", server: "skein", crowd }, yjsRoomsFor(size)];
  const load = { ...size, deliveriesPerSecond: lightPerSecond, seconds };
  const taken = await inTurns(subjects, isShort ? 1 : 3, load, say);
  const title = "light load, rooms of 10";
  return [
    ...cpuFigures(title, subjects, taken, {}),
    ...latencyFigures(title, subjects, taken, null),
  ];
}

/** Deliveries per CPU second of a server that always has work. A pause costs only its own CPU time. */
async function saturated(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const seconds = isShort ? 1 : measuredSeconds;
  const deliveriesPerSecond = isShort ? lightPerSecond : saturatedPerSecondMax;
  const rooms = roomsOfTen(isShort, deliveriesPerSecond, seconds + warmSeconds);
  const size = { ...rooms, long: rooms.long + Math.ceil(rooms.messages / burstPerWriter) };
  say("preparing what is said");
  const crowd = await SyncCrowd.gather(size, { says: "entries" });
  const subjects: Subject[] = [
    bare,
    { name: "/sync", server: "skein", crowd },
    yjsRoomsFor(size),
    hocuspocusFor(size),
  ];
  const load = { ...size, deliveriesPerSecond, seconds, saturates: true };
  const taken = await inTurns(subjects, isShort ? 1 : 5, load, say);
  const ratesOf = (subject: Subject): number[] =>
    (taken.get(subject) ?? []).map(({ cpuUs }) => 1e6 / cpuUs);
  const title = "saturated, rooms of 10";
  const figures = [...taken].flatMap(([subject, rounds]) => {
    const figure = (name: string, value: number, unit: string): Figure => ({
      figure: `${title}, ${subject.name}: ${name}`,
      value,
      unit,
      reference: null,
      goal: null,
    });
    const rates = ratesOf(subject);
    const reference = subject === bare ? null : median(ratesOf(bare));
    return [
      { ...figure("deliveries per CPU second", median(rates), "/s"), reference },
      figure("slowest round", Math.min(...rates), "/s"),
      figure("fastest round", Math.max(...rates), "/s"),
      figure("server's CPU use", 100 * median(rounds.map((each) => each.serverLoad)), "%"),
      figure(
        "load generator's CPU use",
        100 * median(rounds.map((each) => each.generatorLoad)),
        "%",
      ),
    ];
  });
  return [...figures, ...latencyFigures(title, subjects, taken, null)];
}

/** Raises the rate until messages arrive late. Allows two retries, because of machine noise. */
async function mostPerSecond(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const rates = isShort
    ? [100_000]
    : [25, 50, 75, 100, 125, 150, 200, 250, 300, 350, 400, 500, 600].map(thousand);
  const seconds = isShort ? 1 : 2;
  const steps = [...rates, ...rates.slice(-againMax)];
  const deliveries = steps.reduce((all, rate) => all + rate * seconds, 0);
  const inAll = steps.length * seconds + warmSeconds;
  const size = roomsOfTen(isShort, (deliveries + fanOutPerSecond * warmSeconds) / inAll, inAll);
  say("preparing what is said");
  const crowd = await SyncCrowd.gather(size, { says: "entries" });
  const subjects: Subject[] = [bare, { name: "/sync", server: "skein", crowd }, yjsRoomsFor(size)];
  const most = new Map<Subject, Taken>();
  for (const subject of subjects) {
    const server = await ServerProcess.start(subject.server);
    try {
      const speakers = await Speakers.enter(server, { ...subject, ...size });
      await speakers.speak(fanOutPerSecond, warmSeconds);
      const isInTime = async (rate: number): Promise<boolean> => {
        const taken = await speakers.speak(rate, seconds);
        say(
          `${subject.name} at ${rate}/s: median ${taken.p50Ms.toFixed(1)} ms, p99 ${taken.p99Ms.toFixed(0)} ms`,
        );
        if (taken.p99Ms > lateMs) return false;
        most.set(subject, whole(subject, taken));
        return true;
      };
      let again = 0;
      for (const rate of rates) {
        if (await isInTime(rate)) continue;
        if (++again > againMax || !(await isInTime(rate))) break;
      }
      speakers.close();
    } finally {
      await server.stop();
    }
  }
  const goals: Readonly<Record<string, string>> = { "/yjs": ">= 4.3 ×" };
  const title = `most with p99 below ${lateMs} ms`;
  const atMost = new Map([...most].map(([subject, taken]) => [subject, [taken]]));
  return [
    ...subjects.map((subject) => ({
      figure: `${title}, ${subject.name}`,
      value: most.get(subject)?.deliveriesPerSecond ?? 0,
      unit: "/s",
      reference: subject === bare ? null : (most.get(bare)?.deliveriesPerSecond ?? null),
      goal: goals[subject.name] ?? null,
    })),
    ...latencyFigures(title, subjects, atMost, null),
    ...cpuFigures(title, subjects, atMost, {}),
    ...[...most].map(([{ name }, { generatorLoad }]) => ({
      figure: `${title}, ${name}: load generator's CPU use`,
      value: 100 * generatorLoad,
      unit: "%",
      reference: null,
      goal: null,
    })),
  ];
}

const againMax = 2;
const thousand = (count: number): number => count * 1_000;

/** Five writers and hundreds of readers. */
async function oneLargeRoom(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const seconds = isShort ? 1 : measuredSeconds;
  const seats = isShort ? 100 : 500;
  const writers = 5;
  const total = fanOutPerSecond * (seconds + warmSeconds);
  const messages = Math.ceil(total / (seats - 1) / (writers - 1)) + 1;
  const size = { rooms: 1, seats, writers, messages, long: longIn(seconds + warmSeconds) };
  say("preparing what is said");
  const crowd = await SyncCrowd.gather(size, { says: "entries" });
  const subjects: Subject[] = [bare, { name: "/sync", server: "skein", crowd }, yjsRoomsFor(size)];
  const load = { ...size, deliveriesPerSecond: fanOutPerSecond, seconds };
  const taken = await inTurns(subjects, isShort ? 1 : 3, load, say);
  const title = `one room of ${seats}, ${writers} writers`;
  return [
    ...cpuFigures(title, subjects, taken, { "/sync": "<= 0.9 ×", "/yjs": "<= 0.9 ×" }),
    ...latencyFigures(title, subjects, taken, "<= 1 ×"),
  ];
}

/** Ephemeral messages such as cursors, which are not stored. */
async function ephemerals(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const seconds = isShort ? 1 : measuredSeconds;
  const size = roomsOfTen(isShort, ephemeralsPerSecond, seconds + warmSeconds);
  say("preparing the ephemeral messages");
  const crowd = await SyncCrowd.gather(size, { says: "ephemerals" });
  const subjects: Subject[] = [
    bare,
    { name: "/sync", server: "skein", crowd },
    yjsRoomsFor(size, "awareness"),
  ];
  const load = { ...size, deliveriesPerSecond: ephemeralsPerSecond, seconds };
  const taken = await inTurns(subjects, isShort ? 1 : 3, load, say);
  const title = "ephemeral messages or awareness, rooms of 10";
  return [
    ...cpuFigures(title, subjects, taken, { "/sync": "<= 1 ×", "/yjs": "<= 1 ×" }),
    ...latencyFigures(title, subjects, taken, null),
  ];
}

/** Idle connections in rooms of ten. */
async function idleSessions(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const size = { rooms: isShort ? 50 : 1_000, seats: 10, writers: 0, messages: 0, long: 0 };
  const count = size.rooms * size.seats;
  say(`letting ${count} in who say nothing`);
  const crowd = await SyncCrowd.gather(size, { says: "entries" });
  const figures: Figure[] = [];
  let reference: number | null = null;
  for (const subject of [bare, { name: "/sync", server: "skein", crowd } as const]) {
    const server = await ServerProcess.start(subject.server);
    try {
      const before = await server.usage("live");
      const speakers = await Speakers.enter(server, { ...subject, ...size });
      const after = await server.usage("live");
      await new Promise((resolve) => setTimeout(resolve, idleMs));
      const later = await server.usage();
      const value = (after.heapBytes - before.heapBytes) / count / 1_024;
      const goal = subject === bare ? null : "<= 10";
      const cpu = ((later.cpuMs - after.cpuMs) / idleMs) * 100;
      const title = `${count} idle sessions, ${subject.name}`;
      figures.push(
        { figure: `${title}: memory each`, value, unit: "KiB", reference, goal },
        { figure: `${title}: processor`, value: cpu, unit: "%", reference: null, goal: null },
      );
      reference = value;
      speakers.close();
    } finally {
      await server.stop();
    }
  }
  return figures;
}

const idleMs = 2_000;

/** One of three clients stops reading during heavy traffic. */
async function stalledReader(bare: Subject, say: Say, isShort: boolean): Promise<Figure[]> {
  const bytes = 65_536;
  const messages = (isShort ? 15 : 150) * 16;
  const mebibytes = (messages * bytes) / 1_048_576;
  say(`${mebibytes} MiB pass somebody who does not read`);
  const size = { rooms: 1, seats: 3, writers: 1, messages: 0, long: messages + warmMessages };
  const crowd = await SyncCrowd.gather(size, {
    says: "entries",
    bodyBytes: bytes,
  });
  const figures: Figure[] = [];
  let reference: number | null = null;
  for (const subject of [
    { ...bare, crowd: new PlainCrowd(bytes, bytes) },
    { name: "/sync", server: "skein", crowd } as const,
  ]) {
    const server = await ServerProcess.start(subject.server);
    try {
      const speakers = await Speakers.enter(server, { ...subject, ...size });
      const [writer, reader, stalled] = speakers.members;
      if (writer === undefined || reader === undefined) throw new Error("nobody is there");
      await speakers.pass(writer, reader, warmMessages);
      const before = await server.usage("live");
      stalled?.stall();
      await speakers.pass(writer, reader, messages);
      const after = await server.usage("live");
      const value = (after.heapBytes - before.heapBytes) / 1_048_576;
      const goal = subject.server === "bare" ? null : "<= 2";
      const figure = `a stalled reader while ${mebibytes} MiB pass, ${subject.name}`;
      figures.push({ figure, value, unit: "MiB", reference, goal });
      reference = value;
      speakers.close();
    } finally {
      await server.stop();
    }
  }
  return figures;
}

const warmMessages = 32;

/** Sizes the workload for the given delivery rate and duration. */
function roomsOfTen(isShort: boolean, deliveriesPerSecond: number, seconds: number): Size {
  const [rooms, seats] = [isShort ? 10 : 50, 10];
  const messages = (deliveriesPerSecond * seconds) / (seats - 1) / (rooms * seats - 1);
  return { rooms, seats, writers: seats, messages: Math.ceil(messages) + 1, long: longIn(seconds) };
}

/** The most latency probes that fit in this time, plus a margin for those after the end. */
const longIn = (seconds: number): number => Math.ceil((seconds * 1_000) / askEveryMs) + 10;

/** Returns each server's measurements for every round. */
async function inTurns(
  subjects: readonly Subject[],
  rounds: number,
  load: Omit<Load, "server" | "crowd">,
  say: Say,
): Promise<ReadonlyMap<Subject, readonly Taken[]>> {
  const taken = new Map<Subject, Taken[]>(subjects.map((subject) => [subject, []]));
  for (let round = 1; round <= rounds; round++) {
    for (const subject of subjects) {
      say(`round ${round} of ${rounds}, ${subject.name}`);
      taken.get(subject)?.push(whole(subject, await underLoad({ ...load, ...subject })));
    }
  }
  return taken;
}

/** Skein's relay must not get credit for messages that it did not deliver. */
function whole({ name, server }: Subject, taken: Taken): Taken {
  if (server !== "skein" || taken.arrivedShare >= 1) return taken;
  throw new Error(`${name} has delivered ${100 * taken.arrivedShare} % only`);
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

/** The first subject is what the others are compared with. */
function cpuFigures(
  title: string,
  subjects: readonly Subject[],
  taken: ReadonlyMap<Subject, readonly Taken[]>,
  goals: Readonly<Record<string, string>>,
): Figure[] {
  const values = subjects.map((subject) =>
    median((taken.get(subject) ?? []).map(({ cpuUs }) => cpuUs)),
  );
  return subjects.map(({ name }, index) => ({
    figure: `${title}, ${name}: processor time a delivery`,
    value: values[index] ?? Number.NaN,
    unit: "µs",
    reference: index === 0 ? null : (values[0] ?? null),
    goal: goals[name] ?? null,
  }));
}

function latencyFigures(
  title: string,
  subjects: readonly Subject[],
  taken: ReadonlyMap<Subject, readonly Taken[]>,
  goal: string | null,
): Figure[] {
  return (["p50Ms", "p99Ms"] as const).flatMap((quantile) => {
    const values = subjects.map((subject) =>
      median((taken.get(subject) ?? []).map((each) => each[quantile])),
    );
    const isTail = quantile === "p99Ms";
    return subjects.map(({ name }, index) => ({
      figure: `${title}, ${name}: ${isTail ? "p99" : "median"} on the way`,
      value: values[index] ?? Number.NaN,
      unit: "ms",
      reference: index === 0 ? null : (values[0] ?? null),
      goal: index > 0 && isTail ? goal : null,
    }));
  });
}
