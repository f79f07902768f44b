/** The title of a sidebar section. It collapses the section, which sidebar.css then hides. */
import { type ReactNode, useMemo } from "react";
import { ChevronDown } from "lucide-react";
import { placeKeysOf } from "../../platform/place-keys.ts";
import { BareButton } from "../../ui/bare-button.tsx";
import { useObservable } from "../../ui/observable.ts";
import { RememberedIds } from "../../ui/remembered-ids.ts";
import { useSpace } from "./app-context.ts";

interface ListTitleProps {
  readonly section: "channels" | "direct" | "notes" | "members";
  /** On phones the list is a page, which does not collapse. */
  readonly heading?: boolean;
  readonly children: ReactNode;
}

export function ListTitle({ section, heading, children }: ListTitleProps): ReactNode {
  const { tag } = useSpace();
  const collapsed = useMemo(() => new RememberedIds(placeKeysOf(tag).collapsedSections), [tag]);
  const isOpen = !useObservable(collapsed.ids).has(section);
  if (heading) return <h1 className="list-title">{children}</h1>;
  return (
    <h2 className="list-title truncated" data-section={section}>
      <BareButton
        className="list-toggle"
        aria-expanded={isOpen}
        onPress={() => collapsed.set(section, isOpen)}
      >
        <span className="truncated">{children}</span>
        <ChevronDown size={12} aria-hidden />
      </BareButton>
    </h2>
  );
}
