import { inviteRequest, type LeaderRequest } from "@skein/client/engine/core/leader-requests.ts";
import type { Feature } from "@skein/client/engine/feature.ts";
import { appFeatures } from "@skein/client/runtime/features.ts";
import { searchRequest } from "@skein/client/runtime/search/api.ts";
import { postKind } from "@skein/shared/chat/post.ts";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { eventually } from "../../support/app-people.ts";
import { AppWorld } from "../../support/app-world.ts";

let world: AppWorld;
beforeEach(() => {
  world = new AppWorld();
});
afterEach(() => world.end());

it("refuses to create an engine whose features declare the same operation kind", async () => {
  const second: Feature = {
    name: "second chat",
    projection: {
      stores: [],
      placementOf: (kind) => (kind === postKind ? "projected" : "deferred"),
      apply: () => [],
    },
  };
  await expect(world.browser("Ana").tab({ features: [...appFeatures, second] })).rejects.toThrow(
    `The features "messages" and "second chat" both declare the operation kind ${postKind}.`,
  );
});

it.each([
  ["another feature", searchRequest.kind],
  ["the engine", inviteRequest.kind],
])("reports a feature that answers a request of %s, and does not lead", async (_, kind) => {
  const request: LeaderRequest<undefined, undefined> = { kind, fallback: undefined };
  const close = vi.fn<() => void>();
  const second: Feature = {
    name: "second",
    loadLeader: async () => ({
      inTab(leader) {
        leader.register({ close });
        leader.answer(request, async () => undefined);
      },
    }),
  };
  const { app } = await world.browser("Ana").tab({ features: [...appFeatures, second] });
  const detail = `The request kind "${kind}" is declared twice.`;
  await vi.waitFor(() => expect(app.troubles.get()).toMatchObject([{ detail }]), eventually);
  expect(app.role.isLeading).toBe(false);
  expect(close).toHaveBeenCalled();
});
