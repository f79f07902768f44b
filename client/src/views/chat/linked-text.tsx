/** Plain text with its addresses, phone numbers and channels as links, and its digit groups in order. */
import { type ReactNode, useMemo } from "react";
import { autoLinks } from "../../model/chat/auto-links.ts";
import { pathOf } from "../../model/places/place.ts";
import { useShown } from "../../ui/observable.ts";
import { useApp, useSpace } from "../common/app-context.ts";
import { OrderedDigits } from "../common/ordered-digits.tsx";

export function LinkedText({ text }: { readonly text: string }): ReactNode {
  const [app, shown] = [useApp(), useSpace()];
  const workspace = (shown.within && app.space(shown.within)) ?? shown;
  const open = useShown(workspace.chat.channels, (rows) =>
    rows.map(({ name, id }) => ({ name, space: workspace.tag, channel: id })),
  );
  const joined = useShown(workspace.conversations.rows, (rows) =>
    rows.flatMap(({ kind, name, space, channel }) =>
      kind === "private" ? { name, space, channel } : [],
    ),
  );
  const segments = useMemo(() => {
    const channels = [...open, ...joined].map(({ name, ...place }) => ({
      name,
      href: `#${pathOf({ kind: "channel", ...place })}`,
    }));
    return autoLinks(text, channels);
  }, [text, open, joined]);
  return segments.map(({ text: label, href }, at) =>
    href === undefined ? (
      <OrderedDigits key={at} text={label} />
    ) : (
      <a
        key={at}
        href={href}
        dir={href.startsWith("#") ? "auto" : "ltr"}
        target={href.startsWith("#") ? undefined : "_blank"}
      >
        <OrderedDigits text={label} />
      </a>
    ),
  );
}
