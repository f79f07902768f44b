/** Checks whether all online devices have the same data. */
import type { Comparison } from "../../engine/api/sync.ts";
import type { Feature } from "../../engine/feature.ts";
import { derived, type Observable, sameValue } from "../../platform/observable.ts";
import { driveComparison } from "./comparison-drive.ts";

declare module "../../engine/space.ts" {
  interface Space {
    readonly comparison: {
      /** Undefined until `start` is called. */
      readonly result: Observable<Comparison | undefined>;
      /**
       * Runs until it finishes or the returned function is called. With `isNew` false, it resumes a
       * comparison started by a tab that may have closed.
       */
      start(isNew?: boolean): () => void;
    };
  }
}

export const comparisonFeature: Feature = {
  name: "comparison",
  space({ core, link, tag }) {
    const result = derived([link.status], ({ spaces }) => spaces.get(tag)?.comparison, sameValue);
    const ask = (isNew: boolean): void => link.wish({ kind: "compare states", space: tag, isNew });
    const start = (isNew = true): (() => void) =>
      driveComparison(result, isNew, ask, core.device.scheduler);
    return { comparison: { result, start } };
  },
  loadLeader: () => import("./leader.ts"),
};
