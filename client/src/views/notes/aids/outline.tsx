/** The outline panel: links to a note's headings, and its word count. */
import type { Editor } from "@tiptap/core";
import { t } from "../../../language/t.ts";
import { countWords } from "./finding.ts";

export interface OutlineProps {
  readonly editor: Editor;
  readonly onLeave: () => void;
}

/** Shows the note as it is when the panel opens. */
export function Outline({ editor, onLeave }: OutlineProps) {
  const { doc, selection } = editor.state;
  const headings: { readonly at: number; readonly level: number; readonly words: string }[] = [];
  doc.descendants((node, at) => {
    if (node.type.name === "heading" && node.textContent.trim() !== "") {
      headings.push({ at, level: Number(node.attrs["level"]), words: node.textContent });
    }
    return !node.isTextblock;
  });
  const wordsIn = (from: number, to: number) => countWords(doc.textBetween(from, to, "\n", " "));
  const all = wordsIn(0, doc.content.size);
  const selected = selection.empty ? 0 : wordsIn(selection.from, selection.to);
  return (
    <div className="outline">
      {headings.length === 0 ? (
        <p className="outline-none">{t("Headings you add appear here.")}</p>
      ) : (
        <ol aria-label={t("Headings")}>
          {headings.map(({ at, level, words: title }) => (
            <li key={at} data-level={level}>
              <button
                type="button"
                onClick={({ detail: clicks }) => {
                  onLeave();
                  const heading = editor.view.nodeDOM(at);
                  if (heading instanceof Element) heading.scrollIntoView({ block: "start" });
                  editor.commands.setTextSelection(at + 1);
                  // Do not focus after a tap, because the phone's keyboard would cover the text.
                  if (clicks === 0 || matchMedia("(pointer: fine)").matches) {
                    editor.commands.focus(null, { scrollIntoView: false });
                  }
                }}
              >
                <bdi>{title}</bdi>
              </button>
            </li>
          ))}
        </ol>
      )}
      <p className="outline-words">
        {selected > 0
          ? t("{selected, number} of {all, plural, one {# word} other {# words}} selected", {
              selected,
              all,
            })
          : t("{all, plural, one {# word} other {# words}}", { all })}
      </p>
    </div>
  );
}
