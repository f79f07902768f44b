/** Wires the leader tab of `skein/browser`: the engine, with snapshots and compaction of documents. */
import type { EngineCore } from "../core/engine-core.ts";
import { compactDocuments } from "../documents/compaction.ts";
import { documentSnapshots } from "../documents/document-snapshots.ts";
import { engineHandlers } from "../leader/answers.ts";
import { EngineLeader } from "../leader/engine-leader.ts";
import { EngineRole, type NewLeader } from "../leader/engine-role.ts";
import { type EngineHost, EngineSpace, loadEngineStart } from "../leader/engine-space.ts";
import { LeaderTab } from "../leader/leader-tab.ts";
import { EngineSnapshots } from "../spaces/engine-snapshots.ts";

class LedDocuments extends EngineSpace {
  static async begin(
    this: void,
    core: EngineCore,
    epoch: number,
    host: EngineHost,
  ): Promise<EngineSpace> {
    const space = new LedDocuments(
      host,
      await loadEngineStart(core, epoch, host),
      (options) => new EngineSnapshots(options, documentSnapshots(core)),
    );
    space.services.plugIn(compactDocuments(core, epoch, () => host.onDeposed()));
    return space;
  }
}

export class DocumentsRole extends EngineRole {
  protected async loadLeader(): Promise<NewLeader<EngineLeader>> {
    return (options) =>
      new EngineLeader(options, new LeaderTab(options, LedDocuments.begin), engineHandlers);
  }
}
