/**
 * Creates a space with a short welcome note. The *general* channel needs no setup, because every
 * space has it. The welcome note is an ordinary note by the creator, and can be edited or deleted.
 */
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import { t } from "../../language/t.ts";
import type { Engine } from "../../engine/engine.ts";

export interface CreatedSpace {
  readonly space: SpaceTag;
  /** The note to open first. Undefined if it could not be created. */
  readonly welcome: DocumentId | undefined;
}

export async function createSpaceWithWelcome(app: Engine, name: string): Promise<CreatedSpace> {
  const tag = await app.createSpace(name);
  const space = app.space(tag);
  if (space === undefined) return { space: tag, welcome: undefined };
  const welcome = await space.catalog.createNote(t("Welcome"));
  const open = await space.notes.open(welcome);
  try {
    // Import lazily to keep Yjs out of the initial bundle.
    const { writeWelcome } = await import("./welcome-note.ts");
    writeWelcome(open.doc, open.fragment);
  } finally {
    await open.close();
  }
  return { space: tag, welcome };
}
