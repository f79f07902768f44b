/** Converts Evernote's checklists, checkboxes and tasks to lists with checkboxes. */
import { elementBeside, unwrap } from "../inert-dom.ts";
import { all, isoTime, styleOf, textIn, type XmlElement } from "./enex-elements.ts";
import { checkbox } from "./html.ts";

export function convertTasks(root: HTMLElement, tasks: readonly XmlElement[]): void {
  for (const item of root.querySelectorAll("li")) {
    const checked = styleOf(item, "checked");
    if (checked !== "") item.prepend(checkbox(item, checked === "true"));
  }
  convertCheckboxes(root);
  const weight = (task: XmlElement): string => textIn(task, "sortWeight");
  const sorted = tasks.toSorted(
    (a, b) => Number(weight(a) > weight(b)) - Number(weight(a) < weight(b)),
  );
  // Newer tasks are stored beside the content, which has a placeholder for each group.
  for (const [id, group] of Map.groupBy(sorted, (task) => textIn(task, "taskGroupNoteLevelID"))) {
    const items = group.map((task) => {
      const details = detailsOf(task);
      const box = checkbox(root, textIn(task, "taskStatus") === "completed");
      return elementBeside(root, "li", {}, box, textIn(task, "title"), details && ` (${details})`);
    });
    const place = [...root.querySelectorAll("div")].find(
      (div) => id !== "" && styleOf(div, "id") === id,
    );
    place?.replaceChildren();
    (place ?? root).append(elementBeside(root, "ul", {}, ...items));
  }
}

function detailsOf(task: XmlElement): string {
  const time = (label: string, element: XmlElement): string => {
    const iso = isoTime(textIn(element, `${label}Date`));
    const zone = textIn(element, "timeZone") || textIn(task, "timeZone");
    const hasTime = textIn(element, `${label}DateUIOption`) !== "date_only";
    return iso && `${label} ${timeIn(zone || "UTC", iso, hasTime)}`;
  };
  const recurrence = textIn(task, "recurrence");
  return [
    time("due", task),
    ...all(task, "reminder").map((reminder) => time("reminder", reminder)),
    recurrence && `repeats ${recurrence}`,
    textIn(task, "taskFlag") === "true" && "flagged",
    textIn(task, "description"),
  ]
    .filter(Boolean)
    .join(", ");
}

/** An invalid time or zone leaves the time as it was exported. */
function timeIn(timeZone: string, iso: string, hasTime: boolean): string {
  try {
    // Swedish dates have the ISO form.
    const format = new Intl.DateTimeFormat("sv", {
      timeZone,
      dateStyle: "short",
      ...(hasTime && { timeStyle: "short" }),
    });
    return format.format(new Date(iso)) + (hasTime ? ` ${timeZone}` : "");
  } catch {
    return iso;
  }
}

const blocks =
  "body, div, p, li, ul, ol, table, td, th, blockquote, pre, hr, h1, h2, h3, h4, h5, h6";
const endsLine = (node: Node): boolean => node instanceof Element && node.matches(`br, ${blocks}`);
const isBlank = (node: Node): boolean =>
  node.textContent?.trim() === "" &&
  !(
    node instanceof Element && node.matches(":is(en-media, img, input), :has(en-media, img, input)")
  );

/** A checkbox that starts a line makes the line a task. Any other becomes text. */
function convertCheckboxes(root: HTMLElement): void {
  for (const block of new Set(
    Array.from(root.querySelectorAll("en-todo"), (todo) => todo.closest(blocks)),
  )) {
    for (const end of block?.querySelectorAll("br") ?? []) liftToBlock(end);
  }
  let list: Element | undefined;
  for (const todo of root.querySelectorAll("en-todo")) {
    const isChecked = todo.getAttribute("checked") === "true";
    const start = lineStartOf(todo);
    const item = todo.closest("li");
    const box = checkbox(todo, isChecked);
    todo.before(start ? box : `[${isChecked ? "x" : " "}] `);
    unwrap(todo);
    if (start === undefined || (item && startsWith(item, box))) continue;
    const first = start === todo ? box : start;
    const line: ChildNode[] = [];
    let next: ChildNode | null = first;
    for (; next && (next === first || !endsLine(next)); next = next.nextSibling) line.push(next);
    for (const end of [next, before(first)]) if (end?.nodeName === "BR") end.remove();
    const own = elementBeside(box, "ul", {});
    first.before(own);
    own.append(elementBeside(box, "li", {}, ...line));
    // Lift the list out of the paragraph, so that it can join the list before it.
    while (own.parentElement?.matches("div, p") && !before(own)) {
      const parent = own.parentElement;
      parent.before(own);
      if (parent.childElementCount === 0 && isBlank(parent)) parent.remove();
    }
    if (list === undefined || before(own) !== list) list = own;
    else {
      list.append(...own.childNodes);
      own.remove();
    }
  }
}

/** Splits the styling around a line break, so that each line has its own. */
function liftToBlock(end: Element): void {
  for (let parent = end.parentElement; parent && !endsLine(parent); parent = end.parentElement) {
    const head = parent.cloneNode();
    while (parent.firstChild && parent.firstChild !== end) head.appendChild(parent.firstChild);
    parent.before(head, end);
  }
}

/** The previous sibling that shows something or ends a line. */
function before(node: Node): ChildNode | null {
  let other = node.previousSibling;
  while (other && !endsLine(other) && isBlank(other)) other = other.previousSibling;
  return other;
}

/** The box or the outermost styling around it, if nothing precedes it on its line. */
function lineStartOf(node: Element): Element | undefined {
  const [previous, parent] = [before(node), node.parentElement];
  if (previous) return endsLine(previous) ? node : undefined;
  return parent === null || endsLine(parent) ? node : lineStartOf(parent);
}

const startsWith = (item: Element, node: Element | null): boolean =>
  node === item || (node !== null && !before(node) && startsWith(item, node.parentElement));
