/** Devices converge, and then go quiet. */
import { hasRole } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";

const quietMs = 60_000;
/** Presence and the periodic comparison, from one other device of a space. */
const idleFramesPerPeerMax = 12;

export function checkConvergence(sim: Simulation, survey: Survey): void {
  for (const audience of sim.model.audiences) {
    const readers = readersOf(survey, audience).filter((view) => !holdsUnsendable(sim, view));
    const [first, ...others] = readers.map((view) => ({
      name: view.device.name,
      state: sharedState(view),
    }));
    const other = others.find(({ state }) => state !== first?.state);
    if (first !== undefined && other !== undefined) {
      const states = [first, other].map(({ name, state }) => `${name}: ${state}`);
      sim.fail("devices show different content", [audience.name, ...states].join("\n    "));
    }
    for (const { device } of readers) {
      const sync = device.app.space(audience.tag)?.sync.get();
      if (sync?.equal !== true || sync.waiting + sync.missing > 0) {
        sim.fail(
          "a device is not in sync",
          `${audience.name} on ${device.name}: ${JSON.stringify(sync)}`,
        );
      }
    }
  }
}

/** A member who was made a reader keeps the changes that others will not get, and is told so. */
export function holdsUnsendable({ model }: Simulation, { device, audience, notes }: View): boolean {
  const isReader = hasRole(model.workspace, device.person, "editor") !== "yes";
  const sync = device.app.space(audience.tag)?.sync.get();
  const isTold = sync?.mayOnlyRead === true || sync?.hasIgnoredChanges === true;
  return isReader && (isTold || notes.some(({ isIgnored }) => isIgnored));
}

const sharedState = ({ channels, messages, notes }: View): string =>
  JSON.stringify([
    channels.map(({ id, topic, isAnnouncementOnly }) => [id, topic, isAnnouncementOnly]),
    messages.flatMap(({ text, isPinned, poll, isRefused, receipt }) =>
      isRefused || receipt?.reason?.kind === "does not count" ? [] : [[text, isPinned, poll]],
    ),
    notes.map(({ title, trashed, text }) => [title, trashed, text]),
  ]);

export async function checkQuiet(sim: Simulation): Promise<void> {
  const { audiences } = sim.model;
  const logLength = async (): Promise<number> => {
    const heads = await Promise.all(audiences.map(({ tag }) => sim.relay.store.heads(tag)));
    return heads.flat().reduce((sum, { to }) => sum + to, 0);
  };
  const entries = await logLength();
  for (const { network } of sim.devices) network.framesReceived = 0;
  await sim.kernel.sleep(quietMs);
  const added = (await logLength()) - entries;
  if (added > 0) sim.fail("idle devices keep writing", `${added} entries in a minute`);
  for (const { name, network, app } of sim.devices.filter(({ isLost }) => !isLost)) {
    // One more for the personal space.
    const spaces = audiences.filter(({ tag }) => app.space(tag) !== undefined).length + 1;
    if (network.framesReceived > idleFramesPerPeerMax * spaces * sim.devices.length) {
      sim.fail(
        "idle devices keep talking",
        `${name} received ${network.framesReceived} frames in a minute`,
      );
    }
  }
}
