/**
 * Runs one seed: activity with faults, convergence, activity without faults, and convergence again.
 * Some seeds end with an idle period. README.md lists the invariants.
 */
import { toHex } from "@skein/shared/bytes/bytes.ts";
import { dominates, seqOf } from "@skein/shared/clock/version-vector.ts";
import { KvFailure } from "@skein/shared/device/kv.ts";
import { ReadModels } from "@skein/shared/read-models/read-models.ts";
import type { DocumentId, ReplicaId } from "@skein/shared/id/id.ts";
import { DamagedEntries } from "@skein/shared/log/damage.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import type { Replica } from "@skein/shared/replica.ts";
import type { Hole } from "@skein/shared/sync/log-repair.ts";
import { catalog, channel, note } from "./books.ts";
import { heal, strike } from "./faults.ts";
import { healingDeadline } from "./healing.ts";
import { updatesIn } from "./sim-snapshots.ts";
import { type Loss, lossesOf, untold } from "./losses.ts";
import type { Mutant } from "./mutants.ts";
import { faultKinds, type Options } from "./options.ts";
import { damageOf, strangeness } from "./rot.ts";
import type { SimDevice } from "./sim-device.ts";
import { checkGone, letSomeGo } from "./sim-expiry.ts";
import { loadEngines, readAnew } from "./sim-documents.ts";
import { World } from "./world.ts";
import { startCopies } from "./copies.ts";
import { rowsFor } from "./sim-inboxes.ts";
import { limits } from "@skein/shared/protocol/limits.ts";

export interface Outcome {
  readonly options: Options;
  readonly violations: readonly string[];
  readonly events: number;
  readonly virtualMs: number;
  readonly writes: number;
  /** How often each fault and rare event occurred. */
  readonly fired: ReadonlyMap<string, number>;
  /** Frames sent, by type number. */
  readonly frames: ReadonlyMap<number, number>;
  /** How honest connections ended, by code. */
  readonly endings: ReadonlyMap<number, number>;
  readonly traceHash: string;
  readonly lines: readonly string[];
}

export async function run(options: Options, mutant?: Mutant): Promise<Outcome> {
  // Simulated events block the event loop (schedule.ts), so let signals and timers run between
  // seeds.
  await new Promise((resolve) => setImmediate(resolve));
  if (options.documents) await loadEngines();
  // Load this now, because an import during the run would take real time.
  if (options.snapshots) {
    await import("@skein/shared/device/snapshot/installation.ts");
    await import("@skein/shared/device/snapshot/checkpoint-builder.ts");
  }
  const undo = mutant?.plant?.();
  const world = await World.begin(options, mutant);
  const { logsMax } = limits;
  if (options.formerMembers !== undefined) Object.assign(limits, { logsMax: options.devices + 1 });
  try {
    await play(world);
  } catch (error) {
    world.ground.bug(error);
  } finally {
    Object.assign(limits, { logsMax });
    undo?.();
  }
  const { ground, books } = world;
  return {
    options,
    violations: ground.violations,
    events: ground.schedule.count,
    virtualMs: ground.nowMs,
    writes: books.writeCount,
    fired: ground.fired,
    frames: ground.frames,
    endings: books.endings,
    traceHash: ground.trace.hash,
    lines: ground.trace.last(200),
  };
}

const journeyMs = 2_500;

async function play(world: World): Promise<void> {
  const { options } = world.ground;
  if (options.journey && !(await journey(world))) return;
  startCopies(world);
  await activity(world, options.faultySeconds * 1_000, true);
  heal(world);
  if (!(await converges(world, "after healing"))) return;
  await update(world);
  if (options.disappearing) await letSomeGo(world);
  await activity(world, options.activeSeconds * 1_000, false);
  if (!(await converges(world, "after renewed activity"))) return;
  await check(world);
  await quiet(world, options.quietSeconds * 1_000);
}

/** Devices sync, write offline, and reconnect one at a time. */
async function journey(world: World): Promise<boolean> {
  const { ground, devices, relays } = world;
  await activity(world, 300, false);
  if (!(await converges(world, "before they part"))) return false;
  const isolate = (device: SimDevice, isAway: boolean): void => {
    for (const relay of relays) device.isolate(relay, isAway);
  };
  for (const device of devices) isolate(device, true);
  await activity(world, journeyMs, false);
  for (const away = [...devices]; away.length > 0;) {
    const [back] = away.splice(ground.dice.between(0, away.length - 1), 1);
    if (back !== undefined) isolate(back, false);
    await activity(world, ground.dice.between(100, 1_000), false);
  }
  ground.fire("all wrote offline");
  return converges(world, "after a journey");
}

/** Updates every tab to the newer app. A frozen tab updates when it wakes. */
async function update({ ground, devices }: World): Promise<void> {
  const older = () => devices.flatMap(({ tabs }) => tabs.filter(({ isOlder }) => isOlder));
  while (older().length > 0) {
    for (const tab of older()) tab.device.update(tab);
    await ground.schedule.runUntil(ground.nowMs + 1_000);
  }
}

/** Runs user activity for `forMs`, optionally with faults. */
async function activity(world: World, forMs: number, faulty: boolean): Promise<void> {
  const { ground } = world;
  const { options, dice, schedule } = ground;
  const stepMs = 100;
  const perStep = (perSecond: number): boolean =>
    perSecond > 0 && dice.chance((perSecond * stepMs) / 1_000);
  const endMs = ground.nowMs + forMs;
  while (ground.nowMs < endMs && ground.violations.length === 0) {
    for (const device of world.devices) {
      const { awake } = device;
      if (awake.length > 0 && perStep(options.writesPerSecond)) {
        for (let count = 0; count < options.burst; count++) dice.pick(awake).write();
      }
      if (perStep(options.readsPerSecond)) device.leader?.read();
      if (perStep(options.ephemeralsPerSecond)) device.leader?.sendEphemeral();
    }
    for (const kind of faulty ? faultKinds : []) {
      if (!perStep(options.faults[kind])) continue;
      // Finish all undelayed work first, so that nothing crashes in the middle of a step.
      await schedule.runUntil(ground.nowMs);
      await strike(world, kind);
    }
    await schedule.runUntil(ground.nowMs + stepMs);
  }
}

async function converges(world: World, when: string): Promise<boolean> {
  const { ground } = world;
  const sinceMs = ground.nowMs;
  const isOverdue = healingDeadline(world);
  let why = "nothing was compared";
  while (!isOverdue() && ground.violations.length === 0) {
    await ground.schedule.runUntil(ground.nowMs + 1_000);
    const reason = await disagreement(world);
    if (reason === undefined) return true;
    why = reason;
  }
  if (ground.violations.length === 0) {
    ground.violated(`no convergence within ${(ground.nowMs - sinceMs) / 1_000} s ${when}: ${why}`);
  }
  return false;
}

/** Describes the first entry that is not yet stored, applied or acknowledged everywhere. */
async function disagreement(world: World): Promise<string | undefined> {
  if (world.books.hasForked) return forkedDisagreement(world);
  const losses = await lossesOf(world);
  const all = new Map<ReplicaId, number>();
  for (const device of world.devices) {
    const { replica, disk } = device;
    all.set(replica, losses.get(device)?.heldTo ?? seqOf(disk.durableEver, replica));
  }
  for (const device of world.devices) {
    const reason = behind(world, device, all, losses) ?? (await damage(world, device, all));
    if (reason !== undefined) return `device ${device.index} ${reason}`;
  }
  for (const relay of world.relays) {
    for (const [author, seq] of all) {
      const held = seqOf(relay.durable, author);
      if (held < seq) return `${relay.name} holds ${held} of ${author.slice(0, 4)}, not ${seq}`;
    }
  }
  if (world.ground.formerMembers) return world.ground.formerMembers.disagreement(world);
  return world.equivocator && mistrustedDisagreement(world);
}

/**
 * All parties must store the same logs of the member who forks deliberately, and devices must apply
 * them.
 */
async function mistrustedDisagreement(world: World): Promise<string | undefined> {
  for (const { index, leader } of world.devices) {
    const unapplied = leader?.tab.replica?.unapplied ?? 0;
    if (unapplied > 0) return `device ${index} has not applied ${unapplied}`;
  }
  return differentLogs(world, ({ replica }) => !world.books.isHonest(replica));
}

/** Describes the first party whose selected logs differ from the first device's. */
async function differentLogs(
  { devices, relays }: World,
  counts: (head: LogHead) => boolean,
): Promise<string | undefined> {
  const named = (heads: Iterable<LogHead>): string =>
    [...heads].filter(counts).map(nameOfLog).sort().join(" ");
  let first: string | undefined;
  const compare = (who: string, heads: Iterable<LogHead>): string | undefined => {
    const logs = named(heads);
    first ??= logs;
    return logs === first ? undefined : `${who} holds ${logs}, not ${first}`;
  };
  for (const { index, leader } of devices) {
    const held = leader?.tab.replica?.exchange.holdings.logs;
    if (held === undefined) return `device ${index} has no leader`;
    const reason = compare(`device ${index}`, held.values());
    if (reason !== undefined) return reason;
  }
  for (const { name, store } of relays) {
    const reason = compare(name, (await store.heads()).values());
    if (reason !== undefined) return reason;
  }
  return undefined;
}

const nameOfLog = ({ replica, to, hash }: LogHead): string =>
  `${replica.slice(0, 4)}:${to}/${toHex(hash).slice(0, 4)}`;

/**
 * Like `disagreement`, after a fork. Log ids are unknown until it heals. Then all parties must
 * store the same logs, and devices must have applied and acknowledged them.
 */
async function forkedDisagreement(world: World): Promise<string | undefined> {
  for (const device of world.devices) {
    const who = `device ${device.index}`;
    const tab = device.leader?.tab;
    const replica = tab?.replica;
    if (tab === undefined || replica === undefined) return `${who} has no leader`;
    if (device.tabs.some((each) => each.tab.writer.pending > 0)) return `${who} writes`;
    if (device.tabs.some((each) => each.documents?.isPulling)) return `${who} reads its note`;
    if (replica.unapplied > 0) return `${who} has not applied ${replica.unapplied}`;
    const { phase = "settled" } = tab.keeper ?? {};
    if (phase !== "settled") return `${who} is still ${phase}`;
    const head = replica.exchange.holdings.to(replica.ownLog);
    if (tab.sentTo < head) return `${who} is told that ${tab.sentTo} is stored, not ${head}`;
    for (const other of world.devices) {
      // A device addresses no receipts to itself.
      if (tab.registerStore?.routes !== undefined && other.replica === device.replica) continue;
      const clock = seqOf(tab.board.clock(other.replica), replica.ownLog);
      if (clock < head) return `${who} sees ${other.index}'s clock at ${clock}, not ${head}`;
    }
    const untold = device.leader?.ticks?.missing();
    if (untold !== undefined) return `${who} ${untold}`;
  }
  return differentLogs(world, () => true);
}

function behind(
  world: World,
  device: SimDevice,
  all: ReadonlyMap<ReplicaId, number>,
  losses: ReadonlyMap<SimDevice, Loss>,
): string | undefined {
  const tab = device.leader?.tab;
  const replica = tab?.replica;
  if (tab === undefined || replica === undefined) return "has no leader";
  if (device.tabs.some((each) => each.tab.writer.pending > 0)) return "has not committed all";
  const loss = losses.get(device);
  for (const [author, seq] of all) {
    // A tab that dies right after a commit notifies no one. The leader rereads the log later.
    const held = replica.exchange.holdings.to(author);
    if (held < seq) return `knows of ${held} of ${author.slice(0, 4)}, not ${seq}`;
  }
  const reason = loss && untold(device, loss);
  if (reason !== undefined) return reason;
  for (const [author, seq] of all) {
    const applied = seqOf(replica.applied.vector, author);
    if (applied < seq) return `applied ${applied} of ${author.slice(0, 4)}, not ${seq}`;
  }
  if (tab.keeper !== undefined && tab.keeper.phase !== "settled") {
    return `is still ${tab.keeper.phase}`;
  }
  const { updates, changes } = world.books.rowsOf(device);
  for (const { documents } of device.tabs) {
    const reason = documents?.behind(updates, changes);
    if (reason !== undefined) return reason;
  }
  const head = seqOf(all, device.replica);
  if (head > 0 && tab.sentTo < head) return `is told that ${tab.sentTo} is stored, not ${head}`;
  for (const other of world.devices) {
    if (other === device) continue;
    const clock = seqOf(tab.board.clock(other.replica), device.replica);
    if (clock < head) return `sees ${other.index}'s clock at ${clock}, not ${head}`;
    const published = other.leader?.tab.board.readMark(channel, other.replica);
    if (
      published !== undefined &&
      !dominates(
        tab.board.readMark(channel, other.replica),
        rowsFor(tab.registerStore?.routes, other.replica, published),
      )
    ) {
      return `has not seen what ${other.index} read`;
    }
    for (const said of other.leader?.tab.replica?.exchange.holdings.registers ?? []) {
      if (said.replica !== other.replica) continue;
      const held = replica.exchange.holdings.register(said.replica, said.name);
      if (held === undefined || held.number < said.number) {
        return `has ${held?.number ?? "none"} of a register of ${other.index}, not ${said.number}`;
      }
    }
  }
  return undefined;
}

/** The corrupted ranges that each leader was made to read, so that it can detect them. */
const nudged = new WeakMap<Replica, Set<string>>();

/** Describes a device's unreadable entries, and makes it read each range once. */
async function damage(
  world: World,
  device: SimDevice,
  all: ReadonlyMap<ReplicaId, number>,
): Promise<string | undefined> {
  const { ground } = world;
  const replica = device.leader?.tab.replica;
  if (!ground.fired.has("flipped bits") || replica === undefined) return undefined;
  let reason: string | undefined;
  for (const [author, seq] of all) {
    let letGo = -1;
    for (const { first, last } of await damageOf(world, device, author)) {
      if (first > seq) continue;
      // Entries directly after an unrecoverable range cannot be linked to the chain.
      if (await isLetGo(device, author, { first, last }, letGo === first - 1)) {
        letGo = last;
        continue;
      }
      reason = `cannot read ${author.slice(0, 4)}:${first} to ${last}`;
      const known = nudged.get(replica) ?? new Set();
      nudged.set(replica, known);
      const name = `${author}:${first}`;
      if (known.has(name)) continue;
      known.add(name);
      replica.exchange.read(author, first, 1).catch((error: unknown) => {
        if (error instanceof KvFailure) known.delete(name);
        else if (!(error instanceof DamagedEntries)) ground.bug(error);
      });
    }
  }
  return reason;
}

/**
 * Whether relays have pruned the corrupted entries, so that they cannot be repaired. The device
 * must have applied them, and must report them as unreadable.
 */
async function isLetGo(
  device: SimDevice,
  author: ReplicaId,
  hole: Hole,
  isBehindOne: boolean,
): Promise<boolean> {
  const replica = device.leader?.tab.replica;
  if (replica === undefined || seqOf(replica.applied.vector, author) < hole.last) return false;
  for (const { store } of device.relays) {
    const { from = 1 } = (await store.heads()).get(author) ?? {};
    if (from <= hole.first && !isBehindOne) return false;
  }
  const known = replica.exchange.holes.get(author) ?? [];
  return known.some(({ first, last }) => first <= hole.last && last >= hole.first);
}

/** Checks the invariants that apply after convergence. */
async function check(world: World): Promise<void> {
  const { ground, books } = world;
  if (ground.options.disappearing) {
    await checkGone(world, async (device) => (await contentOf(world, device)).messages);
    // Attackers kept running during that check.
    if (!(await converges(world, "after messages were let go of"))) return;
  }
  const losses = await lossesOf(world);
  const isLost = (name: string): boolean => {
    const write = books.writeNamed(name);
    const loss = write && losses.get(write.device);
    return loss !== undefined && (write?.entry ?? Infinity) > loss.heldTo;
  };
  const contents: string[] = [];
  for (const device of world.devices) {
    const { messages, updates, changes } = await contentOf(world, device);
    const seen = new Set([...messages, ...updates, ...changes]);
    // Real engines produce several updates for one write.
    if (!ground.options.documents && seen.size !== messages.length + updates.length) {
      ground.violated(`device ${device.index} shows something twice`);
    }
    for (const { name, document, disappears } of books.waiting) {
      if (disappears) continue;
      // An engine's snapshot lists its contents by seq, which a fork makes ambiguous. Only equality
      // is checked.
      if (books.hasForked && ground.options.documents && document !== channel) continue;
      if (!seen.has(name) && !isLost(name)) ground.violated(`device ${device.index} lost ${name}`);
    }
    contents.push(messages.filter((name) => !isLost(name)).join(" "));
  }
  if (new Set(contents).size > 1) ground.violated("devices show different channels");
  if (losses.size === 0 && !books.hasForked) await sameMessages(world);
  await sameLogs(world, losses);
  if (ground.options.documents) await sameDocuments(world);
}

/** Checks that amended messages are the same everywhere, and follow the merge rules. */
async function sameMessages({ ground, books, devices }: World): Promise<void> {
  if (books.chat === undefined) return;
  const { tag } = ground.space;
  const shown = new Set<string>();
  for (const device of devices) {
    const models = new ReadModels(device.disk.inspect());
    const { messages } = await models.messagesBefore(tag, channel, undefined, 100_000);
    const looked = await books.chat.look(models, tag, channel, messages);
    for (const what of looked.broken) ground.violated(`device ${device.index} shows ${what}`);
    shown.add(looked.shown);
  }
  if (shown.size > 1) ground.violated("devices show different things of one message");
  ground.fire("messages changed");
}

/** Checks that the note and catalog are the same in every tab, and when reloaded from every disk. */
async function sameDocuments(world: World): Promise<void> {
  const { ground } = world;
  let first: { readonly note: string; readonly catalog: string } | undefined;
  for (const device of world.devices) {
    const states = device.tabs.map((tab) => tab.documents?.state());
    for (const state of [...states, await readAnew(ground, device)]) {
      if (state === undefined) continue;
      first ??= state;
      if (state.note !== first.note) {
        ground.violated(`device ${device.index} shows another note`);
      }
      if (state.catalog !== first.catalog) {
        ground.violated(`device ${device.index} shows another catalog`);
      }
    }
  }
  ground.fire("documents compared");
}

async function contentOf(
  world: World,
  device: SimDevice,
): Promise<Readonly<Record<"messages" | "updates" | "changes", readonly string[]>>> {
  const { tag } = world.ground.space;
  const models = new ReadModels(device.disk.inspect());
  const page = await models.messagesBefore(tag, channel, undefined, 100_000);
  const named = async (document: DocumentId): Promise<string[]> => {
    const { snapshot, updates } = await models.documents.document(tag, document);
    const shown = updates.map((update) => world.books.nameOf(update) ?? "?");
    if (snapshot === undefined) return shown;
    if (!world.ground.options.documents) {
      return [
        ...updatesIn(snapshot.bytes).map((each) => world.books.nameOf(each) ?? "?"),
        ...shown,
      ];
    }
    const covered = world.books.waiting.filter(
      ({ document: of, entry, device: { replica } }) =>
        of === document && entry !== undefined && entry <= (snapshot.vector.get(replica) ?? 0),
    );
    return [...covered.map(({ name }) => name), ...shown];
  };
  return {
    messages: page.messages.map(({ text }) => text.split(" ", 1)[0] ?? "?"),
    updates: await named(note),
    changes: world.ground.options.documents ? await named(catalog) : [],
  };
}

/** Checks that logs are identical on all devices and relays. */
async function sameLogs(world: World, losses: ReadonlyMap<SimDevice, Loss>): Promise<void> {
  const heads = new Map<ReplicaId, string>();
  const compare = (who: string, replica: ReplicaId, to: number, hash: Uint8Array): void => {
    const name = `${to}/${toHex(hash)}`;
    const known = heads.get(replica);
    if (known === undefined) heads.set(replica, name);
    else if (known !== name) world.ground.violated(`${who} has another log of ${replica}`);
  };
  for (const device of world.devices) {
    for (const head of device.leader?.tab.replica?.exchange.holdings.logs.values() ?? []) {
      if (head.replica === device.replica && losses.has(device)) continue;
      compare(`device ${device.index}`, head.replica, head.to, head.hash);
    }
  }
  for (const relay of world.relays) {
    for (const [replica, { to, hash }] of await relay.store.heads()) {
      compare(relay.name, replica, to, hash);
    }
  }
  if (heads.size > limits.logsMax) world.ground.fire("log limit passed");
  if (losses.size > 0) world.ground.fire("damaged log told");
  if (!world.ground.fired.has("mended in place") || world.books.hasForked) return;
  for (const device of world.devices) {
    for (const replica of heads.keys()) {
      if (replica === device.replica && losses.has(device)) continue;
      if ((await damageOf(world, device, replica)).length > 0) {
        world.ground.fire("damage below a snapshot told");
        continue;
      }
      const reason = await strangeness(world, device, replica);
      if (reason !== undefined) world.ground.violated(`device ${device.index} ${reason}`);
    }
  }
}

/** Per idle connection: pings and pongs in both directions, one comparison, and a margin. */
const framesPerMinuteMax = 28;

/** Checks that idle connections carry little traffic. */
async function quiet(world: World, forMs: number): Promise<void> {
  const { ground } = world;
  if (forMs === 0 || ground.violations.length > 0) return;
  const before = new Map(world.wires.map((wire) => [wire, wire.frames]));
  await ground.schedule.runUntil(ground.nowMs + forMs);
  for (const wire of world.wires) {
    const frames = wire.frames - (before.get(wire) ?? 0);
    if (frames <= (framesPerMinuteMax * forMs) / 60_000) continue;
    ground.violated(`${frames} frames went over an idle wire in ${forMs / 1_000} s`);
  }
  if ((await disagreement(world)) !== undefined) ground.violated("an idle world fell apart");
}
