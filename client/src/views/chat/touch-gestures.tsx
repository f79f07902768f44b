/** Loads a message list's gestures on devices with a touch screen. */
import { type ReactNode, useState } from "react";
import { laterOrNothing, Meanwhile } from "../../ui/later.tsx";
import type { MessageGesturesProps } from "./message-gestures.tsx";

// Gestures are optional: if they fail to load, a tap still shows the toolbar.
const MessageGestures = laterOrNothing(
  async () => (await import("./message-gestures.tsx")).MessageGestures,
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
