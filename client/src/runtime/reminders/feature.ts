/** Reminds the user of messages, tasks and events. */
import type { Feature } from "../../engine/feature.ts";
import { lazily } from "../../platform/lazy.ts";
import { eventsFeature } from "../events/feature.ts";
import type { ReminderState } from "./api.ts";
import type { TabReminders } from "./tab-reminders.ts";

const loadLeader = () => import("./leader.ts");

declare module "../../engine/engine.ts" {
  interface Engine {
    /** Returns the same object on every call. */
    readonly reminders: () => Promise<TabReminders>;
  }
}

declare module "../../engine/core/tabs.ts" {
  interface FeatureMessages {
    /** The leader's reminder state. */
    reminders: { state: ReminderState };
    /** A follower asks for that state, or for a notice to be removed from it. */
    "ask reminders": { dismissed?: string };
  }
}

export const remindersFeature: Feature = {
  name: "reminders",
  needs: [eventsFeature],
  tab: (engine) => ({
    reminders: lazily(async () => new (await loadLeader()).TabReminders(engine)),
  }),
  loadLeader,
};
