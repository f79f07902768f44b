/** The picker for text and highlight colours, for the selection or the text typed next. */
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { IconButton } from "../../../ui/button.tsx";
import { Toolbar } from "../../../ui/toolbar.tsx";
import { textColours, markerColours } from "../../../model/note/colour-marks.ts";
import "./colour-panel.css";

export interface ColourPanelProps {
  readonly editor: Editor;
  readonly onLeave: () => void;
}

const textLabels: Readonly<Record<string, string>> = {
  red: t("Red text"),
  brown: t("Brown text"),
  green: t("Green text"),
  teal: t("Teal text"),
  blue: t("Blue text"),
  purple: t("Purple text"),
  gray: t("Grey text"),
};
const markerLabels: Readonly<Record<string, string>> = {
  yellow: t("Yellow highlight"),
  orange: t("Orange highlight"),
  pink: t("Pink highlight"),
  lightgreen: t("Green highlight"),
  lightblue: t("Blue highlight"),
  plum: t("Purple highlight"),
  lightgray: t("Grey highlight"),
};

const kinds = [
  { mark: "textStyle", name: t("Text"), none: t("No colour"), colours: textColours },
  { mark: "highlight", name: t("Highlight"), none: t("No highlight"), colours: markerColours },
] as const;

export function ColourPanel({ editor, onLeave }: ColourPanelProps) {
  const put = (mark: string, color: string | undefined) => {
    onLeave();
    const chain = editor.chain().focus();
    (color === undefined ? chain.unsetMark(mark) : chain.setMark(mark, { color })).run();
  };
  return (
    <div className="colours">
      {kinds.map(({ mark, name, none, colours }) => (
        <div key={mark}>
          <span aria-hidden>{name}</span>
          <Toolbar label={name} className="colours-row">
            {[[undefined, none] as const, ...colours].map(([color, called]) => {
              const Sample = mark === "highlight" && color !== undefined ? "mark" : "span";
              const labels = mark === "highlight" ? markerLabels : textLabels;
              return (
                <IconButton
                  key={called}
                  label={(color && labels[color]) ?? called}
                  isPressed={
                    color === undefined ? !editor.isActive(mark) : editor.isActive(mark, { color })
                  }
                  onPress={() => put(mark, color)}
                >
                  <Sample data-color={color} aria-hidden>
                    A
                  </Sample>
                </IconButton>
              );
            })}
          </Toolbar>
        </div>
      ))}
    </div>
  );
}
