/** Every member's connected document has the allowed edits, and no others. */
import { visitDocument } from "../connected-document.ts";
import { counts } from "../model/rules.ts";
import { contradicts } from "../model/verdict.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

export async function checkDocument(sim: Simulation, survey: Survey): Promise<void> {
  const { workspace, documentEdits } = sim.model;
  if (documentEdits.size === 0) return;
  for (const { device } of readersOf(survey, workspace)) {
    const space = device.tabs[0]?.app.space(workspace.tag);
    const tokens = space ? await visitDocument(space) : [];
    for (const [token, act] of documentEdits) {
      const isShown = tokens.includes(token);
      if (!contradicts(counts(sim.model, act, workspace, "editor"), isShown)) continue;
      const problem = isShown ? "has a forbidden edit" : "lacks an edit";
      sim.fail(`a connected document ${problem}`, `${token} on ${device.name}`);
    }
  }
}
