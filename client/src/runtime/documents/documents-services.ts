/** The leader's services that `skein/browser` loads on demand. */
import { FileKeeper } from "../../engine/blobs/file-keeper.ts";
import { OwnSpaces } from "../../engine/devices/own-spaces.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { Engine } from "../../engine/engine.ts";

export function startFiles({ core, services, host, sessions }: LedSpace): FileKeeper {
  const { replica, snapshots } = services;
  const files = new FileKeeper({
    core,
    sessions,
    isAtRest: () => replica.isAtRest,
    renewMore: (relay) => snapshots.keeper.renewOffered(relay),
    onChanged: () => host.onChanged(),
  });
  services.plugIn(files);
  // It has missed the events from before it loaded.
  files.connected();
  files.dropDeleted();
  host.onChanged();
  return files;
}

export function shareSpaces(tab: Engine, forget: () => Promise<void>): OwnSpaces {
  const { device, held, account, link } = tab;
  return new OwnSpaces(device, held.cores, {
    personal: held.personal,
    status: link.status,
    me: () => account.current,
    called: (name) => account.called(name),
    reload: () => account.readRecords(),
    async enter(tag, record) {
      // Conversations and private notes have no connected documents. Only `revokeDevice` opens them.
      if (record.within === undefined) await held.entry.enterOwn(tag, record);
    },
    follow: (tag) => held.exit.part(tag, "listed as left"),
    forget,
  });
}
