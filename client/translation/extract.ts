/**
 * Finds the messages in source code: the first arguments of `t` and `rich`. These are functions
 * instead of Lingui's macros, because Node runs many of the same files without a build.
 */
import { compileMessageOrThrow, type CompiledMessage } from "@lingui/message-utils/compileMessage";
import { type ESTree, parseSync, Visitor } from "vite";

export interface FoundMessage {
  readonly message: string;
  readonly context: string | undefined;
  /** The position of the string literal. */
  readonly start: number;
  readonly end: number;
}

export const importsTranslation = /\/(?:t\.ts|rich\.tsx)"/;

/** Throws if a message is computed or malformed, or if its values do not match its placeholders. */
export function messagesIn(file: string, code: string): FoundMessage[] {
  const found: FoundMessage[] = [];
  if (!importsTranslation.test(code)) return found;
  new Visitor({
    CallExpression(call) {
      if (call.callee.type !== "Identifier" || !["t", "rich"].includes(call.callee.name)) return;
      try {
        found.push(messageOf(call));
      } catch (cause) {
        const line = code.slice(0, call.start).split("\n").length;
        throw new Error(`${file}:${line}: ${(cause as Error).message}`, { cause });
      }
    },
  }).visit(parseSync(file, code).program);
  return found;
}

function messageOf({ arguments: [literal, values] }: ESTree.CallExpression): FoundMessage {
  const message = stringOf(literal);
  if (literal === undefined || message === undefined) {
    throw new Error("a message must be a string literal");
  }
  const given = new Map<string, ESTree.Node>();
  for (const property of values?.type === "ObjectExpression" ? values.properties : []) {
    if (property.type === "Property" && property.key.type === "Identifier") {
      given.set(property.key.name, property.value);
    }
  }
  const context = stringOf(given.get("context"));
  if (context !== undefined) given.delete("context");
  const needed = new Set(placeholdersOf(message).map((name) => name.replaceAll(/\W/g, "")));
  if ([...needed].sort().join() !== [...given.keys()].sort().join()) {
    throw new Error(`the values must be an object literal with exactly: ${[...needed].join(", ")}`);
  }
  return { message, context, start: literal.start, end: literal.end };
}

const stringOf = (node: ESTree.Node | undefined): string | undefined =>
  node?.type === "Literal" && typeof node.value === "string" ? node.value : undefined;

/** The distinct placeholders and tags of a message, sorted: `</b>`, `<b>`, `{name}`. */
export function placeholdersOf(message: string): string[] {
  const tags = message.match(/<\/?\w+>/g) ?? [];
  return [...new Set([...tags, ...namesIn(compileMessageOrThrow(message))])].sort();
}

function namesIn(tokens: CompiledMessage): string[] {
  return tokens.flatMap((token) => {
    if (typeof token === "string") return [];
    const [name, type, cases] = token;
    if (type === undefined || type === "number") return [`{${name}}`];
    // An isolated value would match no case of a `select`.
    if (type !== "plural" || typeof cases !== "object" || !("other" in Object(cases))) {
      throw new Error(`{${name}} must be plain, a number, or a plural with the case "other"`);
    }
    const forms = Object.values(cases ?? {}).filter(Array.isArray) as CompiledMessage[];
    return [`{${name}}`, ...forms.flatMap(namesIn)];
  });
}
