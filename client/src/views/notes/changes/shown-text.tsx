/** Renders a note version as the editor would, with insertions and deletions marked. */
import { type ReactNode, useState } from "react";
import { t } from "../../../language/t.ts";
import type { Attributes } from "../../../model/content/content.ts";
import { isEventBlock } from "../../../model/events/event-content.ts";
import { isAllowedAttribute } from "../../../model/note/attributes.ts";
import { hueClass } from "../../../ui/hue.ts";
import { type Change, isChanged, type Shown } from "../../../model/history/compare.ts";
import type { Author } from "../../../runtime/history/api.ts";
import { OrderedDigits } from "../../common/ordered-digits.tsx";
import { ShownEvent } from "./shown-event.tsx";
import "../editor/editor.css";
import "./shown-text.css";

type Part = Shown<Author | undefined>;

export interface ShownTextProps {
  readonly shown: readonly Part[];
  /** Whether to collapse long unchanged ranges into one line. */
  readonly folds: boolean;
}

/** The unchanged blocks shown around a change, and the fewest that are worth collapsing. */
const besideMax = 1;
const foldedMin = 3;

export function ShownText({ shown, folds }: ShownTextProps) {
  const [open, setOpen] = useState<ReadonlySet<number>>(new Set());
  if (folds && !shown.some(isChanged)) {
    // The text tells whether this is the version to restore.
    return (
      <>
        <p className="panel-quiet">{t("No changes to the text.")}</p>
        <ShownText shown={shown} folds={false} />
      </>
    );
  }
  const near = shown.map((_, at) =>
    shown.slice(Math.max(0, at - besideMax), at + besideMax + 1).some(isChanged),
  );
  const parts: ReactNode[] = [];
  for (let at = 0; at < shown.length;) {
    let end = at;
    while (folds && end < shown.length && near[end] === false) end++;
    const from = at;
    if (end - at >= foldedMin && !open.has(from)) {
      parts.push(
        <button
          key={`folded ${from}`}
          type="button"
          className="version-folded"
          onClick={() => setOpen(new Set([...open, from]))}
        >
          {t("{count, plural, one {# paragraph} other {# paragraphs}} without changes", {
            count: end - at,
          })}
        </button>,
      );
      at = end;
      continue;
    }
    do parts.push(<One key={at} part={shown[at]} />);
    while (++at < end);
  }
  return <div className="prose version-text">{parts}</div>;
}

function One({ part }: { readonly part: Part | undefined }): ReactNode {
  if (part === undefined) return null;
  if (part.kind === "element") return <Block part={part} />;
  const { run, change, author } = part;
  const marked = Object.entries(run.marks).reduce<ReactNode>(
    withMark,
    <OrderedDigits text={run.text} />,
  );
  const content = withChange(marked, change);
  if (!("author" in part)) return content;
  const name = author?.name || t("Somebody");
  return (
    <span className={`by ${personClass(author)}`} title={name}>
      {content}
    </span>
  );
}

export const personClass = (author: Author | undefined): string =>
  author?.id === undefined ? "by-unknown" : hueClass(author.id);

const withChange = (content: ReactNode, change: Change): ReactNode => {
  if (change === "added") return <ins>{content}</ins>;
  return change === "gone" ? <del>{content}</del> : content;
};

function withMark(content: ReactNode, [mark, value]: readonly [string, unknown]): ReactNode {
  const { color } = (value ?? {}) as { readonly color?: unknown };
  switch (mark) {
    case "bold":
      return <strong>{content}</strong>;
    case "italic":
      return <em>{content}</em>;
    case "strike":
      return <s>{content}</s>;
    case "code":
      return <code>{content}</code>;
    case "underline":
      return <u>{content}</u>;
    case "superscript":
      return <sup>{content}</sup>;
    case "subscript":
      return <sub>{content}</sub>;
    case "highlight":
      return <mark data-color={stringOrEmpty(color)}>{content}</mark>;
    case "textStyle":
      return <span data-color={stringOrEmpty(color)}>{content}</span>;
    case "link":
      return <span className="version-link">{content}</span>;
    default:
      return content;
  }
}

const stringOrEmpty = (value: unknown): string => (typeof value === "string" ? value : "");

/** Returns a table cell's spans. They are validated, because other members can write any value. */
function spansOf({ colspan, rowspan }: Attributes) {
  const spanOf = (name: string, value: unknown) =>
    typeof value === "number" && isAllowedAttribute(name, value, {}) ? value : undefined;
  return { colSpan: spanOf("colspan", colspan), rowSpan: spanOf("rowspan", rowspan) };
}

function Block({ part }: { readonly part: Extract<Part, { readonly kind: "element" }> }) {
  const { element, change, children } = part;
  const { name, attributes } = element;
  const inside = children.map((child, at) => <One key={at} part={child} />);
  const look = change === "same" ? undefined : `version-${change}`;
  const turned = change === "turned" && <span className="visually-hidden">{t("Changed:")} </span>;
  const content = (text: string) => withChange(text, change);
  switch (name) {
    case "paragraph":
    case "detailsSummary":
      return (
        <p className={look} dir="auto">
          {turned}
          {inside}
        </p>
      );
    case "heading":
      return (
        <p
          dir="auto"
          className={`version-heading version-heading-${Number(attributes["level"])} ${look ?? ""}`}
        >
          {turned}
          {inside}
        </p>
      );
    case "bulletList":
    case "taskList":
      return <ul className={name === "taskList" ? "version-tasks" : undefined}>{inside}</ul>;
    case "orderedList":
      return <ol start={Number(attributes["start"] ?? 1) || 1}>{inside}</ol>;
    case "listItem":
      return <li className={look}>{inside}</li>;
    case "taskItem":
      return (
        <li className={look}>
          {turned}
          <input
            type="checkbox"
            checked={attributes["checked"] === true}
            readOnly
            disabled
            aria-label={
              attributes["checked"] === true
                ? t("Done", { context: "task state" })
                : t("To do", { context: "task state" })
            }
          />
          <div>{inside}</div>
        </li>
      );
    case "blockquote":
      return <blockquote className={look}>{inside}</blockquote>;
    case "codeBlock":
      if (isEventBlock(element)) return <ShownEvent parts={children} />;
      return (
        <pre className={look} dir="ltr">
          <code>{inside}</code>
        </pre>
      );
    case "table":
      return (
        // The keyboard must be able to scroll it.
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        <div className="tableWrapper" tabIndex={0}>
          <table className={look}>
            <tbody>{inside}</tbody>
          </table>
        </div>
      );
    case "tableRow":
      return <tr className={look}>{inside}</tr>;
    case "tableHeader":
      return (
        <th className={look} {...spansOf(attributes)}>
          {inside}
        </th>
      );
    case "tableCell":
      return (
        <td className={look} {...spansOf(attributes)}>
          {inside}
        </td>
      );
    case "horizontalRule":
      return <hr className={look} />;
    case "hardBreak":
      return <br />;
    case "noteLink":
      return (
        <span className="version-link">
          {content(stringOrEmpty(attributes["label"] ?? attributes["title"]))}
        </span>
      );
    case "file":
      return <p>{content(t("File: {name}", { name: stringOrEmpty(attributes["name"]) }))}</p>;
    case "footnote":
      return (
        <div className={look}>
          [^{stringOrEmpty(attributes["label"])}]: {inside}
        </div>
      );
    case "callout":
      return <div className={`callout ${look ?? ""}`}>{inside}</div>;
    default:
      return <div className={look}>{inside}</div>;
  }
}
