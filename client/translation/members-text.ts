/**
 * Build plugin that excludes members' text from a browser's page translation, which may send it to
 * the browser's maker. The elements that isolate the direction of such text identify it, so a new
 * view is covered without further markup.
 */
import { type ESTree, parseSync, type Plugin, Visitor } from "vite";

const tags: ReadonlySet<string> = new Set(["bdi", "pre", "textarea"]);

function needsMark({ name, attributes }: ESTree.JSXOpeningElement): boolean {
  const attribute = (sought: string): ESTree.JSXAttribute | undefined =>
    attributes.find(
      (each): each is ESTree.JSXAttribute =>
        each.type === "JSXAttribute" && each.name.name === sought,
    );
  if (attribute("translate") !== undefined) return false;
  const dir = attribute("dir")?.value;
  if (dir?.type === "Literal" && dir.value === "auto") return true;
  return name.type === "JSXIdentifier" && tags.has(name.name);
}

/** Adds `translate="no"`, except to elements that have the attribute. */
export function markMembersText(file: string, code: string): string {
  const offsets: number[] = [];
  new Visitor({
    JSXOpeningElement(element) {
      if (needsMark(element)) offsets.push(element.name.end);
    },
  }).visit(parseSync(file, code).program);
  return offsets
    .toSorted((a, b) => b - a)
    .reduce((text, at) => `${text.slice(0, at)} translate="no"${text.slice(at)}`, code);
}

export function membersText(): Plugin {
  return {
    name: "members-text",
    enforce: "pre",
    transform: {
      filter: { id: /\.tsx$/ },
      handler: (code, id) => ({ code: markMembersText(id, code), map: null }),
    },
  };
}
