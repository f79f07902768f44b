/** Translates a message that contains elements. */
import { cloneElement, createElement, Fragment, isValidElement, type ReactNode } from "react";
import { isolate, t as translate, withoutIsolates } from "../language/t.ts";

type Parts = Readonly<Record<string, ReactNode>>;

/**
 * `rich("Ask <b>{name}</b>", { name, b: <strong /> })`. A tag puts its text into the element of
 * that name, and a placeholder can be text, a number or an element.
 */
export function rich(message: string, parts: Parts): ReactNode {
  // Text is inserted after parsing, so that a user's "<b>" stays text.
  const values = Object.entries(parts).map(([name, part]) => {
    const isDirect = typeof part === "number" || (name === "context" && typeof part === "string");
    return [name, isDirect ? part : `<${name}/>`] as const;
  });
  return render(withoutIsolates(translate(message, Object.fromEntries(values))), parts);
}

function render(text: string, parts: Parts): ReactNode {
  const tokens = [...text.matchAll(/<(\w+)(?:\/>|>(.*?)<\/\1>)|.[^<]*/gs)];
  const nodes = tokens.map(([token, name, content]) => {
    if (name === undefined) return token;
    const part = parts[name];
    if (content !== undefined && isValidElement(part)) {
      return cloneElement(part, undefined, render(content, parts));
    }
    return typeof part === "string" ? isolate(part) : part;
  });
  return createElement(Fragment, undefined, ...nodes);
}
