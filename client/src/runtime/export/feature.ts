/** Exports a space in formats that people and other programs can read. */
import type { Feature } from "../../engine/feature.ts";
import type { Exported, ExportOptions, ExportTarget } from "../api/transfer.ts";

declare module "../../engine/space.ts" {
  interface Space {
    exportTo(target: ExportTarget, options: ExportOptions): Promise<Exported>;
  }
}

export const exportingFeature: Feature = {
  name: "export",
  space: (space) => ({
    async exportTo(target, options) {
      const { held } = space.engine;
      const { exportSpace } = await import("./export-space.ts");
      return exportSpace(space, target, options, async (tag) => {
        await held.whole;
        return held.space(tag);
      });
    },
  }),
};
