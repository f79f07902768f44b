/** The leader's services that `skein/browser` loads on demand. */
import { FileKeeper } from "../blobs/file-keeper.ts";
import type { EngineCore } from "../core/engine-core.ts";
import { OwnSpaces } from "../devices/own-spaces.ts";
import type { EngineServices } from "../leader/engine-services.ts";
import type { EngineHost } from "../leader/engine-space.ts";
import type { EngineTab } from "../leader/engine-tab.ts";
import type { EngineSnapshots } from "../spaces/engine-snapshots.ts";

export function startFiles(
  core: EngineCore,
  services: EngineServices<EngineSnapshots>,
  host: EngineHost,
): FileKeeper {
  const { replica, snapshots } = services;
  const files = new FileKeeper({
    core,
    sessions: () => replica.exchange.sessions,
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

export function shareSpaces(tab: EngineTab, forget: () => Promise<void>): OwnSpaces {
  const { device, held, account, link } = tab;
  return new OwnSpaces(device, held.cores, {
    personal: held.personal,
    status: link.status,
    me: () => account.current,
    called: (name) => account.called(name),
    reload: () => account.readRecords(),
    async enter(tag, record) {
      // Conversations and private notes have no connected documents. Only `revokeDevice` opens them.
      if (record.within === undefined) await held.enterOwn(tag, record);
    },
    follow: (tag) => held.part(tag, "listed as left"),
    forget,
  });
}
