/** The keyboard shortcuts that the interface lists. */
import { direction, t } from "../language/t.ts";
import { mod } from "./keys.ts";

/** All shortcuts, for the help dialog that "?" opens. */
// Untranslated: the names of keys.
export const shortcuts: readonly {
  readonly title: string;
  readonly rows: readonly (readonly [keys: string, what: string])[];
}[] = [
  {
    title: t("Everywhere", { context: "in the app" }),
    rows: [
      [mod("K"), t("Find notes, channels, members, commands")],
      ["F6", t("Next region")],
      ["Shift F6", t("Previous region")],
      ["F2", t("In a list: rename a note or channel")],
      ["Delete", t("In a list: move a note to the trash, archive a channel")],
      [
        mod("Shift ↑"),
        direction === "rtl"
          ? t("Move a note up (↓ down, ← into the folder above, → out of its folder)")
          : t("Move a note up (↓ down, → into the folder above, ← out of its folder)"),
      ],
      ["Shift ↑", t("In a list: select several notes, also with ↓ and Space")],
      ["?", t("Show keyboard shortcuts")],
      ["Esc", t("Close a dialog, menu or panel")],
    ],
  },
  {
    title: t("Notes"),
    rows: [
      ["/", t("Insert a block; also @ for members, [[ for notes, # for tags, : for emoji")],
      [mod("B"), t("Bold")],
      [mod("I"), t("Italic")],
      [mod("U"), t("Underline")],
      [mod("Shift H"), t("Highlight")],
      [mod("E"), t("Code")],
      [mod("Shift S"), t("Strikethrough")],
      [mod("Alt K"), t("Link")],
      [mod("Alt 1"), t("Heading, also 2 and 3")],
      [mod("Shift 7"), t("Numbered list")],
      [mod("Shift 8"), t("List")],
      [mod("Shift 9"), t("Tasks")],
      [mod("Enter"), t("Check a task, or open or close a toggle")],
      ["Alt Shift ↑", t("Move the block up, also ↓")],
      [mod("Shift D"), t("Duplicate the block")],
      [mod("F"), t("Find and replace")],
      [mod("Alt M"), t("Comment on the selected text")],
      [mod("Alt S"), t("Suggest a change to the selected text, or at the cursor")],
      [mod("Z"), t("Undo")],
      [mod("Shift Z"), t("Redo")],
    ],
  },
  {
    title: t("Channels"),
    rows: [
      ["Enter", t("Send")],
      ["Shift Enter", t("New line")],
      [mod("Enter"), t("Send, also on a touch screen")],
      ["↑", t("Edit your last message (in an empty field)")],
      ["Esc", t("Cancel a reply or edit")],
      ["↑ ↓", t("Select a message; Tab, then ← → for its actions")],
      ["R", t("Reply to the selected message")],
      ["E", t("Edit your selected message")],
      ["U", t("Mark unread from the selected message")],
      ["Delete", t("Delete your selected message")],
      ["Shift V", t("Show message info")],
    ],
  },
  {
    title: t("Calls"),
    rows: [
      [mod("Alt A"), t("Answer", { context: "call" })],
      [mod("Alt X"), t("Decline or hang up")],
      [mod("Alt S"), t("Mute or unmute the microphone")],
    ],
  },
];
