/** A warning appears if, and only if, something was not saved. */
import type { Engine } from "@skein/client/engine/engine.ts";
import type { Device } from "../device.ts";
import { isLinkOpen, lineCounts, reads } from "../model/rules.ts";
import type { Simulation } from "../simulation.ts";
import { readersOf, type Survey } from "../survey.ts";

/** `token` was written while the disk refused every write. */
export function checkUnsavedWarning(
  sim: Simulation,
  device: Device,
  app: Engine,
  token: string,
): void {
  const isWarned =
    app.unsaved.get() && app.troubles.get().some(({ kind }) => kind === "storage full");
  const where = `${token} on ${device.name}`;
  if (!isWarned) sim.fail("unsaved text raises no warning", where);
  else if (!app.unsavedText().includes(token))
    sim.fail("the warning does not offer unsaved text", where);
}

/** Every disk works again, so everything that a tab still holds must be saved. */
export async function checkWarnings(sim: Simulation, survey: Survey): Promise<void> {
  for (const device of sim.inUse) {
    for (const { app } of device.tabs) {
      const warnings = [
        ...app.troubles
          .get()
          .flatMap((trouble) =>
            trouble.kind === "access ended" && !hasAccess(sim, device, trouble.space)
              ? []
              : [JSON.stringify(trouble)],
          ),
        ...(await app.devices.workJournal()).unfinished
          .get()
          .flatMap(({ message, text }) =>
            hasUnsentLine(sim, device, text) || isOfDemotion(sim, device, message) ? [] : [message],
          ),
        ...(app.unsaved.get() ? ["unsaved text"] : []),
      ];
      for (const warning of warnings)
        sim.fail("a warning has no cause", `${device.name}: ${warning}`);
    }
  }
  checkFailedReceipts(sim, survey);
}

/** A user who becomes a reader while typing is offered the text that was not saved. */
function hasUnsentLine(sim: Simulation, device: Device, text = ""): boolean {
  const isUnsent = sim.model.lines.some(
    (line) =>
      line.act.device === device &&
      !line.wasSent &&
      lineCounts(sim.model, line) !== "yes" &&
      text.includes(line.token),
  );
  if (isUnsent) sim.excuse("a warning offers text that was never sent");
  return isUnsent;
}

const isOfDemotion = ({ model }: Simulation, { person }: Device, message: string): boolean =>
  message.startsWith("You became a reader") &&
  model.workspace.roleOf(person).ever.includes("reader");

function hasAccess({ model }: Simulation, { person }: Device, tag: string): boolean {
  const audience = model.audiences.find((each) => each.tag === tag);
  const link = model.links.find(({ guests }) => guests === audience);
  if (link !== undefined && isLinkOpen(model, link) !== "yes") return false;
  return audience === undefined || reads(model, audience, person) === "yes";
}

function checkFailedReceipts(sim: Simulation, survey: Survey): void {
  for (const { token, act, channel } of sim.model.messages) {
    const readers = readersOf(survey, channel.audience);
    const shown = readers.map((view) => view.messages.find(({ text }) => text.startsWith(token)));
    const receipt = shown[readers.findIndex(({ device }) => device === act.device)]?.receipt;
    const where = `${token} on ${act.device.name}`;
    if (receipt?.level === "waiting" || receipt?.level === "saving") {
      sim.fail("a message stays unsent without a warning", where);
    }
    const hasArrived = shown.some(
      (message) => message !== undefined && message.receipt === undefined,
    );
    if (receipt?.level === "failed" && hasArrived) {
      sim.fail(
        "a message that is marked as not sent has arrived",
        `${where}: ${receipt.reason?.kind}`,
      );
    }
  }
}
