/** The list of a space's notes, folders and channels. */
import { catalogProjection } from "@skein/shared/read-models/projection.ts";
import type { Feature } from "../../engine/feature.ts";
import type { Space } from "../../engine/space.ts";
import { rulesFeature } from "../rules/feature.ts";
import { SpaceCatalog } from "./catalog.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly catalog: SpaceCatalog;
  }
}

/** The leader stores the row from which all tabs render the list. */
function storeRowWhileLeading({ core, leading }: Space, catalog: SpaceCatalog): void {
  if (leading === undefined) return catalog.lead(undefined);
  catalog.lead(async (upTo, model) => {
    const outcome = await core.device.store.putCatalog(core.tag, leading.epoch, upTo, model);
    if (outcome === "fenced") leading.onFenced();
    return outcome !== "fenced";
  });
}

export const catalogFeature: Feature = {
  name: "catalog",
  needs: [rulesFeature],
  projection: catalogProjection,
  space(space) {
    const catalog = new SpaceCatalog(space.core);
    space.register({
      lead: () => storeRowWhileLeading(space, catalog),
      close: () => catalog.close(),
    });
    return { catalog, painted: catalog.painted };
  },
  loadLeader: () => import("./leader.ts"),
};
