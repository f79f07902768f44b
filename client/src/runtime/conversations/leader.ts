/** Hands conversations' keys to their members, and watches those that are not loaded. */
import { admit } from "../../engine/keys/member-changes.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { HandingOver } from "./handing-over.ts";
import { maintainSummary } from "./idle-summary.ts";
import { IdleWatches } from "./idle-watches.ts";
import { undoVoidRemovals } from "./void-removals.ts";

// Every tab loads this file after the first paint.
export { LiveChatList } from "./chat-list.ts";
export { IdleConversations } from "./idle-conversations.ts";

declare module "../../engine/leader/leader-tab.ts" {
  interface LeaderTab {
    readonly handingOver: HandingOver;
  }
}

export function inTab(leader: LeaderTab): Partial<LeaderTab> {
  const { device, cores, spaces, network } = leader;
  const { entry, idleConversations: idle } = leader.engine.held;
  if (idle !== undefined) leader.register(new IdleWatches(idle, network.transport));
  const handingOver = new HandingOver({
    device,
    cores,
    enter(tag, entrance, readmission) {
      // A removed device has stopped asking for the conversation's keys.
      if (readmission !== undefined) {
        spaces.get(tag)?.keys.tryAgain();
        leader.changed();
      }
      return entry.takeOffer({ tag, entrance, readmission });
    },
    ofIdle: (tag) =>
      [...(idle?.all.values() ?? [])]
        .sort((a, b) => a.summary.row.awaited.length - b.summary.row.awaited.length)
        .flatMap(({ parent, summary }) => (parent.tag === tag ? (summary.handover ?? []) : [])),
    give(tag, handovers) {
      const space = spaces.get(tag);
      if (space === undefined) return false;
      space.services.registerStore.setHandovers(handovers);
      space.replica.tick();
      leader.changed();
      return true;
    },
  });
  return { handingOver: leader.register(handingOver) };
}

export function whileLed(led: LedSpace): readonly ((() => void) | undefined)[] {
  const { core, leader } = led;
  const parent = core.outer?.();
  const stops = [
    parent && undoVoidRemovals(core, parent, (members) => admit(core, members)),
    storeSummary(led),
  ];
  leader.handingOver.look();
  return stops;
}

/** Lets the next page list the conversation without loading it. */
function storeSummary(led: LedSpace): (() => void) | undefined {
  const { engine } = led.leader;
  const all = engine.first === undefined ? [] : engine.held.all.get();
  const space = all.find(({ core }) => core === led.core);
  const parent = all.find(({ tag }) => tag === space?.within);
  const settings = engine.held.personal.get();
  if (space === undefined || parent === undefined || settings === undefined) return undefined;
  return maintainSummary({ space, parent, led, settings });
}
