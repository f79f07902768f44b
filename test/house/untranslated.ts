/**
 * Finds interface text that bypasses the catalog. A comment with "Untranslated:" and a reason
 * exempts the statement, property or element after it, or the whole file if it is in the first comment.
 */
import { type ESTree, parseSync } from "vite";
import { type Sources, testFile } from "./imports.ts";

const views = /^client\/src\/(app\/|features\/|ui\/|main\.tsx)/;
const english = /^client\/src\/(lab|sdk|node|headless|language)\//;

const textNames =
  /^(aria-(label|description|valuetext|roledescription)|alt|title|placeholder|description|hint|label|\w+Label)$/;
const codeNames =
  /^(class|className|style|rel|d|transform|accept|aria-keyshortcuts|shortcut|keys)$/;
const codeCalls = /^(t|rich|querySelector(All)?|closest|matches|matchMedia|RegExp|useMedia)$/;
const names = /^(Skein|Markdown|Enter|Escape|Tab|Backspace|(Mod|Ctrl|Shift|Alt|Meta)([-+]\S*)?)$/;

const capitalised = /^[\s“(]*([A-Z][a-z]+([\s.…:,?!’]|$)|[AI] [a-z])/;
const phrase = /(^|\s)([a-z]{2,}|§),? [a-z]{2,}([\s.,…]|$)|(^|\s)[a-z]{2,} §/;

/** One line for each text, with its file and line. */
export function untranslated(sources: Sources): string[] {
  const files = [...sources].filter(([path]) => !testFile.test(path));
  // The values of union types, such as "update ready", are identifiers.
  const literalType =
    /(?<=(?:\| |\b(?:kind|readonly \w+\??): |case |[=!]== )")[a-z ]+(?=")|(?<=")[a-z ]+(?=" \|)/g;
  const identifiers = new Set(files.flatMap(([, code]) => code.match(literalType) ?? []));
  return files
    .filter(([path]) => path.startsWith("client/") && !english.test(path))
    .flatMap(([path, code]) => textsIn(path, code, identifiers));
}

function textsIn(path: string, code: string, identifiers: ReadonlySet<string>): string[] {
  const { program, comments } = parseSync(path, code);
  const marks = comments.filter(({ value }) => /Untranslated: \S/.test(value));
  if (marks[0]?.start === 0) return [];
  const exempt = new Set(marks.map(({ end }) => end + code.slice(end).search(/[^\s}]/)));
  const isView = views.test(path);
  const found: string[] = [];

  /** @param use whether the node's value is certainly displayed, or is an error for developers. */
  function visit(node: ESTree.Node, use?: "shown" | "error"): void {
    if (exempt.has(node.start) && node.type !== "Program") return;
    const text = textOf(node)?.trim();
    if (text !== undefined && !names.test(text)) {
      const isText =
        use === "shown"
          ? /[A-Za-z]{2}/.test(text.replaceAll(/&\w+;/g, ""))
          : capitalised.test(text) ||
            (isView && use !== "error" && phrase.test(text) && !identifiers.has(text));
      if (isText) found.push(`${path}:${code.slice(0, node.start).split("\n").length}: ${text}`);
    }
    const name = nameOf(node);
    for (const [field, value] of Object.entries(node)) {
      if (typeof value !== "object" || value === null) continue;
      for (const [index, child] of (Array.isArray(value) ? value : [value]).entries()) {
        if (typeof (child as ESTree.Node | null)?.type !== "string") continue;
        if (isCode(node, name, field, index)) continue;
        const isShown =
          field === "children" || (isView && field === "value" && textNames.test(name));
        const passesOn = ["expression", "consequent", "alternate", "right"].includes(field);
        const inherited = passesOn || use === "error" ? use : undefined;
        visit(
          child as ESTree.Node,
          isShown ? "shown" : name.endsWith("Error") ? "error" : inherited,
        );
      }
    }
  }
  visit(program);
  return found;
}

/** A template's expressions appear as "§". */
function textOf(node: ESTree.Node): string | undefined {
  if (node.type === "TemplateLiteral")
    return node.quasis.map(({ value }) => value.cooked).join("§");
  if (node.type === "JSXText") return node.value.replaceAll(/\s+/g, " ");
  return node.type === "Literal" && typeof node.value === "string" ? node.value : undefined;
}

/** The name of an element, attribute, property or called function. */
function nameOf(node: ESTree.Node): string {
  if (node.type === "Identifier" || node.type === "JSXIdentifier") return node.name;
  if (node.type === "JSXElement") return nameOf(node.openingElement.name);
  if (node.type === "JSXAttribute") return nameOf(node.name);
  if (node.type === "Property") return textOf(node.key) ?? nameOf(node.key);
  if (node.type === "MemberExpression") return nameOf(node.property);
  return "callee" in node ? nameOf(node.callee) : "";
}

function isCode(node: ESTree.Node, name: string, field: string, index: number): boolean {
  if (node.type === "TSLiteralType" || ["key", "source", "property"].includes(field)) return true;
  if (node.type === "BinaryExpression") return node.operator !== "+";
  if (node.type === "SwitchCase") return field === "test";
  if (field === "children") return name === "code" || name === "kbd";
  if (field === "arguments") return index === 0 && codeCalls.test(name);
  return field === "value" && (codeNames.test(name) || name === "context" || name === "key");
}
