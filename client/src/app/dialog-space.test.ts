import { expect, it } from "vitest";
import type { DocumentId, SpaceTag } from "@skein/shared/id/id.ts";
import type { Overlay } from "../views/common/app-context.ts";
import type { Engine } from "../engine/engine.ts";
import { dialogSpace } from "./dialog-space.ts";

const [family, club, crew] = ["family", "club", "crew"] as [SpaceTag, SpaceTag, SpaceTag];
const app = {
  space: (tag: SpaceTag) => ({ tag, within: tag === crew ? club : undefined }),
} as Engine;

it.each<Overlay>([
  { kind: "archive channel", space: club, channel: "races" as DocumentId, isCurrent: false },
  { kind: "converse", conversation: crew },
  { kind: "leave", conversation: crew },
  { kind: "export", conversation: crew },
])("the $kind dialog of another space's chat acts on that space", (overlay) => {
  const space = app.space(family);
  const place = { kind: "space", space: family, list: "channels" } as const;
  expect(dialogSpace(app, overlay, { place, space, open: space })?.tag).toBe(club);
});
