/** Shows open suggestions in the text, as struck and inserted words. */
import type { Editor } from "@tiptap/core";
import type { Node } from "@tiptap/pm/model";
import { Decoration } from "@tiptap/pm/view";
import type * as Y from "yjs";
import { suggestedText } from "@skein/shared/note/suggestions.ts";
import { t } from "../../../language/t.ts";
import {
  type OpenSuggestion,
  openSuggestions,
} from "../../../model/suggestions/open-suggestions.ts";
import { setOverlays } from "../editor/overlays.ts";
import { placeInEditor } from "../editor/place.ts";
import type { TextRange } from "./comment-anchors.ts";
import "../../common/suggested.css";

/** The comments panel shows the whole text. */
const shownStart = /^.{0,300}/su;

export class SuggestionMarks {
  readonly #editor: Editor;
  readonly #doc: Y.Doc;
  #shown: readonly OpenSuggestion[] = [];

  constructor(editor: Editor, doc: Y.Doc) {
    this.#editor = editor;
    this.#doc = doc;
  }

  get isEmpty(): boolean {
    return this.#shown.length === 0;
  }

  /** Returns the range of each suggestion that it shows. */
  draw(): ReadonlyMap<string, TextRange> {
    // Redrawing a line would end a composition in it.
    if (!this.#editor.view.composing)
      this.#show(openSuggestions(this.#doc).filter(({ now }) => !now.isLineGone));
    const placed = this.#placed(this.#editor.state.doc);
    return new Map(placed.map(([{ name }, range]) => [name, range]));
  }

  end(): void {
    if (!this.#editor.isDestroyed) this.#show([]);
  }

  #show(suggestions: readonly OpenSuggestion[]): void {
    if (this.isEmpty && suggestions.length === 0) return;
    this.#shown = suggestions;
    setOverlays(this.#editor, (doc) => this.#placed(doc).flatMap((each) => decorate(...each)));
  }

  #placed(doc: Node): (readonly [OpenSuggestion, TextRange])[] {
    return this.#shown.flatMap((suggestion) => {
      const [from = null, to = null] = suggestion.ends.map((end) =>
        placeInEditor(this.#editor, end),
      );
      if (from === null || to === null || to > doc.content.size) return [];
      return [[suggestion, { from: Math.min(from, to), to }] as const];
    });
  }
}

/** Added words are generated content, so copying, finding and typing never meet them. */
function decorate(suggestion: OpenSuggestion, { from, to }: TextRange): Decoration[] {
  const { name } = suggestion;
  const text = suggestedText(suggestion);
  const struck = Decoration.inline(from, to, {
    nodeName: "del",
    class: "suggested",
    "data-label": t("Suggested deletion:"),
    // Otherwise a click in it only places the caret.
    ...(text === "" && { "data-suggestion": name }),
  });
  const [start = ""] = shownStart.exec(text) ?? [];
  const inserted = (): HTMLElement => {
    const element = document.createElement("ins");
    element.className = "suggested";
    Object.assign(element.dataset, {
      suggestion: name,
      label: t("Suggested addition:"),
      text: start.replaceAll("\n", " ↵ ") + (start === text ? "" : "…"),
    });
    return element;
  };
  const options = { key: `${name} ${start}`, side: -1, marks: [], ignoreSelection: true };
  return [
    ...(from < to ? [struck] : []),
    ...(text === "" ? [] : [Decoration.widget(to, inserted, options)]),
  ];
}
