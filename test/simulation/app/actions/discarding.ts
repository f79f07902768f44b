/** Creating a folder or a connected document, and deleting it permanently. */
import { deleteDocument, visitDocument } from "../connected-document.ts";
import type { Audience } from "../model/model.ts";
import { Register } from "../model/register.ts";
import { counts } from "../model/rules.ts";
import { type Feature, mostlyOwners, skipUnless, type Turn } from "../turn.ts";
import { pickAudience } from "./notes.ts";

/** Resolves with a function that records the deletion. Half of the time, others sync first. */
async function created(turn: Turn, audience: Audience, tokens: string[]): Promise<() => void> {
  const isDeleted = new Register(false);
  turn.model.discarded.push({ tokens, audience, isDeleted });
  turn.did(`creates ${tokens.join(" ")} in ${audience.name}`);
  if (turn.random.chance(0.5)) await turn.sim.sync();
  return () => {
    const act = turn.did(`deletes ${tokens.join(" ")}`);
    isDeleted.write(act, true, () => counts(turn.model, act, audience, "owner"));
  };
}

export const discarding: Feature = {
  deleteFolder: {
    weight: 1.5,
    by: mostlyOwners,
    async run(turn) {
      const [audience, name] = [pickAudience(turn), turn.sim.token("folder")];
      const space = turn.space(audience);
      const id = await turn.attempt(space.catalog.createFolder(name), turn.is("editor", audience));
      const recordDeletion = await created(turn, audience, [name]);
      skipUnless(turn.offersWriting(audience));
      await turn.attempt(space.catalog.trashNote(id, true), turn.is("editor", audience));
      await turn.attempt(space.deletion.request([id]), turn.is("owner", audience));
      recordDeletion();
    },
  },
  deleteDocument: {
    weight: 1.5,
    by: mostlyOwners,
    async run(turn) {
      const { workspace } = turn.model;
      const space = turn.tab.app.space(workspace.tag);
      skipUnless(space !== undefined && turn.offersWriting(workspace));
      const [name, item] = [turn.sim.token("document"), turn.sim.token("item")];
      await turn.attempt(visitDocument(space, item, name));
      const recordDeletion = await created(turn, workspace, [item]);
      skipUnless(turn.offersWriting(workspace));
      await turn.attempt(deleteDocument(space, name), turn.is("owner"));
      recordDeletion();
    },
  },
};
