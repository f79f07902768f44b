/** Devices converge, and then go quiet. */
import { hasRole } from "../model/rules.ts";
import type { ShownMessage } from "../screen.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey, type View } from "../survey.ts";

const quietMs = 60_000;
/** Presence and the periodic comparison, from one other device of a space. */
const idleFramesPerPeerMax = 12;

export function checkConvergence(sim: Simulation, survey: Survey): void {
  const views = survey.filter(({ isReader }) => isReader);
  checkSameContent(sim, views);
  for (const view of views) {
    const { device, audience } = view;
    const sync = device.app.space(audience.tag)?.sync.get();
    // No relay takes a reader's entries, and the app says so.
    if (sync?.mayOnlyRead === true && sync.missing === 0 && isReadOnly(sim, view)) continue;
    // Nor a reader's files. The one waiting change is the upload.
    const lacksOnlyFile = sync?.filesStand === "read only" && sync.waiting + sync.missing === 1;
    if (lacksOnlyFile && isReadOnly(sim, view)) {
      sim.excuse("an upload was concurrent with its author's demotion");
      continue;
    }
    if (sync?.equal !== true || sync.waiting + sync.missing > 0) {
      sim.fail(
        "a device is not in sync",
        `${audience.name} on ${device.name}: ${JSON.stringify(sync)}`,
      );
    }
  }
}

export function checkSameContent(sim: Simulation, views: Survey): void {
  for (const audience of sim.model.audiences) {
    const readers = readersOf(views, audience);
    const edited = readers.flatMap((view) => unsentEdits(sim, view));
    edited.forEach(() => sim.excuse("a message's edit was concurrent with its author's demotion"));
    const [first, ...others] = readers.map((view) => ({
      name: view.device.name,
      state: sharedState(view, edited),
    }));
    const other = others.find(({ state }) => state !== first?.state);
    if (first !== undefined && other !== undefined) {
      const states = [first, other].map(({ name, state }) => `${name}: ${state}`);
      sim.fail("devices show different content", [audience.name, ...states].join("\n    "));
    } else checkCallWordings(sim, readers);
  }
}

/** One member's devices word a call alike, once none of them still waits for an answer to it. */
function checkCallWordings(sim: Simulation, readers: Survey): void {
  const lines = readers.flatMap(({ device: { person }, messages }) =>
    messages
      .filter((message) => message.call !== undefined && isShared(message))
      .map((message, at) => ({ ...message, name: `call ${at + 1} for ${person.name}` })),
  );
  const settled = lines.filter(({ rewordsAtMs }) => rewordsAtMs === undefined);
  for (const [name, shown] of Map.groupBy(settled, (line) => line.name)) {
    const texts = [...new Set(shown.map(({ text }) => text))];
    if (texts.length > 1)
      sim.fail("a member's devices word a call differently", `${name}: ${texts.join(", ")}`);
  }
}

const isReadOnly = ({ model }: Simulation, { device }: View): boolean =>
  hasRole(model.workspace, device.person, "editor") !== "yes";

/** The tokens of the messages that a new reader has edited, and that are marked as waiting for it. */
export const unsentEdits = (sim: Simulation, view: View): string[] =>
  view.messages.flatMap(({ text, receipt }) =>
    receipt?.waitsFor === "change" && isReadOnly(sim, view) ? tokenOf(text) : [],
  );

const tokenOf = (text: string): string => text.split(" ")[0] ?? "";

const isShared = ({ isRefused, receipt }: ShownMessage): boolean =>
  !isRefused && receipt?.reason?.kind !== "does not count" && receipt?.reason?.kind !== "read only";

const sharedState = ({ channels, messages, notes }: View, edited: readonly string[]): string =>
  JSON.stringify([
    channels.map(({ id, topic, isAnnouncementOnly }) => [id, topic, isAnnouncementOnly]),
    messages.filter(isShared).flatMap(({ text, call, isPinned, poll }) => {
      // Closing a poll is an edit too.
      if (edited.includes(tokenOf(text))) return [[tokenOf(text), isPinned, poll?.votes]];
      return [[call ?? text, isPinned, poll]];
    }),
    notes.map(({ title, trashed, lockedBy, text }) => [title, trashed, lockedBy, text]),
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
