/** A device that arrives last can recover nothing that was deleted, has expired or was never its user's. */
import { recoverableAtRelay, recoverableOnDevice } from "../../../support/recoverable.ts";
import type { Device } from "../device.ts";
import { decryptable } from "../keys.ts";
import { isGone, marksOf, placesOpenTo } from "../model/marks.ts";
import type { Simulation } from "../simulation.ts";
import { savedEdits } from "./erasure.ts";

export async function checkNewcomer(sim: Simulation, device: Device): Promise<void> {
  const forbidden = marksOf(sim.model).filter((mark) =>
    placesOpenTo(mark, device.person).every(isGone),
  );
  if (forbidden.length === 0) return;
  const saved = (await savedEdits(sim, device)).map(({ text }) => text).join();
  for (const [where, text] of Object.entries(await recoverableBy(sim, device))) {
    for (const mark of forbidden.filter(
      ({ token }) => text.includes(token) && !saved.includes(token),
    )) {
      const what = placesOpenTo(mark, device.person).length > 0 ? "deleted" : "others'";
      sim.fail(`a newcomer recovers ${what} content`, `${mark.token} by ${device.name}, ${where}`);
    }
  }
}

/** The relay counts too, because it gives a member whatever their device did not download. */
async function recoverableBy(sim: Simulation, device: Device): Promise<Record<string, string>> {
  const cores = sim.model.audiences.flatMap(
    ({ tag }) => device.tabs[0]?.app.space(tag)?.core ?? [],
  );
  const [onDisk, atRelay] = [[...device.browser.marks.values()], [await decryptable(sim, device)]];
  for (const core of cores) {
    onDisk.push(await recoverableOnDevice(core));
    atRelay.push(await recoverableAtRelay(core, sim.relay.store));
  }
  return { "on its disk": onDisk.join(), "at the relay": atRelay.join() };
}
