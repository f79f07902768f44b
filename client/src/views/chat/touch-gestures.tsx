/** Loads a message list's gestures on devices with a touch screen. */
import { type ReactNode, useState } from "react";
import { later, Meanwhile } from "../../ui/later.tsx";
import type { MessageGesturesProps } from "./message-gestures.tsx";

// Gestures are optional: if they fail to load, a tap still shows the toolbar.
const MessageGestures = later<MessageGesturesProps>(() =>
  import("./message-gestures.tsx").then(
    (part) => part.MessageGestures,
    () => () => null,
  ),
);

export function TouchGestures(props: MessageGesturesProps): ReactNode {
  const [hasTouch] = useState(() => matchMedia("(any-pointer: coarse)").matches);
  return (
    hasTouch && (
      <Meanwhile>
        <MessageGestures {...props} />
      </Meanwhile>
    )
  );
}
