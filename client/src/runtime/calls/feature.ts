/** Voice and video calls. A tab has at most one, across all spaces. */
import type { DocumentId, ReplicaId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { Cell, Events } from "../../platform/observable.ts";
import { chatFeature } from "../chat/feature.ts";
import type { TabCalls } from "./tab-calls.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    /** Returns the same object on every call. */
    readonly calls: () => Promise<TabCalls>;
    /** The channels that have a call, with or without this tab. */
    readonly chatsWithCall: Cell<readonly DocumentId[]>;
    /** Fires in the leader tab with the call signals of other devices. */
    readonly onCallSignal: Events<{ space: SpaceTag; from: ReplicaId; code: Uint8Array }>;
  }
}

declare module "../../engine/core/tabs.ts" {
  interface FeatureMessages {
    /** A call's signal from another device, or from the tab of this device that is in the call. */
    call: { space: SpaceTag; from: ReplicaId; code: Uint8Array };
  }
}

export const callsFeature: Feature = {
  name: "calls",
  needs: [chatFeature],
  tab: (engine) => ({
    calls: lazily(async () => engine.register(new (await loadLeader()).TabCalls(engine))),
    chatsWithCall: new Cell<readonly DocumentId[]>([]),
    onCallSignal: new Events(),
  }),
  loadLeader,
};
