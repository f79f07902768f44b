/** Follows the text of a note's top-level code blocks in one language. */
import * as Y from "yjs";
import { yamlIn } from "../../model/note/properties-blocks.ts";
import { Cell, type Observable } from "../../platform/observable.ts";

/** It observes only the list of blocks and those blocks, so typing in the text costs nothing. */
export function watchBlocks(
  fragment: Y.XmlFragment,
  language: string,
): Observable<readonly string[]> {
  const texts = new Cell<readonly string[]>([]);
  let blocks: readonly Y.XmlElement[] = [];
  const read = (): void => texts.set(blocks.map(yamlIn));
  const observe = (now: readonly Y.XmlElement[]): void => {
    for (const block of blocks) block.unobserveDeep(read);
    blocks = now;
    for (const block of blocks) block.observeDeep(read);
    read();
  };
  const find = (): void =>
    observe(
      fragment
        .toArray()
        .filter((block) => block instanceof Y.XmlElement)
        .filter((block) => block.getAttribute("language") === language),
    );
  return {
    get: () => texts.get(),
    subscribe(listener) {
      const stop = texts.subscribe(listener);
      fragment.observe(find);
      find();
      return () => {
        stop();
        fragment.unobserve(find);
        observe([]);
      };
    },
  };
}
