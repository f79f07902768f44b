/** Devices converge, and then go quiet. */
import { hasRole } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";

const quietMs = 60_000;
/** Presence and the periodic comparison, from one other device of a space. */
const idleFramesPerPeerMax = 12;

export function checkConvergence(sim: Simulation, survey: Survey): void {
  const views = comparable(sim, survey);
  for (const view of survey) {
    if (view.isReader && !views.includes(view))
      sim.excuse("a new reader's device shows changes that it cannot send");
  }
  checkSameContent(sim, views);
  for (const { device, audience } of views) {
    const sync = device.app.space(audience.tag)?.sync.get();
    if (sync?.equal !== true || sync.waiting + sync.missing > 0) {
      sim.fail(
        "a device is not in sync",
        `${audience.name} on ${device.name}: ${JSON.stringify(sync)}`,
      );
    }
  }
}

/** The views that must be the same within each audience. */
export const comparable = (sim: Simulation, survey: Survey): Survey =>
  survey.filter((view) => view.isReader && !holdsUnsendable(sim, view));

export function checkSameContent(sim: Simulation, views: Survey): void {
  for (const audience of sim.model.audiences) {
    const [first, ...others] = readersOf(views, audience).map((view) => ({
      name: view.device.name,
      state: sharedState(view),
    }));
    const other = others.find(({ state }) => state !== first?.state);
    if (first !== undefined && other !== undefined) {
      const states = [first, other].map(({ name, state }) => `${name}: ${state}`);
      sim.fail("devices show different content", [audience.name, ...states].join("\n    "));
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
