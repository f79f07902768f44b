/** Applies what the user's other devices did, such as joining, a rename or a sign-out. */
import { OwnSpaces } from "../../engine/leader/own-spaces.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import { LastSeen } from "../../engine/devices/last-seen.ts";
import { keepLeftNotes } from "../departure/kept-notes.ts";
import { keepIfUnsent } from "../departure/left-elsewhere.ts";
import { keepPasskeys } from "./passkey-upkeep.ts";

export function inTab(leader: LeaderTab): Pick<LeaderTab, "ownSpaces"> {
  const { device, held, settingsRecord } = leader.engine;
  const ownSpaces = leader.register(
    new OwnSpaces(leader.engine, {
      enter: (tag, record) => held.entry.enterOwn(tag, record),
      keepIfUnsent: (tag) => keepIfUnsent(held, tag),
      keepLeftNotes: (tag) => keepLeftNotes(held, tag),
      onEntering: () => leader.changed(),

      forget() {
        const signedOutAtMs = device.env.clock.now();
        return device.lock.erase((tx) => settingsRecord.begin(tx, { signedOutAtMs }));
      },
    }),
  );
  leader.register(keepPasskeys(leader.engine));
  return { ownSpaces };
}

export function inSpace({ core, services }: LedSpace): void {
  if (core.record.get().kind === "personal")
    services.plugIn(new LastSeen(core, services.registerStore));
}
