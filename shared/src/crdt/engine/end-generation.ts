/** Deletes a program's document inside its carrier. The log keeps the content. */
import type { UpdateCarrier } from "./update-carrier.ts";

/** It also discards what reached earlier generations after their end. */
export function endGeneration({ doc, generation }: UpdateCarrier): void {
  const generations = doc.getMap("generations");
  generations.set(`${generation}/deleted`, true);
  for (let each = 0; each <= generation; each++) {
    generations.delete(`${each}/name`);
    const lists = doc.getArray(each === 0 ? "updates" : `updates/${each}`);
    lists.delete(0, lists.length);
  }
}
