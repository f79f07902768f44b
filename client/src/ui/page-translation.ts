/**
 * Keeps React working on a page that the browser translates. The translator replaces text nodes
 * with `<font>` elements. React would then update nodes that are no longer shown, and throw when it
 * removes one or inserts before it. So the original nodes are put back first, and the browser
 * translates them again.
 */

const isTranslation = (node: Node | null): node is HTMLElement =>
  node?.nodeName === "FONT" && !(node as HTMLElement).isContentEditable;

class ReplacedTexts {
  /** The original text nodes of each parent, with the element that took the place of each. */
  readonly #byParent = new WeakMap<Node, Map<Text, HTMLElement>>();
  readonly #parents = new WeakMap<Node, Node>();
  readonly #updates = new MutationObserver((records) => {
    for (const { target } of records) this.#restore(this.#parents.get(target));
  });
  #isGuarding = false;

  record(records: readonly MutationRecord[]): void {
    const added = new Map<Node, HTMLElement>();
    for (const { target, addedNodes } of records) {
      for (const node of addedNodes) if (isTranslation(node)) added.set(target, node);
    }
    if (added.size === 0) return;
    this.guardChildOperations();
    for (const { target, addedNodes, removedNodes, previousSibling, nextSibling } of records) {
      // One element may stand for several adjacent text nodes.
      const anyAdded = added.get(target);
      if (anyAdded === undefined) continue;
      const standIn = [...addedNodes, previousSibling, nextSibling].find(isTranslation) ?? anyAdded;
      for (const node of removedNodes) {
        if (node instanceof Text && node.parentNode === null) this.#add(target, node, standIn);
      }
    }
  }

  #add(parent: Node, text: Text, standIn: HTMLElement): void {
    const texts = this.#byParent.get(parent) ?? new Map<Text, HTMLElement>();
    this.#byParent.set(parent, texts.set(text, standIn));
    this.#parents.set(text, parent);
    this.#updates.observe(text, { characterData: true });
  }

  #restore(parent: Node | undefined): void {
    const texts = parent && this.#byParent.get(parent);
    if (parent === undefined || texts === undefined) return;
    this.#byParent.delete(parent);
    for (const [text, standIn] of texts) standIn.before(text);
    for (const node of Array.from(parent.childNodes)) if (isTranslation(node)) node.remove();
  }

  /** Only a translated page pays for these checks. */
  guardChildOperations(): void {
    if (this.#isGuarding) return;
    this.#isGuarding = true;
    /** False if the text cannot be put back, because it was replaced before it was watched. */
    const isPresent = (parent: Node, child: Node | null): boolean => {
      if (!(child instanceof Text) || child.parentNode === parent) return true;
      this.#restore(parent);
      return child.parentNode === parent;
    };
    // Both are called with their receiver.
    // oxlint-disable-next-line typescript/unbound-method
    const { removeChild, insertBefore } = Node.prototype;
    Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
      if (isPresent(this, child)) removeChild.call(this, child);
      return child;
    };
    Node.prototype.insertBefore = function <T extends Node>(node: T, child: Node | null): T {
      insertBefore.call(this, node, isPresent(this, child) ? child : null);
      return node;
    };
  }
}

export function watchPageTranslation(): void {
  const replaced = new ReplacedTexts();
  if (document.querySelector("body font") !== null) replaced.guardChildOperations();
  const observer = new MutationObserver((records) => replaced.record(records));
  observer.observe(document.body, { childList: true, subtree: true });
}
