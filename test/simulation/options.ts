/**
 * Derives sizes, delays and fault rates from a seed. Each seed omits some faults entirely, so that
 * rare combinations occur (swarm testing; Groce et al., ISSTA 2012).
 */
import { Prng } from "@skein/shared/simulated/prng.ts";

export interface Options {
  readonly seed: number;
  readonly devices: number;
  readonly tabsMax: number;
  readonly relays: number;
  /** All relays share a store and a bus. Otherwise only devices carry data between them. */
  readonly sharedStore: boolean;
  /** The bus's maximum delay. */
  readonly busMsMax: number;
  /** The bus may lose messages, and a relay may die between a commit and its publication. */
  readonly busForgets: boolean;
  /** The number of relays that a device connects to at once. */
  readonly linksPerDevice: number;
  readonly latencyMsMax: number;
  readonly diskMsMax: number;
  readonly cipherMsMax: number;
  readonly faultySeconds: number;
  /** How long users keep writing after the faults end. */
  readonly activeSeconds: number;
  /** Per device. */
  readonly writesPerSecond: number;
  /** The number of writes that a user makes at once. */
  readonly burst: number;
  /** The maximum size of a write. Encryption costs real time, so few seeds use large ones. */
  readonly textBytesMax: number;
  readonly readsPerSecond: number;
  readonly ephemeralsPerSecond: number;
  /** Note and catalog are real documents of Yjs and Automerge; otherwise updates are opaque. */
  readonly documents: boolean;
  /** Corruption also hits unsynced own entries, which cannot be recovered. */
  readonly lonelyDamage: boolean;
  /** A restored device writes before it has recovered its later entries, so its log forks. */
  readonly forks: boolean;
  /** The number of copies of one old backup that start and keep running. */
  readonly copies?: number;
  /** Devices publish, confirm and load snapshots, one device joins late, and relays prune entries. */
  readonly snapshots: boolean;
  /** Devices also connect directly. */
  readonly peers: boolean;
  /** Users also edit, delete, react to, reply to and pin messages. */
  readonly amendments: boolean;
  /** Some messages disappear, on some devices weeks before the others. */
  readonly disappearing: boolean;
  /** All devices first write offline, and then reconnect one at a time. */
  readonly journey: boolean;
  /** Delivery clocks and read marks are held back for some seconds, as in spaces of many devices. */
  readonly largeSpace: boolean;
  /** Receipts go to their authors' inboxes. All relays must share one store. */
  readonly inboxes?: boolean;
  /** The number of former members. The log limit is lowered to the number of devices plus one. */
  readonly formerMembers?: number;
  /** Tabs write at once, and one that gets the log's lock often freezes with it. */
  readonly freezesLockHolders?: boolean;
  /** Some tabs run an older app that does not understand notes. All update before the end. */
  readonly twoVersions: boolean;
  /** The length of the final idle period, in which nothing may change. */
  readonly quietSeconds: number;
  /** Faults per simulated second. 0 disables a fault. */
  readonly faults: Readonly<Record<FaultKind, number>>;
}

/** The rate of each fault in a long seed. */
const strikesPerSecond = {
  cut: 0.4,
  "half-open": 0.15,
  partition: 0.15,
  clog: 0.3,
  "slow reader": 0.2,
  "relay crash": 0.2,
  "relay store restored": 0.1,
  "relay disk failure": 0.25,
  duplicate: 0.5,
  "tab killed": 0.4,
  "tab closed": 0.3,
  "tab frozen": 0.5,
  "power cut": 0.2,
  quota: 0.3,
  "clock jump": 0.3,
  hostile: 0.8,
  "flipped bits": 0.4,
  "profile restored": 0.2,
  "profile cloned": 0.2,
  "bus loss": 0.3,
  "bus outage": 0.3,
  equivocation: 0.8,
} as const;

export type FaultKind = keyof typeof strikesPerSecond;
export const faultKinds = Object.keys(strikesPerSecond) as FaultKind[];
/** These use a separate random stream, so that earlier pinned seeds do not change. */
const newerKinds: ReadonlySet<FaultKind> = new Set(["flipped bits", "profile restored"]);
/** Only where logs may fork. */
const forkingKinds: ReadonlySet<FaultKind> = new Set(["profile cloned"]);
/** Only with a lossy bus. */
const busKinds: ReadonlySet<FaultKind> = new Set(["bus loss", "bus outage"]);
/** Only with a member who forks deliberately. */
const memberKinds: ReadonlySet<FaultKind> = new Set(["equivocation"]);
const laterKinds: ReadonlySet<FaultKind> = new Set([
  ...newerKinds,
  ...forkingKinds,
  ...busKinds,
  ...memberKinds,
]);

/** The composition of a sweep. Unless noted, a number is the fraction of seeds with that feature. */
export interface Mix {
  /** Real CRDT documents. */
  readonly documents: number;
  /** Long runs. Many short runs find more bugs in the same time. */
  readonly long: number;
  /** Not a fraction: scales a short seed's duration, and keeps its number of faults. */
  readonly pace: number;
  /** Among long seeds, enough data to fill the flow-control windows. */
  readonly bulky: number;
  /** Among seeds with several relays, a shared store and bus. */
  readonly sharedStores: number;
  /** Among those, a lossy bus. With 1, every seed has a shared store and a lossy bus. */
  readonly busForgets: number;
  /** Corruption of unsynced own entries. */
  readonly lonelyDamage: number;
  /** A restored device that may fork its log. */
  readonly forks: number;
  /** Several running copies of one device. */
  readonly copies: number;
  /** Snapshots. Such a seed costs as much as thirty others. */
  readonly snapshots: number;
  /** A member who forks deliberately. */
  readonly equivocators: number;
  /** Tabs with two app versions. */
  readonly twoVersions: number;
  /** Direct connections. */
  readonly peers: number;
  /** Changes to messages. */
  readonly amendments: number;
  /** Disappearing messages. */
  readonly disappearing: number;
  /** An initial offline period. */
  readonly journeys: number;
  /** Delayed delivery clocks, as in large spaces. */
  readonly largeSpace: number;
  /** Among seeds with one store, receipts in inboxes. */
  readonly inboxes?: number;
  /** More former members than the log limit allows. */
  readonly aged?: number;
  /** Tabs that freeze while they hold the log's lock. */
  readonly frozenLocks?: number;
  /** The faults of `newerKinds` that no seed has. */
  readonly without: readonly FaultKind[];
  /** The faults that every seed has at a high rate. */
  readonly often: readonly FaultKind[];
}

export const usualMix: Mix = {
  documents: 0.05,
  long: 0.015,
  pace: 0.6,
  bulky: 0.1,
  sharedStores: 0.5,
  busForgets: 0.7,
  lonelyDamage: 0.02,
  forks: 0.02,
  copies: 0.01,
  snapshots: 0.008,
  equivocators: 0.02,
  twoVersions: 0.02,
  peers: 0.05,
  amendments: 0.06,
  disappearing: 0.03,
  journeys: 0,
  largeSpace: 0.05,
  without: [],
  often: [],
};
/** For seeds that were pinned when all runs were longer. */
export const longerMix: Mix = {
  ...usualMix,
  pace: 1,
  copies: 0,
  bulky: 0.2,
  snapshots: 0.02,
  peers: 0,
  amendments: 0,
  disappearing: 0,
  largeSpace: 0,
};
/** For seeds that were pinned before corruption, profile restores and shared stores existed. */
export const earlyMix: Mix = {
  ...longerMix,
  sharedStores: 0,
  busForgets: 0,
  lonelyDamage: 0,
  forks: 0,
  snapshots: 0,
  equivocators: 0,
  twoVersions: 0,
  without: [...newerKinds],
};
/** Multiplies the fault rates of short seeds, so that faults overlap. */
const haste = 4;

export function optionsOf(seed: number, mix: Mix = usualMix): Options {
  const drawn = withCopies(withDisappearing(withJourney(withAmendments(seed, mix), mix), mix), mix);
  const hasOneStore = drawn.relays === 1 || drawn.sharedStore;
  const inboxes = hasOneStore && new Prng(seed ^ 0x1b0c5).chance(mix.inboxes ?? 0);
  const aged = withFormerMembers(inboxes ? { ...drawn, inboxes } : drawn, mix);
  const options = withFrozenLocks(aged, mix);
  return new Prng(seed ^ 0x1a49e).chance(mix.largeSpace)
    ? { ...options, largeSpace: true }
    : options;
}

/** Only a tab that loses a race takes the lock, so another waits for it only if three collide. */
function withFrozenLocks(options: Options, { frozenLocks = 0 }: Mix): Options {
  if (!new Prng(options.seed ^ 0x10c4).chance(frozenLocks)) return options;
  const [burst, faultySeconds] = [Math.max(4, options.burst), Math.max(5, options.faultySeconds)];
  return { ...options, freezesLockHolders: true, tabsMax: 4, burst, faultySeconds };
}

/** Not with forks, which add logs, or with pruning orders, which are not split into pages here. */
function withFormerMembers(options: Options, { aged = 0 }: Mix): Options {
  const { seed, forks, snapshots, faults } = options;
  const random = new Prng(seed ^ 0xa9ed);
  if (forks || snapshots || faults.equivocation > 0 || !random.chance(aged)) return options;
  const devices = Math.max(options.devices, random.between(2, 3));
  const formerMembers = devices + random.between(2, 4);
  // The owner's code expects one relay session at a time, as in the app.
  return { ...options, devices, formerMembers, sharedStore: options.relays > 1, linksPerDevice: 1 };
}

/** Only in worlds whose checks allow for forks and that have none yet. */
function withCopies(options: Options, mix: Mix): Options {
  const { seed, faults, forks, snapshots, lonelyDamage, twoVersions } = options;
  const { amendments, disappearing, journey } = options;
  if (forks || snapshots || lonelyDamage || twoVersions || faults.equivocation > 0) return options;
  const random = new Prng(seed ^ 0xc0b1e5);
  if (amendments || disappearing || journey || !random.chance(mix.copies)) return options;
  return {
    ...options,
    forks: true,
    copies: random.between(2, 3),
    faultySeconds: Math.max(3, options.faultySeconds),
    faults: { ...faults, "flipped bits": 0, "profile restored": 0 },
  };
}

/** Not combined with features whose checks identify entries by their content. */
function withDisappearing(options: Options, { disappearing }: Mix): Options {
  const { seed, amendments, forks, lonelyDamage, twoVersions } = options;
  if (amendments || forks || lonelyDamage || twoVersions) return options;
  if (!new Prng(seed ^ 0xd15a).chance(disappearing)) return options;
  const writesPerSecond = Math.max(3, options.writesPerSecond);
  return { ...options, disappearing: true, writesPerSecond };
}

/** About fifty messages or more, and as many changes to notes and messages. */
function withJourney(options: Options, { journeys }: Mix): Options {
  const { seed, forks, snapshots } = options;
  if (forks || snapshots || !new Prng(seed ^ 0x10f4).chance(journeys)) return options;
  return { ...options, journey: true, devices: 3, writesPerSecond: 8 };
}

function withAmendments(seed: number, mix: Mix): Options {
  const options = withPeers(seed, mix);
  // After a fork, the checks cannot tell which branch an amendment refers to.
  const { forks, lonelyDamage, devices, writesPerSecond } = options;
  if (forks || lonelyDamage || !new Prng(seed ^ 0xa3ed).chance(mix.amendments)) return options;
  return {
    ...options,
    amendments: true,
    // The first and third devices belong to one user.
    devices: Math.max(3, devices),
    writesPerSecond: Math.max(4, writesPerSecond),
  };
}

function withPeers(seed: number, mix: Mix): Options {
  const options = withoutPeers(seed, mix);
  // Direct connections combine with every other feature.
  if (!new Prng(seed ^ 0x9ee5).chance(mix.peers)) return options;
  return { ...options, peers: true, devices: Math.max(3, options.devices) };
}

function withoutPeers(seed: number, mix: Mix): Options {
  const dice = new Prng(seed ^ 0x5eed);
  const isLong = dice.chance(mix.long);
  const hasDocuments = dice.chance(mix.documents);
  const times = isLong ? 1 : haste / mix.pace;
  const older = withNewer(
    isLong ? longOptions(seed, dice, mix.bulky) : shortOptions(seed, dice, mix.pace),
    new Prng(seed ^ 0x1a7e),
    times,
    hasDocuments ? { ...mix, lonelyDamage: 0, snapshots: 0 } : mix,
  );
  const hasBus = older.sharedStore || mix.busForgets === 1;
  const options = hasBus ? withBus(older, new Prng(seed ^ 0xb05), times, mix) : older;
  if (!hasDocuments) return withOthers(options, new Prng(seed ^ 0xe15), times, mix);
  // More concurrent edits give the engines more chances to diverge.
  const writesPerSecond = Math.max(3, options.writesPerSecond);
  const diskMsMax = dice.pick([5, 60]);
  return { ...options, documents: true, textBytesMax: 16, writesPerSecond, diskMsMax };
}

/** Adds the later features, from a separate random stream. */
function withNewer(options: Options, dice: Prng, times: number, mix: Mix): Options {
  const faults = { ...options.faults };
  for (const kind of newerKinds) {
    const isOften = mix.often.includes(kind);
    const strikes = (dice.chance(0.5) || isOften) && !mix.without.includes(kind);
    faults[kind] = strikes ? times * strikesPerSecond[kind] * (isOften ? 3 : 1) : 0;
  }
  for (const kind of mix.often) {
    if (!newerKinds.has(kind)) faults[kind] = 3 * times * strikesPerSecond[kind];
  }
  const sharedStore = dice.chance(mix.sharedStores) && options.relays > 1;
  const busMsMax = dice.pick([2, 40, 400]);
  const newer: Options = { ...options, sharedStore, busMsMax, faults };
  if (dice.chance(mix.lonelyDamage)) return lonely(newer, times);
  if (dice.chance(mix.forks)) {
    const forked = forking(newer, times);
    return options.seed % 8 === 0 && mix.snapshots > 0 ? forkingWithSnapshots(forked) : forked;
  }
  return dice.chance(mix.snapshots) ? snapshotting(newer) : newer;
}

/** Adds a lossy bus, sometimes with three relays. */
function withBus(options: Options, dice: Prng, times: number, mix: Mix): Options {
  if (!dice.chance(mix.busForgets)) return options;
  const faults = { ...options.faults };
  for (const kind of busKinds) {
    if (dice.chance(0.7)) faults[kind] = times * strikesPerSecond[kind];
  }
  const relays = dice.chance(0.3) ? 3 : Math.max(2, options.relays);
  // Long enough for the relays' periodic reread of the store.
  const quietSeconds = dice.chance(0.03) ? 310 : options.quietSeconds;
  return { ...options, sharedStore: true, busForgets: true, relays, faults, quietSeconds };
}

/**
 * Adds two app versions or a member who forks deliberately, unless the seed has another rare
 * feature.
 */
function withOthers(options: Options, dice: Prng, times: number, mix: Mix): Options {
  const { snapshots, forks, lonelyDamage, faults } = options;
  if (snapshots || forks || lonelyDamage) return options;
  if (dice.chance(mix.twoVersions)) {
    return { ...options, twoVersions: true, tabsMax: Math.max(2, options.tabsMax) };
  }
  if (!dice.chance(mix.equivocators)) return options;
  return {
    ...options,
    faultySeconds: Math.max(2, options.faultySeconds),
    faults: {
      ...faults,
      equivocation: times * strikesPerSecond.equivocation,
      // These faults compare copies by seq, which is ambiguous in forked logs.
      "flipped bits": 0,
      "profile restored": 0,
    },
  };
}

/** Enough writes to cause a snapshot, and a third device to load it. */
const snapshotting = (options: Options): Options => ({
  ...options,
  snapshots: true,
  devices: Math.max(3, options.devices),
  faultySeconds: Math.max(4, options.faultySeconds),
  activeSeconds: Math.max(2, options.activeSeconds),
  writesPerSecond: Math.max(3, options.writesPerSecond),
  textBytesMax: 16,
  faults: { ...options.faults, "profile restored": 0 },
});

/** Disables restores, which could lose the rest of the damaged log. */
const lonely = (options: Options, times: number): Options => ({
  ...options,
  lonelyDamage: true,
  faults: {
    ...options.faults,
    "flipped bits": times * strikesPerSecond["flipped bits"],
    "relay store restored": 0,
    "profile restored": 0,
  },
});

/** Writes often enough that a restored device writes before it syncs. */
const forking = (options: Options, times: number): Options => ({
  ...options,
  forks: true,
  latencyMsMax: Math.max(40, options.latencyMsMax),
  faultySeconds: Math.max(2, options.faultySeconds),
  writesPerSecond: Math.max(3, options.writesPerSecond),
  faults: {
    ...options.faults,
    "profile restored": 2 * times * strikesPerSecond["profile restored"],
    "profile cloned": options.seed % 2 === 0 ? times * strikesPerSecond["profile cloned"] : 0,
    "flipped bits": 0,
  },
});

/**
 * Uses one relay that is never restored. A relay that starts an empty log from a pruning order made
 * before the fork cannot identify the branch until the next order.
 */
const forkingWithSnapshots = (options: Options): Options => ({
  ...snapshotting(options),
  relays: 1,
  linksPerDevice: 1,
  sharedStore: false,
  quietSeconds: 0,
  faults: { ...options.faults, "relay store restored": 0 },
});

/** Two or three devices write a few messages during a second or two of frequent faults. */
function shortOptions(seed: number, dice: Prng, pace: number): Options {
  const relays = dice.chance(0.15) ? 2 : 1;
  const tabsMax = dice.pick([1, 2]);
  return {
    seed,
    devices: dice.chance(0.1) ? 3 : 2,
    tabsMax,
    relays,
    ...notNewer,
    linksPerDevice: dice.chance(0.5) ? relays : 1,
    latencyMsMax: dice.pick([2, 40, 400]),
    diskMsMax: dice.pick([0, 0, 5, 60]),
    cipherMsMax: dice.pick([0, 0, 0, 30]),
    faultySeconds: pace * dice.pick([0.5, 1, 1.2]),
    activeSeconds: pace * 0.5,
    writesPerSecond: dice.pick([0.5, 1, 1.5]),
    burst: dice.pick([1, 1, 1, 2]),
    textBytesMax: 16,
    readsPerSecond: dice.pick([0, 0.5, 1]),
    ephemeralsPerSecond: dice.pick([0, 0, 2]),
    documents: false,
    quietSeconds: dice.chance(0.02) ? 130 : 0,
    faults: someFaults(dice, haste / pace),
  };
}

function longOptions(seed: number, dice: Prng, bulkyShare: number): Options {
  const relays = dice.chance(0.4) ? 2 : 1;
  const faults = someFaults(dice, 1);
  const bulky = dice.chance(bulkyShare);
  const tabsMax = dice.between(1, 3);
  // A frozen leader is replaced after several seconds, and wakes later.
  const patient = tabsMax > 1 && faults["tab frozen"] > 0;
  return {
    seed,
    devices: dice.pick([2, 2, 3, 3, 4]),
    tabsMax,
    relays,
    ...notNewer,
    linksPerDevice: dice.chance(0.5) ? relays : 1,
    latencyMsMax: dice.pick([2, 40, 400]),
    diskMsMax: dice.pick([0, 5, 60]),
    cipherMsMax: dice.pick([0, 0, 3, 30]),
    faultySeconds: patient || bulky ? dice.between(6, 10) : dice.between(2, 7),
    activeSeconds: 2,
    writesPerSecond: bulky ? 8 : dice.pick([0.5, 1, 3]),
    burst: bulky ? 1 : dice.pick([1, 1, 3]),
    textBytesMax: bulky ? 16_000 : 16,
    readsPerSecond: dice.pick([0, 0.3, 1]),
    ephemeralsPerSecond: dice.pick([0, 1, 2]),
    documents: false,
    quietSeconds: dice.chance(0.2) ? 130 : 0,
    faults,
  };
}

/** Defaults for the options that `withNewer` and later steps set. */
const notNewer = {
  sharedStore: false,
  busMsMax: 0,
  busForgets: false,
  lonelyDamage: false,
  forks: false,
  snapshots: false,
  twoVersions: false,
  peers: false,
  amendments: false,
  disappearing: false,
  journey: false,
  largeSpace: false,
} as const;

function someFaults(dice: Prng, times: number): Record<FaultKind, number> {
  const faults = {} as Record<FaultKind, number>;
  for (const kind of faultKinds) {
    faults[kind] = !laterKinds.has(kind) && dice.chance(0.5) ? times * strikesPerSecond[kind] : 0;
  }
  return faults;
}
