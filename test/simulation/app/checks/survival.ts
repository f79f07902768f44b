/**
 * A write that crossed a change of its author's rights may or may not count. Either way its text
 * survives: with its readers, or where its author can get at it through the app.
 */
import type { Engine } from "@skein/client/engine/engine.ts";
import type { Space } from "@skein/client/engine/space.ts";
import { lateTokens, visitDocument } from "../connected-document.ts";
import type { Device } from "../device.ts";
import { reads } from "../model/rules.ts";
import { type Write, writesOf } from "../model/writes.ts";
import { readScreen, type Screen } from "../screen.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

export async function checkSurvival(sim: Simulation, survey: Survey): Promise<void> {
  const crossed = writesOf(sim.model).filter(
    ({ act, counts, mayBeDeleted }) => counts !== "yes" && !act.mayBeLost && !mayBeDeleted,
  );
  if (crossed.length === 0) return;
  const undelivered = missingFrom(await shownToReaders(sim, survey), crossed);
  for (const [author, writes] of Map.groupBy(undelivered, ({ act }) => act.device.person)) {
    let lost = writes;
    for (const device of sim.devices.filter(({ person }) => person === author))
      if (lost.length > 0) lost = missingFrom(await offeredOn(sim, device), lost);
    for (const { token, act } of lost)
      sim.fail("text that crossed a change of rights is lost", `${token} from ${act.device.name}`);
  }
}

const missingFrom = (text: string, writes: readonly Write[]): Write[] =>
  writes.filter(({ token }) => !text.includes(token));

const textOf = ({ messages, notes }: Screen): string =>
  [...messages.map(({ text }) => text), ...notes.flatMap(({ title, text }) => [title, text])].join(
    " ",
  );

async function shownToReaders(sim: Simulation, survey: Survey): Promise<string> {
  // A race can also decide who reads a new conversation.
  const texts = survey
    .filter(({ audience, device }) => reads(sim.model, audience, device.person) !== "no")
    .filter(({ audience, device }) =>
      listedSpaces(device.app).some(({ tag }) => tag === audience.tag),
    )
    .map(textOf);
  const [reader] = readersOf(survey, sim.model.workspace);
  const space = reader?.device.app.space(sim.model.workspace.tag);
  if (space !== undefined && sim.model.documentEdits.size > 0)
    texts.push(...(await visitDocument(space)));
  return texts.join(" ");
}

/** A device that was lost later must have offered the text until then, so it is opened offline. */
async function offeredOn(sim: Simulation, device: Device): Promise<string> {
  if (!device.isLost) return offeredIn(sim, device.app);
  device.network.cut();
  device.browser.full = false;
  const tab = await device.browser.tab({ isUnattended: true });
  try {
    return await offeredIn(sim, tab.app);
  } finally {
    tab.die();
  }
}

/** Its warnings, and all that the spaces in its lists show, which includes messages marked as not sent. */
async function offeredIn(sim: Simulation, app: Engine): Promise<string> {
  const { unfinished } = await app.devices.workJournal();
  const texts = [await documentOn(sim, app), ...unfinished.get().map(({ text }) => text)];
  for (const space of listedSpaces(app)) texts.push(textOf(await readScreen(space)));
  return texts.join(" ");
}

function listedSpaces(app: Engine): Space[] {
  const outer = app.spaces.get().flatMap(({ tag }) => app.space(tag) ?? []);
  const inner = outer.flatMap(({ innerSpaces }) => innerSpaces.get());
  return [...outer, ...inner.flatMap(({ space }) => app.space(space) ?? [])];
}

async function documentOn({ model }: Simulation, app: Engine): Promise<string> {
  const space = model.documentEdits.size > 0 ? app.space(model.workspace.tag) : undefined;
  return space === undefined
    ? ""
    : [...(await visitDocument(space)), ...(await lateTokens(space))].join(" ");
}
