/** Shows an event's properties in a version as dates and places, with the changed ones marked. */
import type { ReactNode } from "react";
import { t } from "../../../language/t.ts";
import { propertiesOf, readEvent } from "../../../model/events/event-properties.ts";
import type { Change, Shown } from "../../../model/history/compare.ts";
import { propertyDay, propertyText } from "../../events/property-text.ts";

/** The lines of the older version without `added`, and of the newer without `gone`. */
function linesOf(parts: readonly Shown<unknown>[], without: Change): string[] {
  const texts = parts.map((part) =>
    part.kind === "text" && part.change !== without ? part.run.text : "",
  );
  const event = readEvent(texts.join(""));
  if (event === undefined) return [];
  return [...propertiesOf(event)]
    .filter(([name]) => !/^(?:poll|told|uid|imported|was)/u.test(name))
    .map(([name, value]) =>
      [propertyDay(name), propertyText(event, name, value)].filter(Boolean).join(": "),
    );
}

export function ShownEvent({ parts }: { readonly parts: readonly Shown<unknown>[] }): ReactNode {
  const [before, after] = [new Set(linesOf(parts, "added")), new Set(linesOf(parts, "gone"))];
  return (
    <blockquote>
      {Array.from(new Set([...before, ...after]), (line) => {
        const Mark = after.has(line) ? (before.has(line) ? "span" : "ins") : "del";
        return (
          <p key={line} dir="auto">
            <Mark>{line}</Mark>
          </p>
        );
      })}
      <p className="text-aside">
        {t("Restoring a version keeps the event’s current dates and place.")}
      </p>
    </blockquote>
  );
}
