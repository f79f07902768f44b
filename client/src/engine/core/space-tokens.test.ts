import { expect, it, vi } from "vitest";
import type { SpaceTag } from "@skein/shared/id/id.ts";
import { codes } from "@skein/shared/protocol/codes.ts";
import { Scheduler } from "../../platform/scheduler.ts";
import type { RelayOrigin } from "../../transport/address.ts";
import type { DeviceSettings } from "./device-settings.ts";
import { SpaceTokens, type SpaceTokensOptions } from "./space-tokens.ts";

const relay = "https://relay.example" as RelayOrigin;
const [garden, orchard] = ["aa" as SpaceTag, "bb" as SpaceTag];
const refused = {
  kind: "refused",
  relay: "relay.example",
  code: codes.unknownSpace,
  reason: "",
} as const;

/** A scripted relay, and this device's stored settings. */
function setUp(kept: DeviceSettings = { offline: false }) {
  const world = { settings: kept, status: 204, shown: [] as string[], connects: 0, changes: 0 };
  const cores = [garden, orchard].map((tag) => ({
    tag,
    record: { get: () => ({ certificates: [new Uint8Array(214)] }) },
  }));
  const options = {
    device: {
      scheduler: new Scheduler(),
      platform: {
        fetch: async (_address: string, { headers }: RequestInit) => {
          world.shown.push(new Headers(headers).get("authorization") ?? "");
          if (world.status === 0) throw new TypeError("Failed to fetch");
          return new Response(null, { status: world.status });
        },
      },
      onBug: (error: unknown) => {
        throw error;
      },
    },
    cores: { get: () => cores, subscribe: () => () => {} },
    settings: {
      read: async () => world.settings,
      change: async (change: Partial<DeviceSettings>) =>
        (world.settings = { ...world.settings, ...change }),
    },
    transport: { relayOf: () => relay, connectNow: () => world.connects++ },
    onChanged: () => world.changes++,
  };
  return { world, tokens: new SpaceTokens(options as unknown as SpaceTokensOptions) };
}

it("when a relay requires an access token, the status shows “connecting” until the lookup for a saved token has found none", async () => {
  const { world, tokens } = setUp();
  expect(tokens.seen(garden, refused)).toEqual({ kind: "connecting", relay: "relay.example" });
  await vi.waitFor(() => expect(world.changes).toBe(1));
  expect(tokens.seen(garden, refused)).toBe(refused);
  expect(world.shown).toEqual([]);
});

it("stores an entered token for its relay, and reuses it for the next space", async () => {
  const { world, tokens } = setUp();
  expect(await tokens.enter(garden, "tea")).toEqual({ kind: "done", relay });
  expect([world.settings.spaceTokens, world.connects]).toEqual([{ [relay]: "tea" }, 1]);
  tokens.seen(orchard, refused);
  await vi.waitFor(() => expect(world.connects).toBe(2));
  expect(world.shown).toEqual(["Bearer tea", "Bearer tea"]);
  // If the relay still refuses, the refusal is reported instead of being retried forever.
  expect(tokens.seen(orchard, refused)).toBe(refused);
  expect(world.shown).toHaveLength(2);
});

it("an entered access token is not stored if the relay rejects it or is unavailable, and the reason is reported", async () => {
  const { world, tokens } = setUp();
  for (const [status, code] of [
    [401, codes.unproven],
    [429, codes.tooFast],
    [503, codes.unavailable],
    [0, codes.unavailable],
  ] as const) {
    world.status = status;
    expect(await tokens.enter(garden, "tea")).toMatchObject({ kind: "refused", code });
  }
  expect([world.settings.spaceTokens, world.connects]).toEqual([undefined, 0]);
});

it("if sending a saved access token to the relay fails, the status is “refused”, and trying again reconnects", async () => {
  const { world, tokens } = setUp({ offline: false, spaceTokens: { [relay]: "tea" } });
  world.status = 0;
  tokens.seen(garden, refused);
  await vi.waitFor(() => expect(tokens.seen(garden, refused)).toBe(refused));
  world.status = 204;
  expect(tokens.seen(garden, refused)).toBe(refused);
  tokens.tryAgain();
  tokens.seen(garden, refused);
  await vi.waitFor(() => expect(world.connects).toBe(1));
});

it("the statuses “connected” and “over quota” are not mistaken for a missing access token", () => {
  const { tokens } = setUp();
  const full = { ...refused, code: codes.quota };
  expect(tokens.seen(garden, full)).toBe(full);
  const connected = { kind: "connected", relay: "relay.example" } as const;
  expect(tokens.seen(garden, connected)).toBe(connected);
});
