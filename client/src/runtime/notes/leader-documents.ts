/**
 * While this tab is the leader (the one that syncs), stores the row from which all tabs render the
 * list of notes and channels, and compacts long update histories. A write is "fenced" if another
 * tab has taken over.
 */
import type { VersionVector } from "@skein/shared/clock/version-vector.ts";
import type { DocumentId } from "@skein/shared/id/id.ts";
import type { SpaceCatalog } from "../catalog/catalog.ts";
import type { SpaceCore } from "../app-core/space-core.ts";
import { compactWhileLeading } from "./compaction.ts";
import type { Crossings } from "./crossings.ts";

export class LeaderDocuments {
  #stopCompacting: () => void = () => {};
  readonly #core: SpaceCore;
  readonly #catalog: SpaceCatalog;
  readonly #readMark: (note: DocumentId) => VersionVector;
  readonly #crossings: Crossings;

  constructor(
    core: SpaceCore,
    catalog: SpaceCatalog,
    readMark: (note: DocumentId) => VersionVector,
    crossings: Crossings,
  ) {
    this.#core = core;
    this.#catalog = catalog;
    this.#readMark = readMark;
    this.#crossings = crossings;
  }

  lead(leading: { readonly epoch: number; readonly onFenced: () => void } | undefined): void {
    this.#stopCompacting();
    this.#crossings.lead(leading !== undefined);
    if (leading === undefined) {
      this.#stopCompacting = () => {};
      return this.#catalog.lead(undefined);
    }
    const { epoch, onFenced } = leading;
    const [core, catalog, readMark] = [this.#core, this.#catalog, this.#readMark];
    catalog.lead(async (upTo, model) => {
      const outcome = await core.device.store.putCatalog(core.tag, epoch, upTo, model);
      if (outcome === "fenced") onFenced();
      return outcome !== "fenced";
    });
    this.#stopCompacting = compactWhileLeading({
      core,
      catalog,
      readMark,
      crossings: this.#crossings,
      onFenced,
      leaderEpoch: epoch,
    });
  }

  close(): void {
    this.#stopCompacting();
  }
}
