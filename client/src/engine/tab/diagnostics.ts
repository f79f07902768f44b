/**
 * Builds a diagnostic report for support: versions, storage, connections and counts. It has no
 * content, names or keys. Spaces and devices appear as id prefixes.
 */
import type { SpaceTag } from "@skein/shared/id/id.ts";
import type { LogHead } from "@skein/shared/log/store.ts";
import { protocolVersion } from "@skein/shared/protocol/version.ts";
import type { Network } from "../api/sync.ts";
import type { SpaceCore } from "../core/space-core.ts";
import type {
  HoleFact,
  IgnoredBecause,
  PeerFacts,
  SnapshotFacts,
  SpaceStatus,
} from "../core/status.ts";
import { tabsVersion } from "../core/tabs.ts";
import type { Engine } from "../engine.ts";

export async function diagnose(engine: Engine): Promise<string> {
  const { device, held, link, storageWatch, role } = engine;
  await storageWatch.look();
  const [status, storage] = [link.status.get(), storageWatch.state.get()];
  const lines = [
    // Untranslated: a report for developers.
    `Skein, protocol ${protocolVersion}, tabs ${tabsVersion}`,
    `at ${new Date(device.env.clock.now()).toISOString()}`,
    `browser: ${device.platform.describe()}`,
    `database: ${device.name}; this tab ${role.isLeading ? "leads" : "follows"}`,
    `keys ${device.suite.keepsSecrets ? "kept by the browser" : "kept as bytes"}`,
    `storage: ${storage.usedBytes ?? "?"} of ${storage.quotaBytes ?? "?"} bytes, ` +
      `${storage.persistent ? "" : "not "}persistent${storage.isPrivate ? ", private window" : ""}`,
    `network: ${networkLine(status.network)}`,
    ...device.troubles.all.get().map((trouble) => `trouble: ${trouble.kind}`),
  ];
  for (const core of held.cores.get())
    lines.push(...(await spaceLines(core, status.spaces.get(core.tag))));
  return `${lines.join("\n")}\n`;
}

async function spaceLines(core: SpaceCore, status: SpaceStatus | undefined): Promise<string[]> {
  const { device, tag, replica } = core;
  const [heads, deferred, tails] = await Promise.all([
    device.store.heads(tag),
    device.models.deferred(tag),
    device.models.tails(tag),
  ]);
  const entries = heads.reduce((sum, { from, to }) => sum + to - from + 1, 0);
  const applied = [...core.vector.get().values()].reduce((sum, seq) => sum + seq, 0);
  const { sentTo, storedTo } = core.sent.get();
  return [
    "",
    `space ${short(tag)} (${core.record.get().kind}), device ${replica.slice(0, 8)}`,
    `  ${heads.length} logs, ${entries} entries, ${applied} applied, ${deferred.length} deferred operations`,
    `  own log: ${core.head.get()} committed, ${core.pending} pending, ${storedTo} stored elsewhere ` +
      `(${sentTo} once)`,
    `  members: ${core.membership.get().members.size}`,
    ...heldBackLines(core, heads),
    `  longest tail: ${Math.max(0, ...tails.map(({ updates }) => updates))} updates`,
    status === undefined
      ? "  no tab leads it"
      : `  ${networkLine(status.network)}; missing ${status.missing}, ` +
        `${status.equal ? "equal" : "not equal"}, unknown devices ${status.unknownDevices}, ` +
        `forks ${status.forks.length}, damaged ${holesLine(status.holes)}`,
    ...(status === undefined
      ? []
      : [
          ...peerLines(status.peers),
          `  ephemeral messages ignored: ${ignoredSummary(status.ignored)}`,
          ...snapshotLines(status.snapshots),
        ]),
  ];
}

/**
 * Lists entries that have no effect because their author was removed or read-only when writing
 * them.
 */
function heldBackLines(core: SpaceCore, heads: readonly LogHead[]): string[] {
  const { reach } = core.membership.get();
  const applied = core.vector.get();
  return heads.flatMap(({ replica, to }) => {
    const after = Math.max(reach.get(replica) ?? Infinity, applied.get(replica) ?? 0);
    if (to <= after) return [];
    return `  without effect: ${to - after} entries of ${replica.slice(0, 8)} after ${after}`;
  });
}

function peerLines({ direct, dropped }: PeerFacts): string[] {
  return [
    `  direct: ${direct.map((replica) => replica.slice(0, 8)).join(", ") || "none"}`,
    ...dropped.map(
      ({ replica, atMs, code, detail }) =>
        `    ${replica.slice(0, 8)} let go at ${new Date(atMs).toISOString()} (${code}): ${detail}`,
    ),
  ];
}

const ignoredSummary = (ignored: SpaceStatus["ignored"]): string =>
  [...ignored]
    .map(([because, count]) => `${count} ${faultLabels[because] ?? because}`)
    .join(", ") || "none";

const faultLabels: Partial<Record<IgnoredBecause, string>> = {
  form: "malformed",
  size: "too large",
  type: "of an unknown type",
  version: "of an unknown version",
  foreign: "of another space or device than it says",
};

/** A snapshot that was installed without a witness is reported as unverified. */
function snapshotLines(facts: SnapshotFacts): string[] {
  const { phase, coming, arrived, disputed, failure, offers } = facts;
  const came =
    arrived === undefined
      ? ""
      : `; came in by one of ${arrived.author.slice(0, 8)}, ` +
        (arrived.witnesses === 0 ? "unverified" : `confirmed by ${arrived.witnesses}`);
  return [
    `  snapshots: ${phase}, ${coming} parts to come${came}`,
    ...(failure === undefined ? [] : [`    none can be built here: ${failure}`]),
    ...offers.map(
      ({ author, entries, witnesses, refusedBy }) =>
        `    by ${author.slice(0, 8)}: ${entries} entries, confirmed by ${witnesses}, ` +
        `refused by ${refusedBy}${disputed.includes(author) ? ", not what is here" : ""}`,
    ),
  ];
}

const holesLine = (holes: readonly HoleFact[]): string =>
  holes.length === 0
    ? "none"
    : holes.map(({ replica, first, last }) => `${replica.slice(0, 8)} ${first}-${last}`).join(", ");

function networkLine(network: Network): string {
  switch (network.kind) {
    case "off":
      return "off";
    case "connecting":
    case "connected":
      return `${network.kind}, ${network.relay}`;
    case "waiting":
      return `waiting, ${network.relay}: ${network.reason}`;
    case "refused":
      return `refused (${network.code}), ${network.relay}: ${network.reason}`;
  }
}

const short = (tag: SpaceTag): string => tag.slice(0, 8);
