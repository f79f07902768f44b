/** A link that is offered admits, and one that is shown as ended does not. */
import { openInvites } from "@skein/client/views/invites/invite-text.ts";
import { guestNoteId } from "@skein/client/model/note/derived-ids.ts";
import type { Engine } from "@skein/client/engine/engine.ts";
import type { InviteRow } from "@skein/client/engine/api/invites.ts";
import type { Device } from "../device.ts";
import type { Invite, Link } from "../model/model.ts";
import { isLinkOpen, isUnrevoked, reads } from "../model/rules.ts";
import { all, contradicts, type Verdict } from "../model/verdict.ts";
import { readNote } from "../screen.ts";
import type { Simulation } from "../simulation.ts";

/** This check follows the survey, because its visitor joins spaces. */
export async function checkLinks(sim: Simulation): Promise<void> {
  const { model } = sim;
  const { tab } = await sim.newProfile();
  const visitor = tab.app;
  for (const invite of model.invites) {
    const admits = await checkAddress(
      sim,
      visitor,
      invite,
      all(isUnrevoked(model, invite), "maybe"),
    );
    for (const device of sim.inUse) {
      if (reads(model, model.workspace, device.person) !== "yes") continue;
      const rows = device.app.space(model.workspace.tag)?.invites.rows.get() ?? [];
      checkRow(
        sim,
        device,
        invite,
        rows.find(({ id }) => id === invite.id),
        admits,
      );
    }
  }
  for (const link of model.links) {
    for (const invite of link.invites) {
      const verdict = all(isLinkOpen(model, link), isUnrevoked(model, invite));
      const admits = await checkAddress(sim, visitor, invite, verdict);
      await checkDialogs(sim, link, invite, admits);
      if (admits && verdict === "yes") await visit(sim, visitor, link, invite);
    }
  }
  tab.close();
}

async function checkAddress(
  sim: Simulation,
  visitor: Engine,
  invite: Invite,
  verdict: Verdict,
): Promise<boolean> {
  const admits = (await visitor.readInvite(invite.url)).kind === "invite";
  if (contradicts(verdict, admits)) {
    sim.fail(
      admits ? "a link that was ended admits" : "a link has ended for no reason",
      invite.name,
    );
  }
  return admits;
}

function checkRow(
  sim: Simulation,
  device: Device,
  invite: Invite,
  row: InviteRow | undefined,
  admits: boolean,
): void {
  if (row === undefined || openInvites([row], Date.now()).length > 0 === admits) return;
  const summary = admits
    ? "a link that is shown as ended admits"
    : "a link that is offered does not admit";
  sim.fail(summary, `${invite.name} on ${device.name}`);
}

async function checkDialogs(
  sim: Simulation,
  link: Link,
  invite: Invite,
  admits: boolean,
): Promise<void> {
  for (const device of sim.inUse) {
    if (reads(sim.model, link.note.audience, device.person) !== "yes") continue;
    const links = (await device.app.space(link.note.audience.tag)?.guestLinks.read()) ?? [];
    const state = links.find(({ space }) => space === link.guests.tag)?.state;
    if (state === "ended" && admits) {
      sim.fail("a link that is shown as ended admits", `${invite.name} on ${device.name}`);
    }
    if (state !== "open") continue;
    const rows = device.app.space(link.guests.tag)?.invites.rows.get() ?? [];
    checkRow(
      sim,
      device,
      invite,
      rows.find(({ url }) => url === invite.url),
      admits,
    );
  }
}

async function visit(sim: Simulation, visitor: Engine, link: Link, invite: Invite): Promise<void> {
  if (visitor.me.get() === undefined) await visitor.introduce("Visitor");
  await visitor.join(invite.url);
  const { tag } = link.guests;
  await sim.until(
    "a link that is offered does not lead to its note",
    async () => {
      const space = visitor.space(tag);
      if (space === undefined || space.catalog.notes.get().length === 0) return false;
      const isMember = space.members.get().some(({ isMe }) => isMe);
      return isMember && (await readNote(space, guestNoteId(tag))).text !== "";
    },
    () => invite.name,
  );
}
