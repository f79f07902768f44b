import { type ReactNode, useContext } from "react";
import { messageDirection } from "../../model/chat/message-direction.ts";
import { SpaceContext } from "./app-context.ts";
import { withOrderedDigits } from "../../model/text/digit-groups.ts";

/** A message as plain text, in its own direction. */
export function MessageLine(props: {
  readonly className?: string;
  readonly children: ReactNode;
}): ReactNode {
  const space = useContext(SpaceContext);
  const text = typeof props.children === "string" ? props.children : "";
  const dir = messageDirection(text, () => space?.people.authors().map(({ name }) => name) ?? []);
  return (
    <bdi className={props.className} dir={dir}>
      {withOrderedDigits(text) || props.children}
    </bdi>
  );
}
