/** Exporting the workspace with its private content. */
import { checkExport } from "../checks/export.ts";
import type { Feature } from "../turn.ts";

export const exporting: Feature = {
  export: {
    weight: 2,
    async run(turn) {
      // The comparison with the screen needs a device on which nothing changes meanwhile.
      await turn.sim.sync();
      turn.log("exports");
      await checkExport(turn.sim, turn.device, turn.app);
    },
  },
};
