/**
 * A ProseMirror step that replaces all matches at once. One step per match would scan the whole
 * note each time, and 20,000 matches would block the page for ten seconds.
 */
import { Fragment, type Node } from "@tiptap/pm/model";
import { ReplaceStep, Step, StepMap, StepResult } from "@tiptap/pm/transform";
import type { Found } from "./finding.ts";

export class ReplaceWords extends Step {
  readonly #found: readonly Found[];
  readonly #replacement: string;

  /** @param found The matches in document order, each within one line. */
  constructor(found: readonly Found[], replacement: string) {
    super();
    this.#found = found;
    this.#replacement = replacement;
  }

  override apply(doc: Node): StepResult {
    let next = 0;
    const replaced = (node: Node, start: number): Node => {
      const end = start + node.content.size;
      const found = this.#found[next];
      // Nodes without a match keep their identity, so the Yjs binding skips them.
      if (found === undefined || found.from >= end) return node;
      if (!node.isTextblock) {
        const children: Node[] = [];
        node.forEach((child, offset) => children.push(replaced(child, start + offset + 1)));
        return node.copy(Fragment.from(children));
      }
      let content = Fragment.empty;
      let copiedUpTo = 0;
      for (let at = found; at !== undefined && at.from < end; at = this.#found[++next] as Found) {
        const [from, to] = [at.from - start, at.to - start];
        content = content.append(node.content.cut(copiedUpTo, from));
        if (this.#replacement !== "") {
          const words = doc.type.schema.text(this.#replacement, node.nodeAt(from)?.marks);
          content = content.append(Fragment.from(words));
        }
        copiedUpTo = to;
      }
      return node.copy(content.append(node.content.cut(copiedUpTo)));
    };
    return StepResult.ok(replaced(doc, 0));
  }

  override getMap(): StepMap {
    const { length } = this.#replacement;
    return new StepMap(this.#found.flatMap(({ from, to }) => [from, to - from, length]));
  }

  override invert(doc: Node): Step {
    const { size } = doc.content;
    return new ReplaceStep(0, this.getMap().map(size), doc.slice(0, size));
  }

  /** This step is never rebased. */
  override map(): null {
    return null;
  }

  override toJSON(): never {
    // Untranslated: a programming error.
    throw new Error("A replace-all step cannot be serialized.");
  }
}
