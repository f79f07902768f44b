/** Editing a connected document, as a program does through the SDK. */
import { visitDocument } from "../connected-document.ts";
import { type Feature, skipUnless } from "../turn.ts";

export const documents: Feature = {
  editDocument: {
    weight: 5,
    async run(turn) {
      const { workspace, documentEdits } = turn.model;
      const space = turn.tab.app.space(workspace.tag);
      skipUnless(space !== undefined && turn.offersWriting(workspace));
      const token = turn.sim.token("item");
      await turn.attempt(visitDocument(space, token));
      documentEdits.set(token, turn.did(`adds ${token} to the connected document`));
    },
  },
};
