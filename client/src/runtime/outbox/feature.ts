/** Lists what this device has not sent yet, and lets the user cancel it. */
import type { Feature } from "../../engine/feature.ts";
import { syncStateOf } from "../../engine/peers/sync-state.ts";
import { conversationsFeature } from "../conversations/feature.ts";
import { SpaceOutbox } from "./space-outbox.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly outbox: SpaceOutbox;
  }
}

export const outboxFeature: Feature = {
  name: "outbox",
  needs: [conversationsFeature],
  space(space) {
    const { core, link, conversations } = space;
    const outbox = space.register(new SpaceOutbox(space));
    return { outbox, sync: conversations.sync(syncStateOf(core, link.status, outbox.waiting)) };
  },
  loadLeader: () => import("./leader.ts"),
};
