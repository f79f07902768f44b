/** Draws formulas, diagrams, views, dates and footnote marks in place of their source, which appears when the caret reaches it. */
import type { Editor } from "@tiptap/core";
import type { EditorState } from "@tiptap/pm/state";
import { Decoration, DecorationSet, type EditorView } from "@tiptap/pm/view";
import { t } from "../../../language/t.ts";
import { isListYaml } from "../../../model/lists/base-block.ts";
import { viewIsland } from "./view-island.ts";
import { type Part, partsIn } from "./source-parts.ts";
import { drawDiagram } from "./diagrams.ts";
import "./previews.css";

/** Returns a function that removes the previews. */
export function showPreviews(editor: Editor): () => void {
  // A direct prop: registering a plugin would restart all the others.
  const decorations = (state: EditorState) => decorate(editor, state);
  editor.view.setProps({ decorations });
  return () => {
    if (!editor.isDestroyed) editor.view.setProps({ decorations: () => null });
  };
}

function decorate(editor: Editor, { doc, selection }: EditorState): DecorationSet {
  const hasCaret = editor.isEditable && editor.isFocused;
  const parts = partsIn(doc);
  const views = parts.filter(({ kind }) => kind === "view");
  const ownList = views.find(({ from, body }) => doc.resolve(from).depth === 0 && isListYaml(body));
  const definitions = new Map(
    parts.flatMap(({ kind, body, from }) =>
      kind === "definition" ? [[body.toLowerCase(), from] as const] : [],
    ),
  );
  const decorations = parts.flatMap((part): Decoration[] => {
    const { kind, from, to, body, isBlock } = part;
    const styled = (name: string) =>
      isBlock
        ? Decoration.node(from, to, { class: name })
        : Decoration.inline(from, to, { class: name });
    // The find bar selects its match while it has the focus itself.
    const isOpen =
      (hasCaret || !selection.empty) &&
      [selection.from, selection.to].some((at) => from <= at && at <= to);
    switch (kind) {
      case "definition":
      case "prices":
      case "comment":
      case "inline footnote":
        return [];
      case "numbered tasks":
        return [Decoration.node(from, to, { style: `counter-reset: task ${Number(body) - 1}` })];
      case "task status":
        return [
          Decoration.node(from, to, {
            style: `--status: "\\${body.codePointAt(0)?.toString(16)}"`,
          }),
        ];
      case "key":
        return [styled("property-name")];
      case "name":
      case "address":
        return [styled("source-link")];
      case "properties":
        return [
          Decoration.node(from, to, { class: "properties", "data-label": t("Properties") }),
          ...(isOpen ? [] : [preview(part)]),
        ];
      case "view":
        if (body.trim() === "") return [];
        return [
          ...(isOpen ? [] : [styled("source-hidden")]),
          // The note's own list is drawn above the editor.
          ...(part === ownList ? [] : [viewIsland(editor, to, views.indexOf(part))]),
        ];
      case "footnote": {
        const at = definitions.get(body.toLowerCase());
        if (isOpen || at === undefined) return [];
        return [styled("source-hidden"), preview(part, doc.nodeAt(at)?.textContent)];
      }
      case "date":
      case "math":
      case "display math":
      case "diagram":
        if (body.trim() === "") return [];
        if (isOpen) return isBlock ? [preview(part)] : [];
        return [styled("source-hidden"), preview(part)];
    }
  });
  return DecorationSet.create(doc, decorations);
}

function preview({ kind, to, body, isBlock }: Part, title = ""): Decoration {
  const build = (view: EditorView): HTMLElement => {
    const element = view.dom.ownerDocument.createElement(isBlock ? "div" : "span");
    Object.assign(element, { className: "source-preview", title });
    element.dataset["kind"] = kind;
    if (kind === "date") {
      // CSS draws it, so that the note's text has the date only once.
      element.dataset["date"] = body;
      element.ariaHidden = "true";
      return element;
    }
    const source = kind === "properties" ? "" : body;
    element.textContent = source;
    draw(element, kind, body).catch((error: unknown) => {
      const message = document.createElement("small");
      // A failed dynamic import is a TypeError.
      const isOwn = error instanceof Error && !(error instanceof TypeError);
      message.textContent = isOwn
        ? error.message
        : t("Connect once to load the renderer, then reload.");
      element.replaceChildren(source, message);
    });
    return element;
  };
  return Decoration.widget(to, build, {
    key: `${kind} ${isBlock} ${body} ${title}`,
    side: -1,
    marks: [],
    ignoreSelection: true,
  });
}

async function draw(element: HTMLElement, kind: Part["kind"], body: string): Promise<void> {
  if (kind === "diagram") await drawDiagram(element, body);
  else if (kind === "properties") {
    const line = (await import("../../../model/note/properties.ts")).invalidLineIn(body);
    if (line !== undefined)
      throw new Error(
        t("Line {line} is not valid YAML (name: value). It is kept as typed.", { line }),
      );
  } else if (kind !== "footnote") {
    (await import("./katex-renderer.ts")).drawFormula(element, body, kind === "display math");
  }
}
