/** Suggested text is in no note until it is accepted, and then once. `delivery` requires it there. */
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

export function checkSuggestions(sim: Simulation, survey: Survey): void {
  const { suggested, lines, audiences } = sim.model;
  for (const view of audiences.flatMap((audience) => readersOf(survey, audience))) {
    for (const token of suggested) {
      const isAccepted = lines.some((line) => line.token === token);
      for (const { id, text } of view.notes) {
        // A private note with late edits also offers what its author suggested.
        if (!sim.model.notes.some(({ place }) => place.note === id)) continue;
        const count = text.split(token).length - 1;
        const where = `${token} in ${view.audience.name} on ${view.device.name}`;
        if (count > 1) sim.fail("an accepted text appears twice", where);
        if (count > 0 && !isAccepted) sim.fail("text that nobody accepted is in a note", where);
      }
    }
  }
}
