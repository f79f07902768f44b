/** Lists the note editor's Tiptap extensions: schema, editing behaviour and collaboration. */
import type { Extensions } from "@tiptap/core";
import type * as Y from "yjs";
import type { Awareness } from "y-protocols/awareness";
import { Carets, type CaretsOptions } from "./carets.ts";
import { EmptyNote } from "./empty-note.ts";
import { Enter } from "./enter.ts";
import { HiddenEvent } from "./hidden-event.ts";
import { InlineRules } from "./inline-rules.ts";
import { LinkKeys } from "../../../model/note/links.ts";
import { noteKit } from "../../../model/note/note-kit.ts";
import { LargePastes, type PasteStatus, type PasteOptions } from "./paste.ts";
import { UnknownNode, UnknownMark } from "./tolerant-schema.ts";
import { bindingTo } from "./quiet-binding.ts";
import { SettledCaret } from "./settled-caret.ts";
import { BlockDirection } from "./text-direction.ts";
import { UndoSelection } from "./undo-selection.ts";
import { MemberMentions } from "./member-mentions.ts";
import { ContactLinks } from "./contact-links.ts";
import { DigitOrder } from "./digit-order.ts";
import { ListNumbers } from "./list-numbers.ts";
import { Overlays } from "./overlays.ts";

export interface NoteParts {
  readonly fragment: Y.XmlFragment;
  readonly awareness: Awareness;
  readonly user: CaretsOptions["user"];
  readonly onPaste: (news: PasteStatus) => void;
  readonly onFiles: PasteOptions["onFiles"];
  readonly onPictures: PasteOptions["onPictures"];
  readonly onLatePaste?: PasteOptions["onLatePaste"];
  readonly pasteTarget?: PasteOptions["target"];
  readonly onLink: () => void;
  readonly isRow?: (() => boolean) | undefined;
}

export function noteExtensions({
  fragment,
  awareness,
  user,
  onPaste,
  onFiles,
  onPictures,
  onLatePaste,
  pasteTarget: target,
  onLink,
  isRow = () => false,
}: NoteParts): Extensions {
  return [
    ...noteKit,
    InlineRules,
    ListNumbers,
    ContactLinks,
    Overlays,
    UndoSelection,
    BlockDirection,
    DigitOrder,
    MemberMentions,
    EmptyNote,
    HiddenEvent.configure({ isRow }),
    UnknownNode,
    UnknownMark,
    Enter,
    LinkKeys.configure({ onLink }),
    LargePastes.configure({ onNews: onPaste, onFiles, onPictures, onLatePaste, target }),
    ...bindingTo(fragment),
    Carets.configure({ awareness, user }),
    SettledCaret.configure({ doc: fragment.doc }),
  ];
}
