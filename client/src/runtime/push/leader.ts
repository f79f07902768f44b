/** Starts with the leader, so that it sees the first message that is sent. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { LeaderPush } from "./leader-push.ts";

export function inTab(leader: LeaderTab): void {
  leader.register(new LeaderPush(leader));
}
