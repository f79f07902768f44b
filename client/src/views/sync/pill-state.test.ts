import { describe, expect, it } from "vitest";
import { codes } from "@skein/shared/protocol/codes.ts";
import type { ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Trouble } from "../../engine/api/trouble.ts";
import type { Network, SyncState } from "../../engine/api/sync.ts";
import {
  pillAside,
  pillRules,
  type PillState,
  pillState,
  pillText,
  troublesOf,
  isCalm,
  pillLabel,
  withWaitingElsewhere,
} from "./pill-state.ts";
import { steady } from "../common/steady.ts";

const now = 1_000_000;
const relay = "wss://relay.example";
const connected: Network = { kind: "connected", relay };
const retrying: Network = { kind: "waiting", relay, retryAtMs: now + 8_000, reason: "closed" };
const refused = (code: number): Network => ({ kind: "refused", relay, code, reason: "" });

const still = {
  network: connected,
  waiting: 0,
  missing: 0,
  equal: true,
  devicesOnline: 0,
  devicesDirect: 0,
  coming: 0,
};

function words(
  sync: Partial<SyncState>,
  { troubles = [], online = true }: { troubles?: Trouble[]; online?: boolean } = {},
): string {
  return pillText(pillState({ ...still, ...sync }, troubles, online), now);
}

describe("the sync indicator", () => {
  it.each<[string, Partial<SyncState>]>([
    ["Up to date with 3 devices", { devicesOnline: 3 }],
    ["Up to date with 1 device", { devicesOnline: 1 }],
    ["Syncing, 12 left", { waiting: 5, missing: 7, equal: false, devicesOnline: 3 }],
    ["Syncing, 1 left", { waiting: 1, equal: true }],
    ["Syncing", { equal: false }],
    ["Syncing", { equal: true, coming: 12 }],
    ["Offline, 5 changes saved on this device", { network: { kind: "off" }, waiting: 5 }],
    ["Offline, 1 change saved on this device", { network: { kind: "off" }, waiting: 1 }],
    ["Offline, nothing waiting", { network: { kind: "off" } }],
    ["Connected, nobody else online", {}],
    ["Needs attention: changes cannot be sent", { isLeftElsewhere: true }],
    ["Needs attention: changes not accepted", { hasIgnoredChanges: true, devicesOnline: 1 }],
    ["Reconnecting, next try in 8\u00A0s", { network: retrying }],
    ["Connecting", { network: { kind: "connecting", relay } }],
    ["Needs attention: a file cannot be sent", { waiting: 1, filesStand: "no room there" }],
    ["Syncing, 1 left", { waiting: 1, filesStand: "offline" }],
    ["Offline, nothing waiting", { network: { kind: "off" }, filesStand: "no room there" }],
    ["Needs attention: access ended", { network: refused(codes.forbidden) }],
    ["Needs attention: update needed", { network: refused(codes.noCommonVersion) }],
    ["Needs attention: the relay is full", { network: refused(codes.quota) }],
    ["Needs attention: the relay refused this device", { network: refused(codes.malformed) }],
  ])("shows “%s” in the matching sync state", (expected, sync) => {
    expect(words(sync)).toBe(expected);
  });

  it("shows offline instead of reconnecting when the machine has no network", () => {
    const options = { online: false };
    expect(words({ network: retrying, waiting: 2 }, options)).toBe(
      "Offline, 2 changes saved on this device",
    );
    expect(words({ devicesOnline: 2 }, options)).toBe("Up to date with 2 devices");
  });

  it("shows “Up to date” or “Syncing” while the relay is unreachable but other devices are connected directly", () => {
    const direct = { network: retrying, devicesOnline: 3, devicesDirect: 2 };
    expect(words(direct)).toBe("Up to date with 3 devices");
    expect(words(direct, { online: false })).toBe("Up to date with 3 devices");
    expect(words({ ...direct, missing: 4, equal: false })).toBe("Syncing, 4 left");
    expect(words({ ...direct, waiting: 2, equal: false })).toBe(
      "Reconnecting, next try in 8\u00A0s",
    );
    expect(words({ ...direct, network: { kind: "off" } })).toBe("Offline, nothing waiting");
  });

  it("shows that local changes cannot be sent, instead of showing them as syncing", () => {
    const replica = "00" as ReplicaId;
    const space = "00" as SpaceTag;
    const mine = { kind: "fork", atMs: 1, space, replica, author: undefined } as const;
    const fork = { ...mine, healed: false } as const;
    const lost = { ...mine, kind: "damaged", changes: 3, shown: true, sent: false } as const;
    for (const trouble of [fork, lost]) {
      const said = words({ waiting: 3, equal: false }, { troubles: [trouble] });
      expect(said).toBe("Needs attention: changes cannot be sent");
    }
    const others = { ...fork, author: "Ben" };
    const healed = { ...fork, healed: true };
    const onItsWay = { ...lost, sent: true };
    expect(words({ waiting: 3, equal: false }, { troubles: [others, healed, onItsWay] })).toBe(
      "Syncing, 3 left",
    );
  });

  it("ignores problems of another space", () => {
    const [here, there] = ["00" as SpaceTag, "01" as SpaceTag];
    const ended = { kind: "access ended", atMs: 1, code: 4403, detail: "" } as const;
    const full: Trouble = { kind: "storage full", atMs: 2 };
    const troubles: Trouble[] = [{ ...ended, space: here }, { ...ended, space: there }, full];
    expect(troublesOf(here, troubles)).toEqual([troubles[0], full]);
  });

  it("gives problems priority over other states, newest first", () => {
    const troubles: Trouble[] = [
      { kind: "update needed", atMs: 1 },
      { kind: "storage full", atMs: 2 },
    ];
    expect(words({ network: { kind: "off" } }, { troubles })).toBe("Needs attention: storage full");
    const ended: Trouble = {
      kind: "access ended",
      atMs: 3,
      space: "00" as SpaceTag,
      code: 4403,
      detail: "",
    };
    expect(words({}, { troubles: [ended] })).toBe("Needs attention: access ended");
  });

  it("does not mention an optional pending update", () => {
    const ready: Trouble = { kind: "update ready", atMs: 1, reload: () => {} };
    expect(words({}, { troubles: [ready] })).toBe("Connected, nobody else online");
  });

  it("shows the number of unsent changes while reconnecting", () => {
    const state = pillState({ ...still, network: retrying, waiting: 5, equal: false }, [], true);
    expect(pillAside(state)).toBe("5 changes saved on this device");
  });
});

it("shows offline mode and problems immediately, but a lost connection after a delay", () => {
  const isUrgent = (state: PillState) => pillRules.urgent(state, { kind: "equal", devices: 1 });
  expect(isUrgent({ kind: "offline", waiting: 0, byChoice: true })).toBe(true);
  expect(isUrgent({ kind: "trouble", what: "storage full" })).toBe(true);
  expect(isUrgent({ kind: "offline", waiting: 0, byChoice: false })).toBe(false);
  expect(isUrgent({ kind: "retrying", retryAtMs: 0, waiting: 0 })).toBe(false);
});

it.each<[string, Partial<SyncState>, Partial<SyncState>, string]>([
  ["a device connects", {}, { devicesOnline: 1 }, "Up to date with 1 device"],
  ["a device connects with new changes", {}, { devicesOnline: 1, missing: 5 }, "Syncing, 5 left"],
  ["the last device disconnects", { devicesOnline: 1 }, {}, "Connected, nobody else online"],
  [
    "the last device disconnects during a write",
    { devicesOnline: 1 },
    { waiting: 1 },
    "Syncing, 1 left",
  ],
  ["a write happens with nobody else online", {}, { waiting: 1 }, "Connected, nobody else online"],
])("the sync indicator updates its text immediately when %s", (_, before, after, expected) => {
  const [was, is] = [before, after].map((sync) => pillState({ ...still, ...sync }, [], true));
  const shown = steady(steady(undefined, was!, now, pillRules), is!, now + 1, pillRules);
  expect(pillText(shown.shown, now)).toBe(expected);
});

it("the sync indicator does not switch from “Syncing” to “Up to date” the instant that the last change has synced", () => {
  const syncing = (left: number): PillState => ({ kind: "syncing", left, devices: 1 });
  let state = steady(undefined, syncing(5), now, pillRules);
  state = steady(state, syncing(3), now + 1, pillRules);
  state = steady(state, { kind: "equal", devices: 1 }, now + 2_001, pillRules);
  expect(state.shown.kind).toBe("syncing");
});

it("shows a small change in the sync backlog after two seconds, and a large one immediately", () => {
  const syncing = (left: number): PillState => ({ kind: "syncing", left, devices: 5 });
  const few = steady(steady(undefined, syncing(5), now, pillRules), syncing(6), now, pillRules);
  expect(few.shown).toEqual(syncing(5));
  expect(steady(few, syncing(6), now + 2_000, pillRules).shown).toEqual(syncing(6));
  expect(steady(few, syncing(500), now + 1, pillRules).shown).toEqual(syncing(500));
});

it.each([
  [{ kind: "equal", devices: 1 }, "Up to date", "2 changes saved on this device"],
  [{ kind: "alone" }, "Up to date", "2 changes saved on this device"],
  [
    { kind: "offline", waiting: 0, byChoice: false },
    "Offline, nothing waiting",
    "Offline, 2 changes saved on this device",
  ],
] as const)("%o counts the unsent changes of other spaces", (state, allSent, waiting) => {
  expect(pillLabel(withWaitingElsewhere(state, 0), 0)).toBe(allSent);
  expect(pillLabel(withWaitingElsewhere(state, 2), 0)).toBe(waiting);
  expect(isCalm(withWaitingElsewhere(state, 2))).toBe(false);
});

it("counts the unsent changes of other spaces while the relay cannot be reached", () => {
  const state = withWaitingElsewhere({ kind: "retrying", retryAtMs: 1_000, waiting: 1 }, 2);
  expect(pillAside(state)).toBe("3 changes saved on this device");
});
