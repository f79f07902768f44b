/** Status messages and connection instructions for a note published to external Yjs editors. */
import { t } from "../../language/t.ts";
import type { MemberRow } from "../../engine/api/members.ts";
import type { BridgeState, PublishedNote, RoomAddress } from "../../runtime/notes/api.ts";
import type { ShapeName } from "../../ui/shape.tsx";

export interface PublishingStatus {
  readonly glyph: ShapeName;
  readonly words: string;
  /** True if syncing is paused until a user acts. */
  readonly needsPerson: boolean;
}

/** Describes which device publishes the note, and whether edits now sync in both directions. */
export function publishingStatus(
  { by }: PublishedNote,
  bridge: BridgeState | undefined,
  members: readonly MemberRow[],
): PublishingStatus {
  const owner = members.find(({ devices }) => devices.some(({ replica }) => replica === by));
  const device = owner?.devices.find(({ replica }) => replica === by);
  if (device === undefined || owner === undefined || owner.role === "reader") {
    return {
      glyph: "alert",
      words: t("No device keeps the copy up to date."),
      needsPerson: true,
    };
  }
  if (device.isThis) return ownDeviceStatus(bridge);
  const { isMe, name } = owner;
  if (device.presence === "offline") {
    return {
      glyph: "offline",
      words: isMe
        ? t("Published by another device of yours, which is offline. Updates are paused.")
        : t("Published by {name}’s device, which is offline. Updates are paused.", { name }),
      needsPerson: true,
    };
  }
  const words = isMe
    ? t("Published by another device of yours.")
    : t("Published by {name}’s device.", { name });
  return { glyph: "online", words, needsPerson: false };
}

function ownDeviceStatus(bridge: BridgeState | undefined): PublishingStatus {
  const status = (glyph: ShapeName, words: string, needsPerson = false) => ({
    glyph,
    words,
    needsPerson,
  });
  switch (bridge?.kind) {
    case "carrying":
      return status("online", t("Published by this device, and kept up to date."));
    case undefined:
    case "connecting":
      return status("syncing", t("Published by this device. Waiting for the relay."));
    case "taking over":
      return status("syncing", t("This device is taking over publishing."));
    case "asking":
      return status("alert", t("Much of this note was deleted from the copy."), true);
    case "left":
      return status("syncing", t("Another tab or device is updating the copy."));
    case "emptied":
      return status("alert", t("Someone permanently emptied the copy."), true);
    case "refused":
      return status("alert", refusalMessages[bridge.reason], true);
  }
}

const refusalMessages = {
  token: t("The relay no longer accepts the token."),
  relay: t("The relay rejected the copy. It may be too large."),
  "too large": t(
    "The copy exceeds the note size limit. Shorten it in the other editor, then reload this page.",
  ),
  "newer version": t("A newer version of Skein edited this note. Reload to resume publishing."),
  bug: t("The copy could not be kept up to date. Reload to try again."),
} as const;

/** Returns example code for connecting an editor to the copy. */
export function connectionExample({ server, room, token }: RoomAddress): string {
  const options = token === undefined ? "" : `\n  { params: { token: ${JSON.stringify(token)} } },`;
  // Untranslated: source code.
  return `import * as Y from "yjs";
import { WebsocketProvider } from "y-websocket";

const doc = new Y.Doc();
new WebsocketProvider(
  "${server}",
  "${room}",
  doc,${options}
);

// In Tiptap: StarterKit 3, TaskList, TaskItem, and
// Collaboration.configure({ document: doc });
// for notes with tables or colours also TableKit,
// Highlight.configure({ multicolor: true }), TextStyle and Color
`;
}
