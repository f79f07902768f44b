/** The leader's services that `skein/browser` loads on demand. */
import { FileKeeper } from "../../engine/blobs/file-keeper.ts";
import type { EngineCore } from "../../engine/core/engine-core.ts";
import { OwnSpaces } from "../../engine/devices/own-spaces.ts";
import type { EngineServices } from "../../engine/leader/engine-services.ts";
import type { EngineHost } from "../../engine/leader/engine-space.ts";
import type { EngineTab } from "../../engine/leader/engine-tab.ts";
import type { EngineSnapshots } from "../../engine/spaces/engine-snapshots.ts";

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
