/** Starts with the leader, so that it sees the first message that is sent. */
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { LeaderPush } from "./leader-push.ts";

export function inTab(leader: LeaderTab): void {
  const { engine } = leader;
  const { device, held, link } = engine;
  leader.register(
    new LeaderPush({
      device,
      app: engine,
      spaces: held.all,
      personal: held.personal,
      status: link.status,
      publish(space, register) {
        if (!leader.isClosed) leader.spaces.get(space)?.setPush(register);
      },
    }),
  );
}
