/** The leader's services that `skein/browser` loads on demand. */
import { FileKeeper } from "../../engine/blobs/file-keeper.ts";
import { OwnSpaces } from "../../engine/leader/own-spaces.ts";
import type { LedSpace } from "../../engine/leader/led-space.ts";
import type { Engine } from "../../engine/engine.ts";

export function startFiles({ services, host }: LedSpace): FileKeeper {
  const files = new FileKeeper(services.fileKeeperOptions());
  services.plugIn(files);
  // It has missed the events from before it loaded.
  files.connected();
  files.dropDeleted();
  host.onChanged();
  return files;
}

export function shareSpaces(tab: Engine, forget: () => Promise<void>): OwnSpaces {
  return new OwnSpaces(tab, {
    async enter(tag, record) {
      // Conversations and private notes have no connected documents. Only `revokeDevice` opens them.
      if (record.within === undefined) await tab.held.entry.enterOwn(tag, record);
    },

    forget,
  });
}
