/** The toolbar for the link at the caret: open, edit and remove. */
import { type Editor, getMarkRange } from "@tiptap/core";
import { ExternalLink, Pencil, Unlink } from "lucide-react";
import { t } from "../../../language/t.ts";
import { BareButton } from "../../../ui/bare-button.tsx";
import { IconButton } from "../../../ui/button.tsx";
import { mod } from "../../../ui/keys.ts";
import { Toolbar } from "../../../ui/toolbar.tsx";
import { isLinkAddress, openLink } from "../../../model/note/links.ts";
import { useEditorState } from "../editor/use-editor-state.ts";
import { Floating } from "./floating.tsx";
import { useFocus } from "./selection-tools.tsx";

interface Link {
  readonly from: number;
  readonly to: number;
  readonly address: string;
}

export interface LinkToolsProps {
  readonly editor: Editor;
  readonly onLink: () => void;
}

export function LinkTools({ editor, onLink }: LinkToolsProps) {
  const hasFocus = useFocus(editor);
  const link = useEditorState(
    editor,
    linkAtCaret,
    (a, b) => JSON.stringify(a) === JSON.stringify(b),
  );
  if (link === null || !hasFocus) return null;
  const { from, to, address } = link;
  return (
    <Floating editor={editor} from={from} to={to} side="below">
      <div className="selection-tools">
        <Toolbar label={t("Link")}>
          <BareButton className="selection-kind" onPress={() => openLink(address)}>
            <ExternalLink aria-hidden />
            <span className="visually-hidden">{t("Open")} </span>
            <bdi dir="ltr" className="link-address">
              {address.replace(/^(?:https?:\/\/|mailto:)/u, "")}
            </bdi>
          </BareButton>
          <IconButton label={t("Edit link")} keys={mod("Alt K")} onPress={onLink}>
            <Pencil aria-hidden />
          </IconButton>
          <IconButton
            label={t("Remove link")}
            onPress={() => void editor.chain().focus().unsetLink().run()}
          >
            <Unlink aria-hidden />
          </IconButton>
        </Toolbar>
      </div>
    </Floating>
  );
}

/** Returns null at either end of a link, where the user is typing ordinary text. */
function linkAtCaret({ state }: Editor): Link | null {
  const { $from, empty } = state.selection;
  const type = state.schema.marks["link"];
  const range = empty && type ? getMarkRange($from, type) : undefined;
  if (!range || $from.pos === range.from || $from.pos === range.to) return null;
  const mark = $from.marks().find((each) => each.type === type);
  const address: unknown = mark?.attrs["href"];
  return typeof address === "string" && isLinkAddress(address) ? { ...range, address } : null;
}
