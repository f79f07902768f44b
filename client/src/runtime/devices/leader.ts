/** Applies what the user's other devices did, such as joining, a rename or a sign-out. */
import { OwnSpaces } from "../../engine/devices/own-spaces.ts";
import type { LeaderTab } from "../../engine/leader/leader-tab.ts";
import { keepLeftNotes } from "../departure/kept-notes.ts";
import { keepIfUnsent } from "../departure/left-elsewhere.ts";

export function inTab(leader: LeaderTab): void {
  const { device, held, link, account, settingsRecord } = leader.engine;
  leader.register(
    new OwnSpaces(device, held.cores, {
      personal: held.personal,
      status: link.status,
      me: () => account.current,
      called: (name) => account.called(name),
      reload: () => account.readRecords(),
      enter: (tag, record) => held.entry.enterOwn(tag, record),
      keepIfUnsent: (tag) => keepIfUnsent(held, tag),
      keepLeftNotes: (tag) => keepLeftNotes(held, tag),
      follow: (tag) => held.exit.part(tag, "listed as left"),
      forget() {
        const signedOutAtMs = device.env.clock.now();
        return device.lock.erase((tx) => settingsRecord.begin(tx, { signedOutAtMs }));
      },
    }),
  );
}
