/**
 * Turns an expression into a function. Expressions come from other members, so anything unknown is
 * refused before a row is seen, and each step is paid for from a budget.
 */
import jsep from "jsep";
import type { DocumentId } from "@skein/shared/id/id.ts";
import { t } from "../../../language/t.ts";
import type { Filter } from "../list.ts";
import { operators } from "./arithmetic.ts";
import { fieldOf, fileFields, functions, isKnownDateFormat } from "./functions.ts";
import { charge, isTruthy, listOf, type Scope, type Value } from "./values.ts";

const sourceLengthMax = 4_000;
const depthMax = 200;

export interface Context {
  readonly scope: Scope;
  readonly note: DocumentId;
  /** `value`, `index` and `acc` in a list's methods, and `values` in a summary. */
  readonly locals?: ReadonlyMap<string, Value>;
}

export type Compiled = (context: Context) => Value;

/** Its message is a translated sentence. */
export class Unsupported extends Error {
  readonly source: string;

  constructor(source: string, message: string) {
    super(message);
    this.source = source;
  }
}

type Node = jsep.CoreExpression;

export class Compiler {
  readonly #formulas: ReadonlyMap<string, string>;
  /** Each with the depth that its evaluation reaches. */
  readonly #compiled = new Map<string, readonly [Compiled, number]>();
  #source = "";
  #depth = 0;
  #deepest = 0;

  constructor(formulas: ReadonlyMap<string, string>) {
    this.#formulas = formulas;
  }

  /** Throws an `Unsupported`, as do the other methods. */
  filter(filter: Filter): Compiled {
    if (typeof filter === "string") return this.expression(filter);
    const parts = Object.values(filter).flatMap((all) => all.map((each) => this.filter(each)));
    if ("and" in filter) return (context) => parts.every((part) => isTruthy(part(context)));
    return (context) => parts.some((part) => isTruthy(part(context))) === "or" in filter;
  }

  expression(source: string): Compiled {
    const [outerSource, outerDepth] = [this.#source, this.#depth];
    this.#source = source;
    try {
      return this.#node(this.#parse(source));
    } finally {
      [this.#source, this.#depth] = [outerSource, outerDepth];
    }
  }

  formula(name: string): Compiled {
    const source = this.#formulas.get(name);
    if (source === undefined) throw this.#unknown(`formula.${name}`);
    const known = this.#compiled.get(name);
    if (known !== undefined) {
      this.#reach(this.#depth + known[1]);
      return known[0];
    }
    const outerDeepest = this.#deepest;
    this.#deepest = this.#depth;
    const compiled = source.trim() === "" ? () => null : this.expression(source);
    this.#compiled.set(name, [compiled, this.#deepest - this.#depth]);
    this.#deepest = Math.max(outerDeepest, this.#deepest);
    return compiled;
  }

  /** A formula that refers to itself also ends here. */
  #reach(depth: number): void {
    if (depth > depthMax) throw new Unsupported(this.#source, t("It is too complex."));
    this.#deepest = Math.max(this.#deepest, depth);
  }

  #parse(source: string): jsep.Expression {
    if (source.length > sourceLengthMax) throw new Unsupported(source, t("It is too complex."));
    try {
      return jsep(source);
    } catch {
      throw this.#unreadable();
    }
  }

  #unreadable(): Unsupported {
    return new Unsupported(this.#source, t("Skein cannot read this expression."));
  }

  #unknown(name: string): Unsupported {
    return new Unsupported(this.#source, t("Skein does not support “{name}”.", { name }));
  }

  #node(node: jsep.Expression | null): Compiled {
    if (node === null) throw this.#unreadable();
    this.#reach(++this.#depth);
    const evaluate = this.#unpaid(node as Node);
    this.#depth--;
    return (context) => {
      const value = evaluate(context);
      charge(value, context.scope);
      return value;
    };
  }

  #unpaid(node: Node): Compiled {
    switch (node.type) {
      case "Literal":
        return () => node.value as Value;
      case "ThisExpression":
        return ({ scope }) => ({ type: "object", note: scope.host });
      case "Identifier":
        return ({ scope, note, locals }) => {
          if (locals?.has(node.name)) return locals.get(node.name) ?? null;
          if (node.name === "file") return { type: "file", note };
          return node.name === "note" ? { type: "object", note } : scope.property(note, node.name);
        };
      case "ArrayExpression": {
        const items = node.elements.map((item) => this.#node(item));
        return (context) => items.map((item) => item(context));
      }
      case "MemberExpression":
        return this.#member(node);
      case "CallExpression":
        return this.#call(node);
      case "ConditionalExpression":
        return this.#condition([node.test, node.consequent, node.alternate]);
      case "UnaryExpression": {
        const argument = this.#node(node.argument);
        if (node.operator === "!") return (context) => !isTruthy(argument(context));
        return this.#binary(node.operator, () => 0, argument);
      }
      case "BinaryExpression":
        return this.#binary(node.operator, this.#node(node.left), this.#node(node.right));
      case "Compound":
      case "SequenceExpression":
        throw this.#unreadable();
    }
  }

  #binary(operator: string, left: Compiled, right: Compiled): Compiled {
    if (operator === "&&") return (context) => isTruthy(left(context)) && isTruthy(right(context));
    if (operator === "||") return (context) => isTruthy(left(context)) || isTruthy(right(context));
    const apply = operators.get(operator);
    if (apply === undefined) throw this.#unknown(operator);
    return (context) => apply(left(context), right(context), context.scope);
  }

  #condition(nodes: readonly jsep.Expression[]): Compiled {
    const [test, yes, no] = nodes.map((node) => this.#node(node));
    return (context) => (isTruthy(test?.(context) ?? null) ? yes : no)?.(context) ?? null;
  }

  #member(node: jsep.MemberExpression): Compiled {
    const name = fieldNameOf(node);
    const object = node.object as Node;
    const owner =
      object.type === "MemberExpression"
        ? fieldNameOf(object)
        : object.type === "Identifier" && object.name;
    if (object.type === "Identifier" && owner === "formula") return this.formula(name ?? "");
    if (owner === "file" && !fileFields.has(name ?? "")) throw this.#unknown(`file.${name ?? "…"}`);
    const value = this.#node(object);
    const field = name === undefined ? this.#node(node.property) : () => name;
    return (context) => fieldOf(value(context), field(context), context.scope);
  }

  #call(node: jsep.CallExpression): Compiled {
    const callee = node.callee as Node;
    const isMethod = callee.type === "MemberExpression";
    const name = isMethod
      ? fieldNameOf(callee)
      : callee.type === "Identifier"
        ? callee.name
        : undefined;
    if (name === undefined) throw this.#unreadable();
    if (name === "if" && !isMethod) return this.#condition(node.arguments);
    const nodes = isMethod ? [callee.object, ...node.arguments] : node.arguments;
    const parts = nodes.map((each) => this.#node(each));
    if (name === "filter" || name === "map" || name === "reduce") return iteration(name, parts);
    const apply = (isMethod && functions.get(`.${name}`)) || functions.get(name);
    if (apply === undefined) throw this.#unknown(`${name}()`);
    const pattern = nodes[1]?.["value"];
    if (name === "format" && !(typeof pattern === "string" && isKnownDateFormat(pattern)))
      throw this.#unknown(`format(${typeof pattern === "string" ? pattern : "…"})`);
    return (context) => {
      const { scope } = context;
      const [self = null, ...rest] = parts.map((part) => part(context));
      // A function may compare each item with each argument.
      scope.spend(charge(self, scope) * charge(rest, scope));
      return apply(scope, self, ...rest);
    };
  }
}

/** Undefined if the name is only known when the expression runs. */
function fieldNameOf({ computed, property }: jsep.MemberExpression): string | undefined {
  const name = computed ? property.type === "Literal" && property["value"] : property["name"];
  return typeof name === "string" ? name : undefined;
}

const iteration =
  (name: "filter" | "map" | "reduce", [list, step, initial]: readonly Compiled[]): Compiled =>
  (context) => {
    const items = listOf(list?.(context) ?? null);
    const run = (value: Value, index: number, acc: Value = null): Value => {
      const locals = new Map(context.locals)
        .set("value", value)
        .set("index", index)
        .set("acc", acc);
      context.scope.spend(locals.size);
      return step?.({ ...context, locals }) ?? null;
    };
    if (name === "map") return items.map((item, at) => run(item, at));
    if (name === "filter") return items.filter((item, at) => isTruthy(run(item, at)));
    return items.reduce((acc: Value, item, at) => run(item, at, acc), initial?.(context) ?? null);
  };
