import { expect, it } from "vitest";
import type { SpaceCore } from "../core/space-core.ts";
import type { LeaderPresence } from "../peers/leader-presence.ts";
import { PresentDevices } from "./present-devices.ts";

it.each([
  ["an owner", 1, {}],
  ["a demoted owner", 0, { role: "editor" }],
  ["an owner who has left", 0, { hasLeft: true }],
  ["an owner's revoked device", 0, { isRevoked: true }],
  ["an offline owner", 0, { presence: "offline" }],
])(
  "when the only other device belongs to %s, this device lets %i other devices try to rotate the keys before it does",
  (_name, turns, change) => {
    const owner = { role: "owner", hasLeft: false, isRevoked: false, presence: "online" };
    const { role, hasLeft, isRevoked, presence } = { ...owner, ...change };
    const membership = {
      members: new Map([["other", { role, hasLeft }]]),
      revoked: isRevoked ? [{ member: "other", replicas: [{ replica: "a" }] }] : [],
    };
    const core = { replica: "b", memberOf: () => "other", membership: { get: () => membership } };
    const devices = new PresentDevices(
      core as unknown as SpaceCore,
      { facts: () => [{ replica: "a", presence }] } as unknown as LeaderPresence,
    );
    expect(devices.ownersFirst()).toBe(turns);
  },
);
