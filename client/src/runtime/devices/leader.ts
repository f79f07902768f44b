/** Applies what the user's other devices did, such as joining, a rename or a sign-out. */
import { OwnSpaces } from "../../engine/leader/own-spaces.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { keepLeftNotes } from "../departure/kept-notes.ts";
import { keepIfUnsent } from "../departure/left-elsewhere.ts";

export function inTab(leader: LeaderTab): void {
  const { device, held, settingsRecord } = leader.engine;
  leader.register(
    new OwnSpaces(leader.engine, {
      enter: (tag, record) => held.entry.enterOwn(tag, record),
      keepIfUnsent: (tag) => keepIfUnsent(held, tag),
      keepLeftNotes: (tag) => keepLeftNotes(held, tag),

      forget() {
        const signedOutAtMs = device.env.clock.now();
        return device.lock.erase((tx) => settingsRecord.begin(tx, { signedOutAtMs }));
      },
    }),
  );
}
