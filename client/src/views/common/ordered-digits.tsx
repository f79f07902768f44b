import { Fragment, type ReactNode } from "react";
import { digitGroupsIn } from "../../model/text/digit-ranges.ts";

/** Text whose grouped numbers read from left to right. It adds no character that a copy would include. */
export function OrderedDigits({ text }: { readonly text: string }): ReactNode {
  const groups = digitGroupsIn(text);
  if (groups.length === 0) return text;
  return (
    <>
      {groups.map(([from, to], at) => (
        <Fragment key={from}>
          {text.slice(groups[at - 1]?.[1] ?? 0, from)}
          <bdo dir="ltr">{text.slice(from, to)}</bdo>
        </Fragment>
      ))}
      {text.slice(groups.at(-1)?.[1])}
    </>
  );
}
