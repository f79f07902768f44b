/** Exporting the workspace with its private content. */
import { ExportRefused } from "@skein/client/runtime/api/transfer.ts";
import { checkExport } from "../checks/export.ts";
import type { Feature } from "../turn.ts";

export const exporting: Feature = {
  export: {
    weight: 2,
    async run(turn) {
      // The comparison with the screen needs a device on which nothing changes meanwhile.
      await turn.sim.sync();
      turn.log("exports");
      await checkExport(turn.sim, turn.device, turn.app).catch((error: unknown) => {
        const isInSync = turn.app.space(turn.model.workspace.tag)?.sync.get().equal;
        if (!(error instanceof ExportRefused) || isInSync === true) throw error;
        turn.sim.excuse("an export is refused while the device is not in sync");
      });
    },
  },
};
